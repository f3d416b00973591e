package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.threads.EventLoops;
import io.nextval.testkit.NodeProcess;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Causes the inconsistencies that a bug in Raft would cause. */
final class Inconsistencies {
    /** Nodes take snapshots and compare their replicas within seconds. */
    static final String[] SETTINGS = {
        "-Dnextval.raft.snapshotPeriodMillis=2000", "-Dnextval.raft.compareMillis=2400"
    };

    private Inconsistencies() {}

    /** Restarts a node with another value of a sequence, in snapshots with valid checksums. */
    static void diverge(NodeProcess node, String sequence) throws IOException {
        await("a snapshot")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> !snapshotsWith(node, sequence).isEmpty());
        node.terminate();
        for (Path file : snapshotsWith(node, sequence)) {
            GroupState state = GroupState.restore(Files.readAllBytes(file));
            assertThat(state.moveOn(new SequenceName("public", sequence), 1_000_000, true, ""))
                    .isNotInstanceOf(Answer.Rejected.class);
            Files.write(file, state.snapshot());
            MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        }
        node.start();
    }

    private static List<Path> snapshotsWith(NodeProcess node, String sequence) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path file : files(node, "snapshot\\.\\d+_\\d+")) {
            if (GroupState.restore(Files.readAllBytes(file)).sequenceInfo("public", sequence)
                    != null) {
                found.add(file);
            }
        }
        return found;
    }

    /** Sends a node one heartbeat that claims to be from another node, in the current term. */
    static void heartbeatOf(String sender, NodeProcess node) throws IOException {
        Path vote = files(node, "raft-meta").get(0);
        long term = Long.parseLong(Files.readString(vote).replaceAll("(?s).*term=(\\d+).*", "$1"));
        UUID group = UUID.fromString(vote.getName(vote.getNameCount() - 3).toString());
        AppendEntriesRequestProto.Builder heartbeat =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(term);
        heartbeat
                .getServerRequestBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8(node.id()))
                .getRaftGroupIdBuilder()
                .setId(RaftGroupId.valueOf(group).toByteString());
        EventLoopGroup loops = EventLoops.of("second-leader", 1);
        try (PeerConnection connection =
                new PeerConnection(
                        node.id(),
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(), node.address().raftPort()),
                        ServerTls.OFF,
                        loops.next())) {
            assertThat(
                            connection
                                    .ask(
                                            PeerCall.APPEND_ENTRIES,
                                            heartbeat.build(),
                                            AppendEntriesReplyProto.parser(),
                                            30_000)
                                    .getTerm())
                    .isPositive();
        } finally {
            var unused = loops.shutdownGracefully();
        }
    }

    private static List<Path> files(NodeProcess node, String name) throws IOException {
        try (Stream<Path> all = Files.walk(node.address().data())) {
            return all.filter(file -> file.getFileName().toString().matches(name)).toList();
        }
    }
}
