package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.NodeProcess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** Faults that stop node processes. */
final class ProcessFaults {
    private static final int KILLED = 137;

    /** Three log segments of comments, and enough entries for a snapshot after the first two. */
    private static final int BALLAST_WRITERS = 4;

    private static final int BALLAST_COMMENTS_EACH = 400;
    private static final Duration INSTALLATION_LIMIT = Duration.ofSeconds(10);

    private ProcessFaults() {}

    static Optional<Injection> kill(Testbed bed, Random random) {
        List<NodeProcess> victims = bed.victims().claim(Integer.MAX_VALUE, random);
        return victims.isEmpty() ? Optional.empty() : Optional.of(kill(bed, victims));
    }

    /** Kills nodes that the caller has claimed. */
    static Injection kill(Testbed bed, List<NodeProcess> victims) {
        assertThat(bed.cluster().killTogether(victims)).containsOnly(KILLED);
        return new Injection(
                Injection.ids(victims),
                () -> victims.forEach(bed::start),
                () -> {
                    awaitBack(bed, victims);
                    return Optional.of("exit code " + KILLED);
                });
    }

    static Optional<Injection> pause(Testbed bed, Random random) {
        List<NodeProcess> victims = bed.victims().claim(Integer.MAX_VALUE, random);
        return victims.isEmpty() ? Optional.empty() : Optional.of(pause(bed, victims));
    }

    /** Pauses nodes that the caller has claimed. */
    static Injection pause(Testbed bed, List<NodeProcess> victims) {
        victims.forEach(NodeProcess::pause);
        AtomicLong stopped = new AtomicLong();
        return new Injection(
                Injection.ids(victims),
                () -> {
                    stopped.set(victims.stream().filter(ProcessFaults::isStopped).count());
                    victims.forEach(NodeProcess::resume);
                    bed.victims().release(victims);
                },
                () -> Injection.counted(stopped.get(), "stopped according to the kernel"));
    }

    private static boolean isStopped(NodeProcess node) {
        try {
            return Files.readString(Path.of("/proc/" + node.pid() + "/status"))
                    .contains("(stopped)");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops and starts one node after the other, except those that another fault has hit. */
    static Optional<Injection> restartInTurn(Testbed bed, Random random) {
        List<NodeProcess> nodes = new ArrayList<>(bed.victims().unclaimed());
        nodes.removeIf(bed.quorum()::isImpaired);
        if (bed.quorum().spare() < 1 && nodes.size() < bed.cluster().nodes().size()) {
            return Optional.empty();
        }
        Collections.shuffle(nodes, random);
        for (NodeProcess node : nodes) {
            bed.victims().claim(List.of(node));
            assertThat(node.terminate()).as("exit code of %s after SIGTERM", node.id()).isZero();
            bed.start(node);
            awaitBack(bed, List.of(node));
        }
        return Injection.of(nodes, () -> {}, () -> Injection.counted(nodes.size(), "restarted"));
    }

    /** Keeps a node down until the others have purged the entries that it lacks. */
    static Optional<Injection> fallBehind(Testbed bed, Random random) {
        List<NodeProcess> unclaimed = bed.victims().unclaimed();
        if (bed.quorum().spare() < 1 || unclaimed.size() < bed.cluster().nodes().size()) {
            return Optional.empty();
        }
        List<NodeProcess> victims = bed.victims().claim(1, random);
        NodeProcess victim = victims.get(0);
        victim.kill();
        writeBallast(bed.url());
        return Injection.of(
                victims,
                () -> bed.start(victim),
                () -> {
                    awaitBack(bed, victims);
                    return Patience.within(
                                    INSTALLATION_LIMIT,
                                    () -> victim.log().contains("installed snapshot"))
                            ? Optional.of("the node logged the installation")
                            : Optional.empty();
                });
    }

    private static void writeBallast(String url) {
        List<Future<Integer>> writers = new ArrayList<>();
        for (int i = 0; i < BALLAST_WRITERS; i++) {
            writers.add(Patience.inBackground(() -> writeComments(url)));
        }
        writers.forEach(Patience::result);
    }

    private static int writeComments(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE IF NOT EXISTS ballast");
            long end = System.nanoTime() + INSTALLATION_LIMIT.toNanos();
            int written = 0;
            for (; written < BALLAST_COMMENTS_EACH && System.nanoTime() < end; written++) {
                statement.execute("COMMENT ON SEQUENCE ballast IS '" + "x".repeat(1000) + "'");
            }
            return written;
        }
    }

    /** A node counts towards the quorum as soon as it accepts clients, caught up or not. */
    static void awaitBack(Testbed bed, List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            bed.cluster().awaitAnswering(node);
            bed.victims().releaseStarted(node);
        }
    }
}
