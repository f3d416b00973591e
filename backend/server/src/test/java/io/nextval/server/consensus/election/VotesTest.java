package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A real node is asked for its vote by candidates whose logs have a promotion that it lacks. */
@Timeout(60)
class VotesTest {
    @TempDir Path directory;

    @Test
    void grantsAPreVoteOnlyWhileItsLeaderIsSilent() throws IOException {
        try (LiveFollower learner = LiveFollower.learner(directory)) {
            learner.append(1, 0, 2);
            assertThat(learner.grants("n3", 1, 5, true)).isFalse();

            await().atMost(Duration.ofSeconds(10)).until(() -> learner.grants("n3", 1, 5, true));

            assertThat(learner.grants("n3", 1, 0, true)).as("with a shorter log").isFalse();
            assertThat(learner.info().getCurrentTerm()).isEqualTo(1);
        }
    }

    @Test
    void aVoterVotesForAnUnknownCandidateOnlyIfItsLogIsLonger() throws IOException {
        try (LiveFollower voter =
                new LiveFollower(directory, CompletableFuture.completedFuture(null), 1)) {
            voter.append(1, 0, 2);

            assertThat(voter.grants("n4", 2, 1, false)).as("with the same log").isFalse();
            assertThat(voter.grants("n4", 2, 5, false)).isTrue();

            assertThat(voter.grants("n3", 2, 5, false)).as("a known candidate").isFalse();
            assertThat(voter.grants("n3", 3, 5, false)).as("in the next term").isTrue();
            assertThat(voter.grants("n4", 3, 5, false)).as("after that vote").isFalse();
        }
    }

    @Test
    void votesOnceInATermAndThenRefusesTheEarlierLeader() throws IOException {
        try (LiveFollower learner = LiveFollower.learner(directory)) {
            learner.append(1, 0, 2);

            assertThat(learner.grants("n3", 2, 0, false)).as("with a shorter log").isFalse();
            assertThat(learner.grants("n3", 2, 5, false)).isTrue();

            assertThat(learner.grants("n3", 2, 5, false)).as("again").isTrue();
            assertThat(learner.grants("n4", 2, 5, false)).as("another candidate").isFalse();
            assertThat(learner.grants("n3", 1, 5, false)).as("an earlier term").isFalse();
            assertThat(learner.append(1, 2, 1)).isEqualTo(AppendResult.NOT_LEADER);
            assertThat(learner.info().isListener()).isTrue();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            Path vote = files.filter(file -> file.endsWith("raft-meta")).findAny().orElseThrow();
            assertThat(Files.readAllLines(vote)).contains("term=2", "votedFor=n3");
        }
    }
}
