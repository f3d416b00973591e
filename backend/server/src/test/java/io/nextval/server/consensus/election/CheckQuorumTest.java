package io.nextval.server.consensus.election;

import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.replication.LiveLeader;
import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;

/** A leader loses one follower, then the other. Ratis alone would keep it for twenty minutes. */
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
}
