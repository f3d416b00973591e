package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A real node, n1, runs at the address at which a peer expects n3. */
@Timeout(60)
@Tag("thorough")
class MisaddressedTest {
    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PEER_LIST", "QUESTION"})
    void aNodeActsOnNoMessageForAnother(PeerCall call) throws IOException {
        try (LiveFollower n1 =
                        new LiveFollower(directory, CompletableFuture.completedFuture(null), 1);
                PeerConnection toN3 =
                        new PeerConnection("n3", n1.address(), ServerTls.OFF, n1.leader().loop())) {
            RaftRpcRequestProto header =
                    n1.entries(1, 0, 0).getServerRequest().toBuilder()
                            .setReplyId(ByteString.copyFromUtf8("n3"))
                            .build();
            // Every request begins with the header, and both of these continue with the term.
            RequestVoteRequestProto.Builder request =
                    RequestVoteRequestProto.newBuilder().setServerRequest(header);
            if (call == PeerCall.APPEND_ENTRIES || call == PeerCall.REQUEST_VOTE) {
                request.setCandidateTerm(5);
            }

            assertThatThrownBy(
                            () ->
                                    toN3.ask(
                                            call,
                                            request.build(),
                                            Empty.parser(),
                                            LiveFollower.LIMIT_MILLIS))
                    .hasMessageContaining("node n1 answers at the address of node n3");

            assertThat(n1.info().getCurrentTerm()).isZero();
            assertThat(toN3.wrongNode())
                    .isEqualTo(new WrongNode("n3", "n1", "127.0.0.1:" + n1.address().getPort()));
        }
    }
}
