package io.nextval.server.cli;

import io.nextval.server.cli.bench.BenchReport;
import io.nextval.server.cli.bench.ClusterUsage;
import io.nextval.server.cli.bench.ComparedDatabase;
import io.nextval.server.cli.bench.Comparison;
import io.nextval.server.cli.bench.Database;
import io.nextval.server.cli.bench.Machine;
import io.nextval.server.cli.local.ClusterDirectory;
import io.nextval.server.cli.local.LocalCluster;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.Strictness;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** {@code nextval bench}: measures throughput and latency. */
@Command(
        name = "bench",
        description = {
            "Measure the throughput and latency of nextval over JDBC.",
            "Each thread has its own connection. Without a URL, the command starts a local"
                    + " cluster with the default settings, and also prints the calls per log entry"
                    + " and the processor time of the busiest node. It checks every value for"
                    + " duplicates."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:A value was duplicated or invalid, or a connection or statement failed.",
            "2:Invalid arguments.",
            "3:The data directory is in use or unusable.",
            "4:A port of the local cluster is in use."
        })
final class BenchCommand implements Callable<Integer> {
    private static final int THREADS_MAX = 10_000;
    private static final long VERSION_MILLIS_MAX = 60_000;
    private static final long PROBE_PAUSE_MILLIS = 200;

    private final Streams streams;

    @Parameters(
            arity = "0..1",
            paramLabel = "URL",
            description = "JDBC URL of the cluster to measure. Default: start a local cluster.")
    private @Nullable String url;

