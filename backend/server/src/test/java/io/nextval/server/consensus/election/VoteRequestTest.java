package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.replication.LiveLeader;
import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Real candidates, for which Ratis itself would wait ten minutes. */
@Timeout(60)
@Tag("thorough")
class VoteRequestTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir Path directory;

    @Test
    void theVoteOfANodeThatMissedTheFirstEntryCounts() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 =
                        new LiveFollower(
                                directory, CompletableFuture.completedFuture(null), n3.port())) {
            n3.reportEmptyLog();
            n1.append(1, 0, 1);
            n1.append(1, 1, 0);
            assertThat(n1.division().getRaftLog().getLastCommittedIndex()).isZero();

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
        }
    }

    @Test
    void aCandidateThatWaitsForAHungVoterStillVotesForABetterOne() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LiveFollower n1 =
                        new LiveFollower(
                                directory,
                                CompletableFuture.completedFuture(null),
                                hung.getLocalPort())) {
            n1.append(1, 0, 1);
            Campaign.start(n1.division(), 1, 1, "leader n2 is silent", Runnable::run);

            try (Socket asked = hung.accept()) {
                assertThat(asked.getInputStream().read()).isNotNegative();
                assertThat(n1.grants("n2", 1, 0, false)).as("an old term").isFalse();
                assertThat(n1.info().isCandidate()).isTrue();

                assertThat(n1.grants("n2", 5, 9, false)).isTrue();
            }
        }
    }

    @Test
    void aVoterThatRefusedThePreVoteIsAskedAgain() throws Exception {
        try (PlayedFollower n2 = new PlayedFollower();
                PlayedFollower n3 = new PlayedFollower()) {
            n2.keepVote();
            n3.keepVote();
            try (LiveLeader n1 = new LiveLeader(directory, 60_000, n2.port(), n3.port())) {
                await("n2 has refused often").atMost(LIMIT).until(() -> n2.votesAsked() >= 5);
                assertThat(n1.leads()).isFalse();

                n2.giveVote();

                await("n1 leads").atMost(LIMIT).until(n1::leads);
            }
        }
    }
}
