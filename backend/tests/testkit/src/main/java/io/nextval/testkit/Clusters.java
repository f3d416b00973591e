package io.nextval.testkit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * JUnit extension that starts clusters and single servers for one test. After the test it kills
 * what still runs, prints the end of each node's log if the test failed, and else deletes the data.
 */
public final class Clusters implements BeforeEachCallback, AfterEachCallback {
    /**
     * A setting for a cluster that starts with one sequencer group and splits by itself, as a
     * user's does. Other clusters of several nodes have one group per node, and at least three,
     * because more can go wrong between groups.
     */
    public static final String DEFAULT_GROUPS = "default groups";

    /**
     * A setting for a test that asserts a time bound. The nodes of other integration tests, except
     * those that run {@link Alone}, have shorter hold-offs and tenures than a user's.
     */
    public static final String SHIPPED_TIMING = "-Dnextval.shortWaits=false";

    /** A setting for nodes that process so much data that the compiler's inlining pays. */
    public static final String BUSY_NODES = "-XX:C1MaxInlineSize=35";

    private static final String SHORT_WAITS = "-Dnextval.shortWaits=true";
    private static final String GROUPS = "-Dnextval.raft.groups=";

    /** A setting for one group in a small run, and for three in a {@linkplain Size full} one. */
    public static final String SIZED_GROUPS = Size.of(DEFAULT_GROUPS, GROUPS + 3);

    private static final int TAIL_LINES = 80;

    private final List<Path> directories = new ArrayList<>();
    private final List<TestCluster> clusters = new ArrayList<>();
    private final List<NodeProcess> servers = new ArrayList<>();
    private boolean shortWaits;

    /**
     * Starts a cluster with nodes n1, n2, … and waits until every group is led. Settings are
     * options of each node, {@code --key=value}, and of its JVM, which begin with anything else.
     */
    public TestCluster start(int size, String... settings) {
        TestCluster cluster = prepare(size, settings);
        cluster.start();
        return cluster;
    }

    /** A cluster with nodes n1, n2, … of which none was started yet. */
    public TestCluster prepare(int size, String... settings) {
        Path directory = newDirectory();
        List<NodeAddress> addresses =
                IntStream.rangeClosed(1, size)
                        .mapToObj(i -> NodeAddress.create("n" + i, directory))
                        .toList();
        return prepare(addresses, directory, settings);
    }

    /** A cluster of these nodes, which write their output into {@code directory} once started. */
    public TestCluster prepare(List<NodeAddress> addresses, Path directory, String... settings) {
        List<String> all = new ArrayList<>(withTiming(List.of(settings), shortWaits));
        if (!all.remove(DEFAULT_GROUPS)
                && addresses.size() > 1
                && all.stream().noneMatch(each -> each.startsWith(GROUPS))) {
            all.add(GROUPS + Math.max(3, addresses.size()));
        }
        TestCluster cluster = new TestCluster(Distribution.find(), addresses, directory, all);
        clusters.add(cluster);
        return cluster;
    }

    /** Starts a single server with any arguments and does not wait for it. */
    public NodeProcess launch(NodeAddress address, List<String> arguments, String... jvmOptions) {
        return run(
                address,
                Distribution.find()
                        .command(withTiming(List.of(jvmOptions), shortWaits), arguments));
    }

    private NodeProcess run(NodeAddress address, List<String> command) {
        NodeProcess server = new NodeProcess(address, command, newDirectory());
        servers.add(server);
        server.start();
        return server;
    }

    /** Starts a single server that must refuse to run, and waits for its end. */
    public Refusal launchInVain(NodeAddress address, List<String> arguments) {
        return refusal(launch(address, arguments));
    }

    /**
     * Starts such a server as an unprivileged user without groups. Requires root.
     *
     * @param as the user id
     */
    public Refusal launchInVain(NodeAddress address, List<String> arguments, int as) {
        List<String> command = new ArrayList<>(List.of("setpriv", "--clear-groups"));
        command.addAll(List.of("--reuid", Integer.toString(as), "--regid", Integer.toString(as)));
        command.addAll(Distribution.find().command(List.of(), arguments));
        return refusal(run(address, command));
    }

    private static Refusal refusal(NodeProcess server) {
        int code = server.awaitExit(Duration.ofSeconds(60));
        return new Refusal(code, server.errors());
    }

    /** A new directory that is deleted after the test. */
    public Path newDirectory() {
        try {
            Path directory = Files.createTempDirectory("nextval-test-");
            directories.add(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        shortWaits = hasShortWaits(context);
    }

    /** Never in a benchmark or a fault harness, whose class names end differently. */
    static boolean hasShortWaits(ExtensionContext test) {
        return test.getRequiredTestClass().getName().endsWith("IT")
                && !test.getTags().contains(Alone.TAG);
    }

    static List<String> withTiming(List<String> settings, boolean shortWaits) {
        return shortWaits && !settings.contains(SHIPPED_TIMING)
                ? Stream.concat(settings.stream(), Stream.of(SHORT_WAITS)).toList()
                : settings;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        end(context.getExecutionException().isPresent() ? context.getDisplayName() : null);
    }

    /** Kills what still runs, and keeps the data only if a test has failed. */
    void end(@Nullable String failedTest) {
        clusters.forEach(TestCluster::close);
        servers.stream().filter(NodeProcess::alive).forEach(NodeProcess::kill);
        if (failedTest != null) {
            printLogs(failedTest);
        } else {
            directories.forEach(Clusters::delete);
        }
    }

    private void printLogs(String test) {
        System.out.println("=== " + test + " failed; data and logs are kept in " + directories);
        Stream.concat(clusters.stream().flatMap(c -> c.nodes().stream()), servers.stream())
                .forEach(node -> System.out.println(node.tail(TAIL_LINES)));
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The exit code and standard error of a server that refused to start. */
    public record Refusal(int exitCode, String errors) {}
}
