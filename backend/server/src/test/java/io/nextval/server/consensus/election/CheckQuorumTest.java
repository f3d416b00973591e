package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.replication.LiveLeader;
import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** When a leader steps down. Ratis alone would keep it for twenty minutes. */
@Timeout(60)
@Tag("thorough")
class CheckQuorumTest {
    private static final int PATIENT_MILLIS = 60_000;

    @TempDir Path directory;

    @Test
    @SuppressWarnings("try") // two followers close early
    void aLeaderStepsDownOnlyWhenItHasNoQuorum() throws Exception {
        try (PlayedFollower n2 = new PlayedFollower();
                PlayedFollower n3 = new PlayedFollower();
                LiveLeader leader =
                        new LiveLeader(directory, PATIENT_MILLIS, n2.port(), n3.port())) {
            n3.next();
            n3.confirm(0);
            leader.awaitReady();

            n2.close();
            await("n1 keeps leading with n3, for longer than the quorum timeout")
                    .during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(10))
                    .until(leader::leads);
            n3.close();

            await("n1 steps down").atMost(Duration.ofSeconds(30)).until(() -> !leader.leads());
        }
    }

    @Test
    void aLeaderThatIsSlowToSendItsFirstRequestStays() throws Exception {
        CompletableFuture<Void> warm = new CompletableFuture<>();
        try (PlayedFollower n2 = new PlayedFollower().confirmAll();
                PlayedFollower n3 = new PlayedFollower().confirmAll();
                LiveLeader leader =
                        new LiveLeader(
                                directory, PATIENT_MILLIS, n2.port(), n3.port(), warm::join)) {
            starve(leader, warm);

            leader.awaitReady();
            await("n1 keeps leading").during(Duration.ofSeconds(1)).until(leader::leads);
        }
    }

    @Test
    @SuppressWarnings("try") // a follower closes early
    void aLeaderThatIsCutOffRightAfterItsElectionStepsDown() throws Exception {
        CompletableFuture<Void> warm = new CompletableFuture<>();
        try (PlayedFollower silent = new PlayedFollower();
                PlayedFollower gone = new PlayedFollower();
                LiveLeader leader =
                        new LiveLeader(
                                directory,
                                PATIENT_MILLIS,
                                silent.port(),
                                gone.port(),
                                warm::join)) {
            await("n1 is elected").until(leader::leads);
            silent.holdHeartbeats();
            gone.close();
            long started = starve(leader, warm);

            await("n1 steps down").atMost(Duration.ofSeconds(30)).until(() -> !leader.leads());
            assertThat(Duration.ofNanos(System.nanoTime() - started))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        }
    }

    /**
     * Keeps a new leader from sending for longer than the quorum timeout, as a lack of processor
     * time does. Returns when it was released.
     */
    private static long starve(LiveLeader leader, CompletableFuture<Void> warm) {
        try {
            await("n1 has the role")
                    .during(Duration.ofSeconds(3))
                    .atMost(Duration.ofSeconds(20))
                    .until(leader::leads);
            return System.nanoTime();
        } finally {
            warm.complete(null);
        }
    }
}
