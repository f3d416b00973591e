package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PlayedFollower;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;

import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Requests that other nodes forward to a real leader, whose followers the test simulates. */
@Timeout(60)
final class ForwardedRequestsTest {
    private static final int LIMIT_MILLIS = 20_000;
    private static final int REQUESTS = 8;

    private final EventLoopGroup loops = EventLoops.of("test", 1);

    @TempDir Path directory;

    @AfterEach
    void stop() {
        var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** A slow group must not make the node look unreachable, or delay its other groups. */
    @Test
    void requestsThatWaitForAQuorumDoNotDelayOtherCalls() throws Exception {
        try (PlayedFollower n2 = new PlayedFollower();
                PlayedFollower n3 = new PlayedFollower();
                LiveLeader leader = new LiveLeader(directory, 60_000, n2.port(), n3.port());
                PeerConnection peer = connect(leader)) {
            n2.next();
            n2.confirm(0);
            leader.awaitReady();

            List<CompletableFuture<RaftClientReply>> replies =
                    Stream.generate(() -> forward(peer, leader.request())).limit(REQUESTS).toList();

            GroupListReplyProto groups =
                    peer.ask(
                            PeerCall.GROUP_LIST,
                            groupList(leader.request()),
                            GroupListReplyProto.parser(),
                            LIMIT_MILLIS / 2);
            assertThat(groups.getGroupIdList()).hasSize(1);
            assertThat(replies).noneMatch(CompletableFuture::isDone);

            for (long confirmed = 0; confirmed < REQUESTS; ) {
                confirmed = Long.parseLong(n2.next().replaceAll("\\d+ to | after.*", ""));
                n2.confirm(confirmed);
            }
            assertThat(replies).allMatch(reply -> reply.join().isSuccess());
        }
    }

    @Test
    void aNodeThatIsNotTheLeaderRefusesTheRequest() throws Exception {
        try (PlayedFollower n2 = new PlayedFollower();
                PlayedFollower n3 = new PlayedFollower()) {
            n2.keepVote();
            n3.keepVote();
            try (LiveLeader node = new LiveLeader(directory, 60_000, n2.port(), n3.port());
                    PeerConnection peer = connect(node)) {
                assertThat(forward(peer, node.request()).join().getNotLeaderException())
                        .isNotNull();
            }
        }
    }

    private PeerConnection connect(LiveLeader node) {
        return new PeerConnection(
                "n1",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()),
                ServerTls.OFF,
                loops.next());
    }

    private static CompletableFuture<RaftClientReply> forward(
            PeerConnection peer, RaftClientRequest request) {
        return peer.asked(
                        PeerCall.CLIENT_REQUEST,
                        ClientProtoUtils.toRaftClientRequestProto(request),
                        RaftClientReplyProto.parser(),
                        LIMIT_MILLIS)
                .thenApply(ClientProtoUtils::toRaftClientReply);
    }

    private static GroupListRequestProto groupList(RaftClientRequest like) {
        return ClientProtoUtils.toGroupListRequestProto(
                new GroupListRequest(
                        like.getClientId(),
                        like.getServerId(),
                        like.getRaftGroupId(),
                        like.getCallId()));
    }
}
