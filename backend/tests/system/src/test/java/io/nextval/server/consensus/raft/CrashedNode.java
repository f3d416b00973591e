package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.recovery.Recovery;
import io.nextval.server.cluster.NodeGroups;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.Acknowledgements.Vote;
import io.nextval.server.consensus.raft.CrashImages.Image;
import io.nextval.server.node.Node;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.SimulatedDisk;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Starts a node on a crash image, in this JVM, and checks that it has what it acknowledged and can
 * go on. {@code nextval recover} must read the same directory.
 */
final class CrashedNode {
    static final String SEQUENCE = "orders";

    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Image image;
    private final Path directory;
    private final NodeAddress first;
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();
    private final List<Runnable> stops = new ArrayList<>();

    /** Creates the image's files in an empty directory. */
    CrashedNode(Image image, Path directory, NodeAddress first) throws IOException {
        this.image = image;
        this.directory = directory;
        this.first = first;
        SimulatedDisk.write(image.files(), directory);
    }

    void check() throws Exception {
        if (image.formed()) {
            assertRecoverReads();
        }
        if (image.node().equals(first.id())) {
            assertServesAlone();
        } else if (image.formed()) {
            assertFollows();
        } else {
            assertJoins();
        }
        assertThat(fatal).isEmpty();
    }

    private void assertRecoverReads() throws IOException {
        try (StoppedNode node = StoppedNode.open(directory.resolve(image.node()))) {
            var unused =
                    new Recovery(
                            node,
                            List.of(),
                            new PositionSources(DocumentSources.NONE, null, MarginRule.exactly(0)),
                            new SequenceChanges());
            if (image.node().equals(first.id()) && image.value() > 0) {
                List<GroupState> state = new ArrayList<>();
                new StoredGroup(node.raft(), node.clusterId(), 1)
                        .read(state::add, batch -> state.get(0).apply(batch));
                assertThat(state.get(0).sequenceInfos().stream().map(SequenceInfo::lastValue))
                        .as("what recover reads")
                        .anyMatch(last -> last >= image.value());
            }
        }
        assertThat(SimulatedDisk.read(directory)).as("after reading").isEqualTo(image.files());
    }

    private void assertServesAlone() throws Exception {
        String url = "jdbc:nextval://" + startFirst(ANY).clientAddress() + "/public";
        if (image.value() == 0) {
            Sql.execute(url, "CREATE SEQUENCE IF NOT EXISTS " + SEQUENCE);
        }
        assertThat(Sql.next(url, SEQUENCE)).as("next value").isGreaterThan(image.value());
    }

    private Node startFirst(HostPort raft) throws InterruptedException {
        Node node = Node.start(config(first.id(), raft));
        stops.add(node::close);
        assertThat(node.awaitReady(LIMIT)).as("ready; failure: %s", node.failure()).isTrue();
        return node;
    }

    private List<GroupReplica> startJoiner(List<HostPort> cluster) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        NodeGroups node = new NodeGroups(config(image.node(), ANY).joining(cluster), fatal::add);
        stops.add(node::close);
        return node.join(ANY, ANY, () -> System.nanoTime() - deadline > 0).replicas();
    }

    /** Its peers are down, so that it has nothing but its own disk. The test acts as its leader. */
    private void assertFollows() throws Exception {
        for (GroupReplica replica : startJoiner(List.of())) {
            RaftServer.Division division = Objects.requireNonNull(replica.division());
            String group = replica.groupId().getUuid().toString();
            LogEnd end = LogEnd.own(replica);
            assertThat(end.index())
                    .as("last entry of %s", group)
                    .isGreaterThanOrEqualTo(image.entries().getOrDefault(group, -1L));
            if (end.index() >= 0) {
                assertThat(division.getRaftConf().getLogEntryIndex())
                        .as("index of the configuration of %s", group)
                        .isNotNegative();
            }
            Vote vote = image.votes().get(group);
            RaftStorageMetadata has = division.getRaftStorage().getMetadataFile().getMetadata();
            if (vote != null && has.getTerm() <= vote.term()) {
                assertThat(new Vote(group, has.getTerm(), has.getVotedFor().toString()))
                        .isEqualTo(vote);
            }
            assertThat(append(division, end).getResult())
                    .isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
        }
    }

    private AppendEntriesReplyProto append(RaftServer.Division member, LogEnd end)
            throws Exception {
        long term = Math.max(member.getInfo().getCurrentTerm(), end.term()) + 1;
        ByteString group = member.getMemberId().getGroupId().toByteString();
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(
                                RaftRpcRequestProto.newBuilder()
                                        .setRequestorId(ByteString.copyFromUtf8(first.id()))
                                        .setReplyId(member.getId().toByteString())
                                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group)))
                        .setLeaderTerm(term)
                        .setLeaderCommit(-1)
                        .addEntries(
                                LogEntryProto.newBuilder()
                                        .setTerm(term)
                                        .setIndex(end.index() + 1)
                                        .setStateMachineLogEntry(
                                                StateMachineLogEntryProto.newBuilder()
                                                        .setClientId(
                                                                ClientId.randomId()
                                                                        .toByteString())));
        if (end.index() >= 0) {
            request.setPreviousLog(TermIndex.valueOf(end.term(), end.index()).toProto());
        }
        return ((RaftServerAsynchronousProtocol) member)
                .appendEntriesAsync(request.build())
                .get(Timeouts.scaled(LIMIT).toSeconds(), TimeUnit.SECONDS);
    }

    /** The first node runs on what it had at the moment of the crash. */
    private void assertJoins() throws Exception {
        HostPort seed = HostPort.parse(first.raft());
        startFirst(seed);
        assertThat(startJoiner(List.of(seed))).allMatch(GroupReplica::open);
    }

    /** Stops what was started, on other threads: Ratis idles for a second when it closes. */
    CompletableFuture<Void> stop() {
        return CompletableFuture.allOf(
                stops.stream()
                        .map(stop -> CompletableFuture.runAsync(stop, r -> new Thread(r).start()))
                        .toArray(CompletableFuture[]::new));
    }

    private NodeConfig config(String id, HostPort raft) {
        return new NodeConfig(id, directory.resolve(id), ANY, null, raft, ANY, Map.of());
    }
}
