package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PlayedFollower;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A leader sends one message and then falls silent. Ratis alone would wait for ten minutes. */
@Timeout(60)
@Tag("thorough")
class LeaderSilenceDetectorTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration SLOW_ROUND_TRIP = Duration.ofMillis(700);

    @TempDir Path directory;

    @Test
    void aVoterBecomesLeaderWhenAQuorumHearsNoLeader() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
        }
    }

    @Test
    void aPreVoteCountsThatArrivesAfterTheNextRoundHasBegun() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            n3.beforePreVote(() -> LockSupport.parkNanos(SLOW_ROUND_TRIP.toNanos()));
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
        }
    }

    @Test
    void theFirstInTurnContinuesWhenPreVoteRequestsCross() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            n3.beforePreVote(() -> n1.grants("n3", 1, 0, true));
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
        }
    }

    @Test
    void aVoterCampaignsAfterTheElectionThatItVotedInHasFailed() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
            assertThat(n1.grants("n2", 5, 0, false)).isTrue();

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
            assertThat(n1.info().getCurrentTerm()).isEqualTo(6);
        }
    }

    @Test
    void aVoterCampaignsWithoutAnEntryFromTheSilentLeader() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
            assertThat(n1.append(2, 1, 0)).isEqualTo(AppendResult.SUCCESS);

            await("n1 leads").atMost(LIMIT).until(() -> n1.info().isLeader());
        }
    }

    @Test
    void aCandidateThatKeepsAskingDoesNotHoldTheOthersBack() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

            await("n1 leads")
                    .atMost(LIMIT)
                    .until(() -> !n1.grants("n2", 1, 0, true) && n1.info().isLeader());
        }
    }

    @Test
    void startsNoElectionWhileTheOtherVotersRefuseThePreVote() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            n3.keepVote();
            assertThat(n1.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

            await("n1 has asked several times").atMost(LIMIT).until(() -> n3.votesAsked() >= 3);
            assertThat(n1.info().isFollower()).isTrue();
            assertThat(n1.info().getCurrentTerm()).isEqualTo(1);
        }
    }

    @Test
    void aVoterThatHasOnlyReceivedASnapshotGrantsPreVotesToo() throws Exception {
        try (PlayedFollower n3 = new PlayedFollower();
                LiveFollower n1 = follower(n3)) {
            n3.keepVote();
            assertThat(n1.sendFirstChunk().join()).isEqualTo(InstallSnapshotResult.SUCCESS);

            await("n1 supports n3").atMost(LIMIT).until(() -> n1.grants("n3", 1, 5, true));
        }
    }

    private LiveFollower follower(PlayedFollower n3) throws Exception {
        return new LiveFollower(directory, CompletableFuture.completedFuture(null), n3.port());
    }
}
