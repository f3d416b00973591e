package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A single Raft node, whose peers are absent or played by the test. */
@Timeout(120)
class RaftNodeIT {
    private static final int APPEND_ENTRIES = 1;
    private static final int PEER_LIST = 7;

    private final UUID clusterId = UUID.randomUUID();
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    @TempDir Path directory;

    /** The apply thread may report leadership after the node has become a follower again. */
    @Test
    void aFollowerIgnoresALateNotificationOfLeadership() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                PeerPort silent = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node = start(port, Map.of("n1", port.address(), "n2", silent.address()))) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);

            replica.lead(0);

            assertThat(replica.leading()).isFalse();
        }
        assertThat(fatal).isEmpty();
    }

    /** The end of an election may have to wait. Here it waits for the group's lock. */
    @Test
    void servesItsPortWhileAnElectionEndsBecauseOfANewLeader() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                PeerPort silent2 = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                PeerPort silent3 = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node =
                        start(
                                port,
                                Map.of(
                                        "n1", port.address(),
                                        "n2", silent2.address(),
                                        "n3", silent3.address()));
                PeerSocket leader = new PeerSocket(port.address());
                PeerSocket other = new PeerSocket(port.address())) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            RaftServer.Division member = Objects.requireNonNull(replica.division());
            DivisionInfo info = member.getInfo();
            await("an election").atMost(Duration.ofSeconds(40)).until(info::isCandidate);
            long term = info.getCurrentTerm() + 1;

            synchronized (member) {
                leader.send(APPEND_ENTRIES, heartbeat(replica.groupId(), term));
                for (int i = 0; i < 10; i++) { // the first may overtake the heartbeat
                    other.send(PEER_LIST, Empty.getDefaultInstance());
                    other.awaitAnswer();
                }
                assertThat(info.getCurrentTerm()).isLessThan(term);
            }

            leader.awaitAnswer();
            assertThat(info.getCurrentTerm()).isEqualTo(term);
        }
        assertThat(fatal).isEmpty();
    }

    /** A sole voter elects itself. A joining node would do the same if it started as a voter. */
    @Test
    void aJoiningNodeDoesNotVoteBeforeItIsPromoted() throws Exception {
        String id = PeerIds.joined("n4", UUID.randomUUID());
        for (String when : List.of("at its first start", "at the next")) {
            try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                    RaftNode node = start(id, 2, port, Map.of(id, port.address()))) {
                GroupReplica learner = node.replicas().get(0);
                GroupReplica alone = node.replicas().get(1);
                if (!node.exists(learner)) {
                    node.createToLearn(learner);
                    node.create(alone);
                }

                await("a group is led").atMost(Duration.ofSeconds(20)).until(alone::leading);

                assertThat(learner.leading()).as(when).isFalse();
                assertThat(learner.members()).as(when).isEmpty();
                assertThat(Objects.requireNonNull(learner.division()).getInfo().isListener())
                        .as(when)
                        .isTrue();
            }
        }
        assertThat(fatal).isEmpty();
    }

    /** The group has had no leader, so Ratis has not stored its voters. */
    @Test
    void aNodeThatJoinedLaterIsNotTakenForAFirstVoter() throws Exception {
        HostPort absent = HostPort.parse("127.0.0.1:1");
        Map<String, HostPort> peers = new HashMap<>(Map.of("n2", absent, "n3", absent));
        for (String joined : List.of("n4", "n5")) {
            try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"))) {
                peers.put("n1", port.address());
                try (RaftNode node = start(port, peers)) {
                    GroupReplica replica = node.replicas().get(0);
                    if (!node.exists(replica)) {
                        node.create(replica);
                    }
                    assertThat(replica.members()).containsExactly("n1", "n2", "n3");
                }
            }
            peers.put(PeerIds.joined(joined, UUID.randomUUID()), absent);
        }
    }

    private static MessageLite heartbeat(RaftGroupId group, long term) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8("n2"))
                                .setReplyId(ByteString.copyFromUtf8("n1"))
                                .setRaftGroupId(
                                        RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setLeaderTerm(term)
                .build();
    }

    /** The client side of a peer connection, in the format of {@code PeerFrames}. */
    private static final class PeerSocket implements Closeable {
        private final Socket socket;
        private final DataOutputStream out;
        private final DataInputStream in;

        PeerSocket(HostPort node) throws IOException {
            socket = new Socket(node.host(), node.port());
            socket.setTcpNoDelay(true);
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            in = new DataInputStream(socket.getInputStream());
            out.write(new byte[] {'N', 'X', 'V', 'R', 1});
        }

        void send(int call, MessageLite message) throws IOException {
            byte[] bytes = message.toByteArray();
            out.writeInt(1 + Long.BYTES + bytes.length);
            out.writeByte(call);
            out.writeLong(1);
            out.write(bytes);
            out.flush();
        }

        void awaitAnswer() throws IOException {
            in.readFully(new byte[in.readInt()]);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void aNodeThatFailedToStartReleasesItsDirectory() throws Exception {
        serve();
        Path log = log();
        byte[] whole = Files.readAllBytes(log);
        byte[] damaged = whole.clone();
        damaged[12] ^= 1;
        Files.write(log, damaged);
        assertThatThrownBy(this::serve).isInstanceOf(StartupException.class);

        Files.write(log, whole);
        serve();
        assertThat(fatal).isEmpty();
    }

    /** Runs the node as the only voter, until it leads its group. */
    private void serve() throws IOException {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node = start(port, Map.of("n1", port.address()))) {
            GroupReplica replica = node.replicas().get(0);
            if (!node.exists(replica)) {
                node.create(replica);
            }
            await("the group is led").atMost(Duration.ofSeconds(20)).until(replica::leading);
        }
    }

    private Path log() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(f -> f.getFileName().toString().startsWith("log_"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private RaftNode start(PeerPort port, Map<String, HostPort> peers) {
        return start("n1", 1, port, peers);
    }

    private RaftNode start(String id, int groups, PeerPort port, Map<String, HostPort> peers) {
        return new RaftNode(
                id, clusterId, groups, directory, port, peers, ServerTls.OFF, fatal::add);
    }
}
