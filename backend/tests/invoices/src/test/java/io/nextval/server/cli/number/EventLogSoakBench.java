package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.Summary;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An event log under a steady load, with a purge and a reader, on three nodes with the default
 * heap. {@code -Dbench.minutes} and {@code -Dbench.rate} change the run.
 *
 * <p>Nothing is forgotten before the end, so the summarized ranges show what a year adds without
 * {@code nextval audit --forget}. The heap's level is what a node uses after a full collection.
 */
@Timeout(value = 24, unit = TimeUnit.HOURS)
final class EventLogSoakBench {
    private static final int MINUTES = Integer.getInteger("bench.minutes", 20);
    private static final int RATE = Integer.getInteger("bench.rate", 2_000);
    private static final double MB = 1e6;
    private static final long YEAR_SECONDS = 365 * 86_400;

    /** What a summarized range counts toward the memory budget. */
    private static final int RANGE_BYTES = 48;

    @RegisterExtension private final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    @Test
    void memoryAndHeapOfEachMinute() throws Exception {
        TestCluster cluster =
                clusters.start(
                        3,
                        Clusters.DEFAULT_GROUPS,
                        Clusters.SHIPPED_TIMING,
                        Distribution.find().shippedOptions(),
                        "-Xmx2g");
        String url = cluster.url();
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(Duration.ofMinutes(1)).start()) {
            String database = postgres.getJdbcUrl("postgres", "postgres");
            Sql.execute(
                    database,
                    "CREATE TABLE outbox (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, payload jsonb NOT NULL, number bigint)");
            Files.write(
                    directory.resolve("outbox.table"),
                    List.of(
                            "database = " + database,
                            "sequence = events",
                            "table = outbox",
                            "key-column = nextval_key",
                            "number-column = number",
                            "event-log = true"));
            run("attach", url, "--sequence-options=", "--apply");
            Process numbering = start("number", url);
            try (EventTraffic traffic = new EventTraffic(url, database, RATE)) {
                watch(cluster, traffic);
            } finally {
                numbering.destroy();
                numbering.waitFor();
                System.out.println(output("number"));
            }
            String purged = Sql.rows(database, "SELECT min(number) - 1 FROM outbox").get(0);
            run("audit", url, "--forget", "--purged-up-to=" + purged)
                    .lines()
                    .limit(12)
                    .forEach(System.out::println);
            System.out.println(
                    "accounts and ranges after --forget: "
                            + Sql.rows(url, "SELECT accounts FROM nextval.sequence_usage").get(0));
        }
    }

    private static void watch(TestCluster cluster, EventTraffic traffic) throws Exception {
        System.out.println(
                "| minute | events read a second | events behind | memory, MB | ranges | heap of each node, MB | data directory, MB | forecast, days |");
        NodeProcess first = cluster.nodes().get(0);
        long begin = System.nanoTime();
        long readBefore = 0;
        for (int minute = 1; minute <= MINUTES; minute++) {
            traffic.runUntil(begin + TimeUnit.MINUTES.toNanos(minute));
            long read = traffic.read();
            long behind = traffic.written() - read;
            List<String> heaps = new ArrayList<>();
            for (NodeProcess node : cluster.nodes()) {
                heaps.add(Long.toString(Math.round(liveHeap(node) / MB)));
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %d | %,d | %,d | %.1f | %,d | %s | %.0f | %,.0f |%n",
                    minute,
                    (read - readBefore) / 60,
                    behind,
                    metric(first, "nextval_memory_used_bytes") / MB,
                    rangeSizes(cluster.url()).size(),
                    String.join(", ", heaps),
                    bytesOf(first.address().data().toFile()) / MB,
                    metric(first, "nextval_capacity_days_left"));
            readBefore = read;
        }
        traffic.drain();
        double rate = traffic.read() * 1e9 / (System.nanoTime() - begin);
        System.out.printf(
                Locale.ROOT,
                "%,d events were read in order and without a gap, %,.0f a second; %,d were purged%n",
                traffic.read(),
                rate,
                traffic.purged());
        printGrowth(cluster.url(), rate, metric(first, "nextval_memory_budget_bytes"));
    }

    /** The last range is still growing, so it does not count. */
    private static void printGrowth(String url, double rate, double budget) throws SQLException {
        List<String> sizes = rangeSizes(url);
        double perRange =
                sizes.stream()
                        .limit(Math.max(0, sizes.size() - 1))
                        .mapToLong(Long::parseLong)
                        .average()
                        .orElse(Summary.NUMBERS_MAX);
        System.out.printf(
                Locale.ROOT,
                "growth for each year without --forget: %,.0f MB of a budget of %,.0f MB, with %,.0f events in a range (%s)%n",
                rate * YEAR_SECONDS / perRange * RANGE_BYTES / MB,
                budget / MB,
                perRange,
                sizes.size() > 1 ? "measured" : "assumed, because the run was too short");
    }

    private static List<String> rangeSizes(String url) throws SQLException {
        return Sql.rows(
                url,
                "SELECT last_number - number + 1 FROM nextval.numbers WHERE sequence_name = 'events' AND state = 'summarized' ORDER BY number");
    }

    private static double liveHeap(NodeProcess node) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process collection =
                new ProcessBuilder(jcmd, Long.toString(node.pid()), "GC.run")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        assertThat(collection.waitFor()).isZero();
        return metric(node, "jvm_memory_pool_collection_used_bytes");
    }

    /** The sum over all labels. */
    private static double metric(NodeProcess node, String name) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + node.address().httpPort() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + ' ') || line.startsWith(name + '{'))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .reduce(Double::sum)
                    .orElseThrow(() -> new AssertionError("the node has no metric " + name));
        }
    }

    /** A node deletes files meanwhile, and {@link File} takes those for empty. */
    private static long bytesOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(EventLogSoakBench::bytesOf).sum();
    }

    private String run(String command, String url, String... options) throws Exception {
        int exitCode = start(command, url, options).waitFor();
        assertThat(exitCode).as(output(command)).isZero();
        return output(command);
    }

    private Process start(String command, String url, String... options) throws IOException {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                Distribution.find().directory().resolve("bin/nextval").toString(),
                                command,
                                url,
                                "--table-file=" + directory.resolve("outbox.table")));
        words.addAll(List.of(options));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command + ".log").toFile())
                .start();
    }

    private String output(String command) throws IOException {
        return Files.readString(directory.resolve(command + ".log"));
    }
}
