package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A real follower decides pre-votes by the time since it last heard from its leader. Its Ratis
 * timer never expires, as happens when the pre-votes that it grants keep restarting that timer.
 */
@Timeout(60)
class PreVoteTest {
    @TempDir Path directory;

    @Test
    void grantsPreVotesWhileTheLeaderIsSilentUnlessTheCandidateLacksAnEntry() throws IOException {
        try (LiveFollower follower =
                new LiveFollower(directory, CompletableFuture.completedFuture(null), 1)) {
            follower.append(1, 0, 2);

            await().atMost(Duration.ofSeconds(10)).until(() -> grants(follower, 1));
            assertThat(grants(follower, 1)).as("again").isTrue();
            assertThat(grants(follower, 0)).as("with a shorter log").isFalse();

            follower.append(1, 2, 0);
            assertThat(grants(follower, 1)).as("after a heartbeat").isFalse();
        }
    }

    private static boolean grants(LiveFollower follower, long lastIndex) throws IOException {
        RequestVoteRequestProto question =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                follower.entries(1, 0, 0).getServerRequest().toBuilder()
                                        .setRequestorId(ByteString.copyFromUtf8("n3")))
                        .setCandidateTerm(1)
                        .setCandidateLastEntry(
                                TermIndexProto.newBuilder().setTerm(1).setIndex(lastIndex))
                        .setPreVote(true)
                        .build();
        return follower.leader()
                .ask(
                        PeerCall.REQUEST_VOTE,
                        question,
                        RequestVoteReplyProto.parser(),
                        LiveFollower.LIMIT_MILLIS)
                .getServerReply()
                .getSuccess();
    }
}
