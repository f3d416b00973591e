package io.nextval.server.cli;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.console.SqlSession;
import io.nextval.server.cli.console.result.Display;
import io.nextval.server.cli.local.ClusterDirectory;
import io.nextval.server.cli.local.ClusterLayout;
import io.nextval.server.cli.local.LocalCluster;
import io.nextval.server.cli.local.ServerProcess;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code nextval demo}: a cluster of server processes on this machine, and a SQL prompt on it. */
@Command(
        name = "demo",
        description = {
            "Start a local cluster and open a SQL console on it.",
            "Each node is a separate process. If standard input is not a terminal, the"
                    + " command runs the statements from it and stops at the first error. The nodes"
                    + " that it started stop when it exits or is killed."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:A statement failed, or the cluster did not start.",
            "2:Invalid arguments, or --nodes or --port conflicts with the cluster in --data.",
            "3:The data directory is in use or unusable.",
            "4:A port is in use."
        })
final class DemoCommand implements Callable<Integer> {
    /** Without the optimizing compiler, the nodes start in two thirds of the time. */
    private static final List<String> FAST_START = List.of("-XX:TieredStopAtLevel=1");

    private final Streams streams;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes, 1 to 9. Default: 3.")
    private int nodes = 3;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Keep the data and logs in DIR, and reuse the cluster that is already"
                            + " there. Default: a temporary directory, deleted on exit.")
    private @Nullable Path data;

    @Option(
            names = "--port",
            paramLabel = "N",
            description =
                    "Use fixed ports. Node 1 listens on N (JDBC), N+1 (Raft), N+2 (HTTP)"
                            + " and N+3 (PostgreSQL), node 2 on N+10 to N+13, and so on. With 7650,"
                            + " node 1 has the standard ports. Default: the ports stored in --data,"
                            + " or random free ports.")
    private @Nullable Integer port;

    DemoCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException, SQLException {
        checkNodes(nodes);
        ClusterDirectory directory = ClusterDirectory.of(data);
        long started = System.nanoTime();
        try (LocalCluster cluster = start(directory)) {
            long millis = (System.nanoTime() - started) / 1_000_000;
            printCluster(cluster, millis);
            Target target = Target.of(cluster.url(), null, null);
            try (SqlSession session =
                    SqlCommand.open(target, new Display(), streams, System.getenv())) {
                return SqlCommand.runInput(session, streams, true, false);
            }
        }
    }

    static void checkNodes(int nodes) {
        if (nodes < 1 || nodes > ClusterLayout.NODES_MAX) {
            throw StartupException.usage(
                    "bad value '"
                            + nodes
                            + "' for --nodes; allowed: 1 to "
                            + ClusterLayout.NODES_MAX);
        }
    }

    private LocalCluster start(ClusterDirectory directory) throws IOException {
        streams.err()
                .println(
                        "Starting "
                                + nodes
                                + (nodes == 1 ? " server process in " : " server processes in ")
                                + directory.path());
        try {
            return LocalCluster.start(directory, nodes, port, FAST_START);
        } catch (IOException | RuntimeException e) {
            directory.deleteIfTemporary();
            throw e;
        }
    }

    private void printCluster(LocalCluster cluster, long millis) {
        PrintWriter out = streams.out();
        for (ServerProcess server : cluster.servers()) {
            out.println(
                    "Node "
                            + server.member().id()
                            + ": process "
                            + server.pid()
                            + ", clients at "
                            + server.member().client()
                            + ", log "
                            + server.log());
        }
        out.println("JDBC URL: " + cluster.url());
        HostPort postgres = cluster.servers().get(0).postgres();
        if (postgres != null) {
            out.println("psql: psql -h " + postgres.host() + " -p " + postgres.port() + " nextval");
        }
        out.println("Browser: http://" + cluster.servers().get(0).member().http() + "/");
        out.println(
                "To restart a stopped node, such as n1: nextval server --config "
                        + cluster.servers().get(0).configFile());
        out.println("Ready after " + millis / 1_000 + "." + millis / 100 % 10 + " s.");
        if (streams.interactive()) {
            out.println(
                    "End statements with a semicolon. \\? lists the console commands; \\q"
                            + " or Ctrl-D quits and stops the cluster.");
        }
        out.println();
    }
}
