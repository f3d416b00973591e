package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** How a real leader sends its commit index to n3, a scripted follower whose replies are late. */
@Timeout(60)
@Tag("thorough")
final class CommitIndexTest {
    private static final Duration HEARTBEAT = Duration.ofMillis(250);

    private final PlayedFollower n2 = new PlayedFollower().confirmAll();
    private final PlayedFollower n3 = new PlayedFollower();
    private final LiveLeader leader;

    CommitIndexTest(@TempDir Path directory) throws IOException {
        leader = new LiveLeader(directory, 60_000, n2.port(), n3.port());
    }

    @BeforeEach
    void begin() throws Exception {
        n3.next();
        n3.confirm(0);
        leader.awaitReady();
        n3.holdHeartbeats();
    }

    @AfterEach
    void end() throws IOException {
        leader.close();
        n2.close();
        n3.close();
    }

    @Test
    void onlyHeartbeatsRepeatACommitIndexThatIsInFlight() throws Exception {
        n3.confirmUncommitted(write());
        assertThat(timeForMessagesWith(1)).isGreaterThan(HEARTBEAT.multipliedBy(2));
    }

    /** These requests name no previous entry, so Ratis gives them the commit index 0. */
    @Test
    void onlyHeartbeatsFollowEntriesThatAreInFlight() throws Exception {
        leader.awaitCommitted(write());
        assertThat(timeForMessagesWith(0)).isGreaterThan(HEARTBEAT.multipliedBy(2));
    }

    /** A busy machine may delay any one attempt, so the test repeats it. */
    @Test
    void aLaterCommitIndexWaitsForNeitherAReplyNorAHeartbeat() throws Exception {
        n3.confirmUncommitted(write());
        n3.awaitCommitIndex(1);
        await().atMost(Duration.ofSeconds(20))
                .pollInSameThread()
                .until(
                        () -> {
                            long begin = System.nanoTime();
                            long index = write();
                            n3.confirmUncommitted(index);
                            n3.awaitCommitIndex(index);
                            return System.nanoTime() - begin < HEARTBEAT.toNanos() / 2;
                        });
    }

    /** Writes an entry, and returns its index once n3 has received it. */
    private long write() throws InterruptedException {
        long index = leader.lastIndex() + 1;
        leader.writeTo(index);
        assertThat(n3.next()).isEqualTo(index + " after " + (index - 1));
        return index;
    }

    /** The time in which ten requests without entries arrive. */
    private Duration timeForMessagesWith(long commitIndex) throws InterruptedException {
        n3.awaitCommitIndex(commitIndex);
        long begin = System.nanoTime();
        for (int i = 1; i < 10; i++) {
            n3.awaitCommitIndex(commitIndex);
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
