package io.nextval.server.consensus.transport;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.replication.EntryCount;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A real follower, n1, for which the test acts as the leader n2. The third voter is n3. Ratis'
 * election timer is too long to expire, so n1 campaigns only if the transport's detectors start an
 * election.
 */
public final class LiveFollower implements Closeable {
    public static final long LIMIT_MILLIS = 30_000;

    private static final TimeDuration QUIET = TimeDuration.valueOf(10, TimeUnit.MINUTES);

    private final RaftGroupId group = RaftGroupId.randomId();
    private final EventLoopGroup loops = EventLoops.of("leader", 1);
    private final PeerPort port = PeerPort.bind(new HostPort("127.0.0.1", 0));
    private final Path storage;
    private final RaftServer server;
    private final PeerConnection leader;

    /**
     * @param disk the follower's fsyncs wait until this completes
     * @param n3 the loopback port of n3
     */
    public LiveFollower(Path storage, CompletableFuture<Void> disk, int n3) throws IOException {
        this(storage, disk, n3, RaftPeerRole.FOLLOWER, QUIET);
    }

    /** A learner, whose election timer wakes up often. */
    public static LiveFollower learner(Path storage) throws IOException {
        return new LiveFollower(
                storage,
                CompletableFuture.completedFuture(null),
                1,
                RaftPeerRole.LISTENER,
                TimeDuration.valueOf(100, TimeUnit.MILLISECONDS));
    }

