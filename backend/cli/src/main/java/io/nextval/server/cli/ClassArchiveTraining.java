package io.nextval.server.cli;

import io.nextval.server.cli.local.ClusterDirectory;
import io.nextval.server.cli.local.ClusterLayout;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.ConfigLoader;
import io.nextval.server.config.Setting;
import io.nextval.server.node.Node;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The training run for the class archive: starts three nodes and a SQL client in one JVM, so that
 * it loads the classes that they need. {@code nextval prepare} runs it as a child process.
 */
public final class ClassArchiveTraining {
    private static final int NODES = 3;
    private static final Duration START_MAX = Duration.ofMinutes(1);
    private static final String STATEMENTS =
            "CREATE SEQUENCE IF NOT EXISTS a; SELECT NEXTVAL('a'); SELECT NUMBER_FOR('a', 'key');"
                    + " SELECT * FROM nextval.sequences";

    private ClassArchiveTraining() {}

    public static void main(String[] args)
            throws IOException, InterruptedException, ExecutionException {
        Logging.configure(ServerCommand.NAME);
        ClusterDirectory directory = ClusterDirectory.of(null);
        int code;
        try {
            code = run(directory, ClusterLayout.onFreePorts(NODES));
        } finally {
            directory.deleteIfTemporary();
        }
        System.exit(code);
    }

    private static int run(ClusterDirectory directory, ClusterLayout layout)
            throws InterruptedException, ExecutionException {
        ExecutorService threads =
                Executors.newFixedThreadPool(NODES); // each start waits for its peers
        List<Future<Node>> nodes = new ArrayList<>();
        for (ClusterLayout.Member member : layout.members()) {
            nodes.add(threads.submit(() -> start(directory, layout, member)));
        }
        for (Future<Node> node : nodes) {
            if (!node.get().awaitReady(START_MAX)) {
                System.err.println("a node did not start in " + START_MAX.toSeconds() + " s");
                return 1;
            }
        }
        int code = new Launcher(Streams.ofProcess()).run("sql", layout.url(), "-c", STATEMENTS);
        for (Future<Node> node : nodes) {
            threads.execute(node.get()::close);
        }
        threads.shutdown();
        return threads.awaitTermination(1, TimeUnit.MINUTES) ? code : 1;
    }

    private static Node start(
            ClusterDirectory directory, ClusterLayout layout, ClusterLayout.Member member) {
        Map<Setting, String> settings = layout.settings(member, directory.path());
        return Node.start(ConfigLoader.load(settings, Map.of()));
    }
}
