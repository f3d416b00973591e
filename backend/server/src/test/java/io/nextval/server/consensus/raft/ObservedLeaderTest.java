package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

@Timeout(60)
class ObservedLeaderTest {
    @TempDir Path directory;

    /** Otherwise this node would look connected to all leaders, and be given the others' groups. */
    @Test
    void aGrantedPreVoteIsNoSignOfALeader() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 =
                        new LiveFollower(
                                directory, CompletableFuture.completedFuture(null), n3.port())) {
            n3.keepVote();
            n1.append(1, 0, 1);
            n1.append(1, 1, 0);
            assertThat(ObservedLeader.of(n1.division())).isEqualTo("n2");
            await("n2 counts as silent")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> ObservedLeader.of(n1.division()).isEmpty());

            assertThat(n1.grants("n2", 1, 0, true)).isTrue();

            assertThat(ObservedLeader.of(n1.division())).isEmpty();
        }
    }
}
