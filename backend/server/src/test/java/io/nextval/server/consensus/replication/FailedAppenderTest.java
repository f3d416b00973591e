package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A leader and one follower are a healthy quorum, whatever has happened to the appender. */
@Timeout(60)
final class FailedAppenderTest {
    private final PlayedFollower n2 = new PlayedFollower();
    private final PlayedFollower n3 = new PlayedFollower();
    private final Path directory;
    private final LiveLeader leader;

    FailedAppenderTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        leader = new LiveLeader(directory, 60_000, n2.port(), n3.port());
    }

    @AfterEach
    void stop() throws IOException {
        leader.close();
        n2.close();
        n3.close();
    }

    /** Ratis' own appender keeps the entries before the failure, and never sends again. */
    @Test
    void aFollowerStillGetsEntriesAfterAReadHasFailed() throws Exception {
        n2.confirmAll().hangUp();
        leader.awaitReady();
        leader.writeTo(60);
        leader.awaitApplied(60); // the applying thread reads the segments too
        Path current;
        try (Stream<Path> files = Files.walk(directory)) {
            current = files.filter(file -> file.endsWith("current")).findAny().orElseThrow();
        }
        moveSegments(current, directory);
        leader.evictFromCache(30);
        n3.confirmAll().hangUp();
        await("the read keeps failing")
                .during(Duration.ofMillis(500))
                .until(() -> !leader.progress("n3").startsWith("has 60,"));

        moveSegments(directory, current);
        n2.close();
        leader.writeTo(61);

        leader.awaitCommitted(61);
    }

    @Test
    void aFollowerCountsAndCanDeposeTheLeaderAfterItsAppenderHasThrown() throws Exception {
        n2.confirmAll().hangUp();
        leader.awaitReady();
        AtomicBoolean failed = new AtomicBoolean();
        leader.machine()
                .beforeSnapshotLookup(
                        () -> {
                            if (Thread.currentThread().getName().contains("->n3")
                                    && !failed.getAndSet(true)) {
                                throw new AssertionError("in the appender");
                            }
                        });
        // The appender considers a snapshot once it has entries that it may not send yet. How many
        // fit into the requests that n3 leaves unanswered depends on timing.
        AtomicLong last = new AtomicLong();
        await("the failure")
                .until(
                        () -> {
                            leader.writeTo(last.addAndGet(20));
                            return failed.get();
                        });
        n3.confirmAll().hangUp();
        n2.close();

        leader.writeTo(last.get() + 1);
        leader.awaitCommitted(last.get() + 1);
        n3.keepVote();
        n3.enterTerm(1_000);
        await("the leader steps down").until(() -> !leader.leads());
    }

    /** Both followers answer heartbeats, and acknowledge no entry. */
    @Test
    @Tag("thorough")
    void aLeaderThatCommitsNothingStepsDown() {
        await().until(leader::leads);
        n2.keepVote();
        n3.keepVote();

        await("the leader steps down").atMost(Duration.ofSeconds(15)).until(() -> !leader.leads());
    }

    /** Such a follower has another history, for example from a copy that has led alone. */
    @Test
    void aFollowerThatReportsEntriesBeyondTheLeadersLogDoesNotCount() throws Exception {
        n3.next();
        n3.refuse(0, 501, 500);

        await().until(() -> leader.progress("n3").contains("0 under way"));
        assertThat(leader.progress("n3")).startsWith("has -1,");
    }

    private static void moveSegments(Path from, Path to) throws IOException {
        for (int index = 5; index < 55; index++) {
            String name = "log_" + index + "-" + index;
            Files.move(from.resolve(name), to.resolve(name));
        }
    }
}