    @Option(
            names = "--threads",
            split = ",",
            paramLabel = "N",
            description =
                    "Number of client threads, 1 to 10000. A list such as 1,64,256"
                            + " measures each in turn. Default: 64.")
    private List<Integer> threads = new ArrayList<>(List.of(64));

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description =
                    "Seconds to measure each configuration, after the warm-up. Default:" + " 20.")
    private int seconds = 20;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description = "Seconds of load before the measurement. Default: 30.")
    private int warmup = 30;

    @Option(
            names = "--first",
            paramLabel = "N",
            description =
                    "Seconds at the start to report separately, as cold performance."
                            + " Default: 5.")
    private int first = 5;

    @Option(
            names = "--sequences",
            split = ",",
            paramLabel = "N",
            description =
                    "Number of sequences that the threads share, 1 to 10000. A list such"
                            + " as 1,1000 measures each in alternation. Default: 1.")
    private List<Integer> sequences = new ArrayList<>(List.of(1));

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Values per call, 1 to 1000000. Default: 1.")
    private int rows = 1;

    @Option(
            names = "--keys",
            description =
                    "Also measure number_for with a new key for each call, in alternation."
                            + " The keys stay in memory until the measurement ends.")
    private boolean keys;

    @Option(
            names = "--kinds",
            description =
                    "Measure strict, ordered (CACHE 1000 ORDER) and cached (CACHE 1000) sequences,"
                            + " in alternation. Cached sequences normally have gaps.")
    private boolean kinds;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes of the local cluster, 1 to 9. Default: 3.")
    private int nodes = 3;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Directory for the local cluster and the fsync measurement. Default:"
                            + " a temporary directory.")
    private @Nullable Path data;

    @Option(
            names = "--compare",
            paramLabel = "JDBC_URL",
            description =
                    "Run the same load on this database, in alternation, and print the"
                            + " ratios.")
    private @Nullable String compare;

    @Option(
            names = "--compare-sql",
            paramLabel = "SQL",
            description =
                    "Query for the --compare database, with the placeholders {sequence}"
                            + " and {rows}. Default: the query used for Nextval.")
    private @Nullable String compareSql;

    @Option(
            names = "--driver",
            paramLabel = "JAR",
            description =
                    "JDBC driver of the --compare database, if it is not on the class" + " path.")
    private @Nullable Path driver;

    BenchCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        check();
        ClusterDirectory directory = ClusterDirectory.of(data);
        try {
            if (url != null) {
                return measure(directory.path(), url, () -> ClusterUsage.NONE);
            }
            streams.err()
                    .println(
                            "Starting "
                                    + nodes
                                    + (nodes == 1 ? " server process in " : " server processes in ")
                                    + directory.path());
            try (LocalCluster cluster = LocalCluster.start(directory, nodes, null, List.of())) {
                return measure(directory.path(), cluster.url(), () -> ClusterUsage.of(cluster));
            }
        } finally {
            directory.deleteIfTemporary();
        }
    }

    private int measure(Path directory, String target, Supplier<ClusterUsage> usage)
            throws IOException, SQLException, InterruptedException {
        String query = rows == 1 ? Database.ONE_ROW : Database.ROWS;
        List<Database> databases = new ArrayList<>();
        Database.Connections connections = () -> DriverManager.getConnection(target);
        String name = kinds ? Strictness.STRICT.toString() : "nextval";
        databases.add(new Database(name, connections, query, usage, Strictness.STRICT));
        if (kinds) {
            Database ordered =
                    new Database("ordered", connections, query, usage, Strictness.ORDERED);
            if (awaitKind(ordered)) {
                databases.add(ordered);
            } else {
                streams.err()
                        .println(
                                "This cluster cannot create ordered sequences yet, so the table"
                                        + " omits them. Upgrade all nodes to 0.10.0 or later.");
            }
            databases.add(new Database("cached", connections, query, usage, Strictness.CACHED));
        }
        if (keys) {
            databases.add(
                    new Database(
                            "number_for",
                            connections,
                            Database.WITH_KEY,
                            usage,
                            Strictness.STRICT));
        }
        if (compare != null) {
            databases.add(
                    ComparedDatabase.of(compare, driver, compareSql == null ? query : compareSql));
        }
        BenchReport report = new BenchReport(streams.out());
        Machine machine = Machine.measure(directory);
        report.printMachine(machine, target, databases.get(0).groups());
        report.printHeader();
        Comparison comparison =
                new Comparison(
                        databases,
                        new Comparison.Load(
                                sequences, rows, millis(first), millis(warmup), millis(seconds)),
                        streams.err()::println);
        for (int count : threads) {
            report.print(comparison.run(count), databases.size(), machine, rows);
        }
        boolean unique = true;
        for (Database database : databases) {
            unique &= report.print(database, comparison.verdict(database));
        }
        return unique ? 0 : StartupException.EXIT_FAILURE;
    }

    /** A cluster that has just started needs a moment to learn the versions of its nodes. */
    private boolean awaitKind(Database database) throws SQLException, InterruptedException {
        long begin = System.nanoTime();
        while (!database.hasItsKind()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
            if (url != null || millis > VERSION_MILLIS_MAX) {
                return false;
            }
            Thread.sleep(PROBE_PAUSE_MILLIS);
        }
        return true;
    }

    private void check() {
        for (int count : threads) {
            checkRange("--threads", 1, count, THREADS_MAX);
        }
        DemoCommand.checkNodes(nodes);
        checkRange("--seconds", 1, seconds, Integer.MAX_VALUE);
        checkRange("--warmup", 0, warmup, Integer.MAX_VALUE);
        checkRange("--first", 0, first, Integer.MAX_VALUE);
        for (int count : sequences) {
            checkRange("--sequences", 1, count, THREADS_MAX);
        }
        checkRange("--rows", 1, rows, 1_000_000);
        if (keys && rows != 1) {
            throw StartupException.usage("--keys draws one value per call; omit --rows or --keys");
        }
    }

    private static void checkRange(String option, int min, int value, int max) {
        if (value < min || value > max) {
            throw StartupException.usage(
                    "bad value '" + value + "' for " + option + "; allowed: " + min + " to " + max);
        }
    }

    private static long millis(int seconds) {
        return TimeUnit.SECONDS.toMillis(seconds);
    }
}