    private LiveFollower(
            Path storage,
            CompletableFuture<Void> disk,
            int n3,
            RaftPeerRole role,
            TimeDuration timeout)
            throws IOException {
        this.storage = storage;
        port.announce(new PeerList(true, "n1,n2,n3"));
        RaftProperties p = new RaftProperties();
        RaftConfigKeys.Rpc.setType(p, new PeerRpcType());
        RaftServerConfigKeys.setStorageDir(p, List.of(storage.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, timeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, timeout.add(timeout));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, timeout);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, timeout.add(timeout));
        RaftServerConfigKeys.Rpc.setRequestTimeout(p, QUIET);
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(p, false);
        RaftPeer n1 =
                RaftPeer.newBuilder(peer("n1", port.address().port())).setStartupRole(role).build();
        server =
                RaftServer.newBuilder()
                        .setServerId(n1.getId())
                        .setGroup(RaftGroup.valueOf(group, n1, peer("n2", 1), peer("n3", n3)))
                        .setProperties(p)
                        .setParameters(PeerRpcType.parameters(ServerTls.OFF, port))
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStateMachineRegistry(id -> new EntryCount(disk))
                        .build();
        server.start();
        PeerRpcType.takeEntries(server, group);
        leader =
                new PeerConnection(
                        "n1", port.address().toSocketAddress(), ServerTls.OFF, loops.next().next());
    }

    private static RaftPeer peer(String id, int port) {
        return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
    }

    public InetSocketAddress address() {
        return port.address().toSocketAddress();
    }

    /** The connection from n2. */
    public PeerConnection leader() {
        return leader;
    }

    /** The monitor that Ratis holds while it changes the group. */
    public Object lock() throws IOException {
        return server.getDivision(group);
    }

    /** The first entry of the log, which makes all three nodes voters. */
    public AppendEntriesRequestProto promotion() {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        List.of(peer("n1", port.address().port()), peer("n2", 1), peer("n3", 1))
                .forEach(voter -> voters.addPeers(voter.getRaftPeerProto()));
        return entries(1, 0, 0).toBuilder()
                .addEntries(LogEntryProto.newBuilder().setTerm(1).setConfigurationEntry(voters))
                .build();
    }

    public RaftServer.Division division() throws IOException {
        return server.getDivision(group);
    }

    public DivisionInfo info() throws IOException {
        return server.getDivision(group).getInfo();
    }

    /** The directory of its group. */
    public Path directory() {
        return storage.resolve(group.getUuid().toString());
    }

    public DiskWatch disk() {
        return PeerRpcType.disk(server);
    }

    public void logFailed() {
        PeerRpcType.logFailed(server, group);
    }

    /** Sends the request that {@link #entries} builds, and waits for the reply. */
    public AppendResult append(long term, long first, int count) throws IOException {
        return leader.ask(
                        PeerCall.APPEND_ENTRIES,
                        entries(term, first, count),
                        AppendEntriesReplyProto.parser(),
                        LIMIT_MILLIS)
                .getResult();
    }

    /** Sends the given entries without waiting for the reply. */
    public CompletableFuture<AppendResult> send(
            long term, @Nullable TermIndex previous, long commit, List<LogEntryProto> entries) {
        AppendEntriesRequestProto.Builder request =
                entries(term, 0, 0).toBuilder().setLeaderCommit(commit).addAllEntries(entries);
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        return leader.asked(
                        PeerCall.APPEND_ENTRIES,
                        request.build(),
                        AppendEntriesReplyProto.parser(),
                        LIMIT_MILLIS)
                .thenApply(AppendEntriesReplyProto::getResult);
    }

    /** Begins to send a snapshot up to entry 4 of term 1. */
    public CompletableFuture<InstallSnapshotResult> sendFirstChunk() {
        return sendChunk(firstChunk(4), null);
    }

    /** Sends the first byte of a snapshot of this size, up to entry 4 of term 1. */
    public CompletableFuture<InstallSnapshotResult> sendFirstByte(long totalBytes) {
        FileChunkProto.Builder file =
                FileChunkProto.newBuilder()
                        .setFilename("sm/snapshot.1_4")
                        .setData(ByteString.copyFromUtf8("x"));
        return sendChunk(firstChunk(4).setTotalSize(totalBytes).addFileChunks(file), null);
    }

    /** Sends a whole snapshot, an empty file, up to this entry of term 1. */
    public CompletableFuture<InstallSnapshotResult> sendSnapshot(long index)
            throws NoSuchAlgorithmException {
        return sendSnapshot(index, null);
    }

    /** Sends a whole snapshot with a configuration entry. */
    public CompletableFuture<InstallSnapshotResult> sendSnapshot(
            long index, @Nullable LogEntryProto configuration) throws NoSuchAlgorithmException {
        return sendSnapshot(
                TermIndex.valueOf(1, index),
                configuration,
                MessageDigest.getInstance("MD5").digest());
    }

    /**
     * Sends a whole snapshot as the leader of its term. It is intact if this is the MD5 of nothing.
     */
    public CompletableFuture<InstallSnapshotResult> sendSnapshot(
            TermIndex last, @Nullable LogEntryProto configuration, byte[] checksum) {
        FileChunkProto.Builder file =
                FileChunkProto.newBuilder()
                        .setFilename("sm/snapshot." + last.getTerm() + "_" + last.getIndex())
                        .setFileDigest(ByteString.copyFrom(checksum))
                        .setDone(true);
        return sendChunk(
                firstChunk(0).setTermIndex(last.toProto()).addFileChunks(file).setDone(true),
                configuration);
    }

    private static SnapshotChunkProto.Builder firstChunk(long index) {
        return SnapshotChunkProto.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(TermIndexProto.newBuilder().setTerm(1).setIndex(index));
    }

    private CompletableFuture<InstallSnapshotResult> sendChunk(
            SnapshotChunkProto.Builder chunk, @Nullable LogEntryProto configuration) {
        InstallSnapshotRequestProto.Builder request =
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(entries(1, 0, 0).getServerRequest())
                        .setLeaderTerm(chunk.getTermIndex().getTerm())
                        .setSnapshotChunk(chunk);
        if (configuration != null) {
            request.setLastRaftConfigurationLogEntryProto(configuration);
        }
        return leader.asked(
                        PeerCall.INSTALL_SNAPSHOT,
                        request.build(),
                        InstallSnapshotReplyProto.parser(),
                        LIMIT_MILLIS)
                .thenApply(InstallSnapshotReplyProto::getResult);
    }

    /** Asks for its vote on behalf of a candidate whose log ends at this index of term 1. */
    public boolean grants(String candidate, long term, long lastIndex, boolean preVote)
            throws IOException {
        RequestVoteRequestProto question =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(
                                entries(1, 0, 0).getServerRequest().toBuilder()
                                        .setRequestorId(ByteString.copyFromUtf8(candidate)))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(
                                TermIndexProto.newBuilder().setTerm(1).setIndex(lastIndex))
                        .setPreVote(preVote)
                        .build();
        return leader.ask(
                        PeerCall.REQUEST_VOTE,
                        question,
                        RequestVoteReplyProto.parser(),
                        LIMIT_MILLIS)
                .getServerReply()
                .getSuccess();
    }

    /** Entries of a term, none for a heartbeat. Only entry 0 may be of an earlier term. */
    public AppendEntriesRequestProto entries(long term, long first, int count) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(
                                RaftRpcRequestProto.newBuilder()
                                        .setRequestorId(ByteString.copyFromUtf8("n2"))
                                        .setReplyId(ByteString.copyFromUtf8("n1"))
                                        .setRaftGroupId(
                                                RaftGroupIdProto.newBuilder()
                                                        .setId(group.toByteString())))
                        .setLeaderTerm(term);
        if (first > 0) {
            long before = first == 1 ? 1 : term;
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(before).setIndex(first - 1));
        }
        StateMachineLogEntryProto data =
                StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString())
                        .setLogData(ByteString.copyFromUtf8("entry"))
                        .build();
        for (int i = 0; i < count; i++) {
            request.addEntries(
                    LogEntryProto.newBuilder()
                            .setTerm(term)
                            .setIndex(first + i)
                            .setStateMachineLogEntry(data));
        }
        return request.build();
    }

    @Override
    public void close() throws IOException {
        leader.close();
        server.close();
        port.close();
        var unused = loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    }
}
