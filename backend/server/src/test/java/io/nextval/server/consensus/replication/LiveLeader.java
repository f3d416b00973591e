package io.nextval.server.consensus.replication;

import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.junit.platform.commons.support.ReflectionSupport;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A real Ratis server with Nextval's transport. It leads a group of simulated followers. */
public final class LiveLeader implements Closeable {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final TimeDuration QUIET = TimeDuration.valueOf(10, TimeUnit.MINUTES);
    private static final RaftPeerId ID = RaftPeerId.valueOf("n1");

    private final Map<String, PipelinedAppender> appenders = new ConcurrentHashMap<>();
    private final RaftGroupId group = RaftGroupId.randomId();
    private final ClientId client = ClientId.randomId();
    private final PeerPort port = PeerPort.bind(new HostPort("127.0.0.1", 0));
    private final RaftServer server;
    private final RaftServer.Division division;
    private long calls;

    /**
     * @param timeoutMillis the time without a reply after which a connection is reset
     * @param n2 the loopback port of a follower; likewise {@code n3}
     */
    public LiveLeader(Path directory, int timeoutMillis, int n2, int n3) throws IOException {
        this(directory, timeoutMillis, n2, n3, () -> {});
    }

    /**
     * @param elected runs when the node has become the leader, but has sent nothing yet
     */
    public LiveLeader(Path directory, int timeoutMillis, int n2, int n3, Runnable elected)
            throws IOException {
        Parameters parameters = PeerRpcType.parameters(ServerTls.OFF, port);
        parameters.put(WatchedRpcType.APPENDERS, appenders, Map.class);
        List<RaftPeer> peers =
                List.of(peer("n1", port.address().port()), peer("n2", n2), peer("n3", n3));
        server =
                RaftServer.newBuilder()
                        .setServerId(ID)
                        .setGroup(RaftGroup.valueOf(group, peers))
                        .setProperties(properties(directory, timeoutMillis))
                        .setParameters(parameters)
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStateMachineRegistry(id -> new EntryCount().onLeaderChange(elected))
                        .build();
        server.start();
        division = server.getDivision(group);
        PeerRpcType.takeEntries(server, group);
    }

    private static RaftPeer peer(String id, int port) {
        return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
    }

    /**
     * Long timeouts keep Ratis' heartbeats and elections out of the test, and each entry gets its
     * own log segment.
     */
    private static RaftProperties properties(Path directory, int timeoutMillis) {
        RaftProperties p = new RaftProperties();
        org.apache.ratis.RaftConfigKeys.Rpc.setType(p, new WatchedRpcType());
        RaftServerConfigKeys.setStorageDir(p, List.of(directory.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, QUIET);
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, QUIET.add(QUIET));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, millis(100));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, millis(200));
        RaftServerConfigKeys.Rpc.setRequestTimeout(p, millis(timeoutMillis));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, QUIET);

        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(1));
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf(1));
        RaftServerConfigKeys.Log.setPurgeGap(p, 1);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(p, false);
        return p;
    }

    private static TimeDuration millis(long n) {
        return TimeDuration.valueOf(n, TimeUnit.MILLISECONDS);
    }

    /** The progress of a follower's appender, in the format of its log messages. */
    String progress(String follower) {
        PipelinedAppender appender = appenders.get(follower);
        return appender == null ? "no appender" : appender.progress();
    }

    public boolean leads() {
        return division.getInfo().isLeader();
    }

    public void awaitReady() {
        await("the leader serves").atMost(LIMIT).until(() -> division.getInfo().isLeaderReady());
    }

    void awaitApplied(long index) {
        await("entry " + index + " is applied")
                .atMost(LIMIT)
                .until(() -> division.getInfo().getLastAppliedIndex() >= index);
    }

    void awaitCommitted(long index) {
        await("entry " + index + " is committed")
                .atMost(LIMIT)
                .until(() -> division.getRaftLog().getLastCommittedIndex() >= index);
    }

    /**
     * Writes entries up to this index. Each is a separate task on the event loop, as in the
     * proposer, so the appenders run between any two.
     */
    void writeTo(long last) throws InterruptedException {
        CountDownLatch written = new CountDownLatch(1);
        Executor loop = PeerRpcType.loop(server);
        loop.execute(() -> write(loop, last, written));
        if (!written.await(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the leader did not write entry " + last);
        }
    }

    private void write(Executor loop, long last, CountDownLatch written) {
        if (division.getRaftLog().getNextIndex() > last) {
            written.countDown();
            return;
        }
        try {
            var unused =
                    ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        loop.execute(() -> write(loop, last, written));
    }

    /** A new request for one entry. */
    RaftClientRequest request() {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(ID)
                .setGroupId(group)
                .setCallId(++calls)
                .setMessage(Message.valueOf("entry"))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    int port() {
        return port.address().port();
    }

    /** Adds a learner, and waits until the group has committed that. */
    void addLearner(String id, int learnerPort) {
        List<RaftPeer> learners =
                new ArrayList<>(division.getRaftConf().getAllPeers(RaftPeerRole.LISTENER));
        learners.add(peer(id, learnerPort));
        long index;
        synchronized (division) {
            index = MemberEntries.appendLearners(division, learners);
            RatisInternals.notifyAppenders(division);
        }
        awaitCommitted(index);
    }

    EntryCount machine() {
        return (EntryCount) division.getStateMachine();
    }

    /** Appends the entry that demotes a voter, and does not wait for its commit. */
    void demote(String id) {
        synchronized (division) {
            MemberEntries.append(
                    division,
                    division.getRaftConf().getCurrentPeers().stream()
                            .filter(voter -> !voter.getId().toString().equals(id))
                            .toList());
        }
    }

    /** Ratis evicts segments in the background, and none if it appends faster than it fsyncs. */
    void evictFromCache(long index) throws Exception {
        RaftLog log = division.getRaftLog();
        Object cache =
                ReflectionSupport.tryToReadFieldValue(log.getClass().getDeclaredField("cache"), log)
                        .get();
        Object segment =
                ReflectionSupport.invokeMethod(
                        cache.getClass().getDeclaredMethod("getSegment", long.class), cache, index);
        ReflectionSupport.invokeMethod(segment.getClass().getDeclaredMethod("evictCache"), segment);
    }

    long lastIndex() {
        return division.getRaftLog().getNextIndex() - 1;
    }

    /** Takes a snapshot, and waits until the entries that it covers are purged from the log. */
    void snapshot() throws IOException {
        RaftClientReply reply =
                server.snapshotManagement(
                        SnapshotManagementRequest.newCreate(
                                client, ID, group, ++calls, LIMIT.toMillis(), 1));
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
        await("the log begins after entry 1")
                .atMost(LIMIT)
                .until(() -> division.getRaftLog().getStartIndex() > 1);
    }

    @Override
    public void close() throws IOException {
        server.close();
        port.close();
    }
}
