package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PeerCall;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** A real learner is asked for its vote by candidates whose logs have its promotion. */
@Timeout(60)
class LearnerVotesTest {
    @TempDir Path directory;

    @Test
    void grantsAPreVoteOnlyWhileItsLeaderIsSilent() throws IOException {
        try (LiveFollower learner = LiveFollower.learner(directory)) {
            learner.append(1, 0, 2);
            assertThat(grants(learner, "n3", 1, 5, true)).isFalse();

            await().atMost(Duration.ofSeconds(10)).until(() -> grants(learner, "n3", 1, 5, true));

            assertThat(grants(learner, "n3", 1, 0, true)).as("with a shorter log").isFalse();
            assertThat(learner.info().getCurrentTerm()).isEqualTo(1);
        }
    }

    @Test
    void votesOnceInATermAndThenRefusesTheEarlierLeader() throws IOException {
        try (LiveFollower learner = LiveFollower.learner(directory)) {
            learner.append(1, 0, 2);

            assertThat(grants(learner, "n3", 2, 0, false)).as("with a shorter log").isFalse();
            assertThat(grants(learner, "n3", 2, 5, false)).isTrue();

            assertThat(grants(learner, "n3", 2, 5, false)).as("again").isTrue();
            assertThat(grants(learner, "n4", 2, 5, false)).as("another candidate").isFalse();
            assertThat(grants(learner, "n3", 1, 5, false)).as("an earlier term").isFalse();
            assertThat(learner.append(1, 2, 1)).isEqualTo(AppendResult.NOT_LEADER);
            assertThat(learner.info().isListener()).isTrue();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            Path vote = files.filter(file -> file.endsWith("raft-meta")).findAny().orElseThrow();
            assertThat(Files.readAllLines(vote)).contains("term=2", "votedFor=n3");
        }
    }

    private static boolean grants(
            LiveFollower learner, String candidate, long term, long lastIndex, boolean preVote)
            throws IOException {
        RequestVoteRequestProto question =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                learner.entries(1, 0, 0).getServerRequest().toBuilder()
                                        .setRequestorId(ByteString.copyFromUtf8(candidate)))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(
                                TermIndexProto.newBuilder().setTerm(1).setIndex(lastIndex))
                        .setPreVote(preVote)
                        .build();
        return learner.leader()
                .ask(
                        PeerCall.REQUEST_VOTE,
                        question,
                        RequestVoteReplyProto.parser(),
                        LiveFollower.LIMIT_MILLIS)
                .getServerReply()
                .getSuccess();
    }
}
