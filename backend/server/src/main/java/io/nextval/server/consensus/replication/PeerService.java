package io.nextval.server.consensus.replication;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.disk.DurableVotes;
import io.nextval.server.consensus.election.Candidacies;
import io.nextval.server.consensus.election.CheckQuorum;
import io.nextval.server.consensus.election.FailoverCandidateSelector;
import io.nextval.server.consensus.election.LeaderExitDetector;
import io.nextval.server.consensus.election.LeaderSilenceDetector;
import io.nextval.server.consensus.election.StepDown;
import io.nextval.server.consensus.election.VoteRequest;
import io.nextval.server.consensus.election.Votes;
import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.transport.PeerAddress;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.consensus.transport.PrefaceCheck;
import io.nextval.server.consensus.transport.WrongNode;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.sockets.WrongProtocolHint;
import io.nextval.server.threads.EventLoops;
import io.nextval.server.threads.Periodic;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * The server side of the transport: accepts connections from the node's peers, and keeps one
 * connection to each of them. One event loop serves all connections, because its tasks are short.
 * Work that may block runs on separate thread pools. Only the {@link TermCheck}s of the client
 * ports have further connections, on their own event loops.
 */
final class PeerService implements RaftServerRpc {
    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

    private static final int BLOCKING_THREADS = 4;
    private static final int BLOCKING_CALLS_MAX = 1_000;

    /** A peer, and the event loop that talks to it. */
    private record Route(RaftPeerId peer, EventLoop loop) {}

    private final RaftServer server;
    private final RpcType type;
    private final ServerTls tls;
    private final PeerPort port;
    private final long timeoutMillis;
    private final EventLoopGroup loops = EventLoops.of("peer-io", 1);
    private final ThreadPoolExecutor blocking = pool("peer-call");

    /** For votes, elections and snapshots, so that a hung disk leaves the other threads free. */
    private final ThreadPoolExecutor writing = pool("peer-write");

    /**
     * Runs work that waits for a replica's monitor or election; a few threads per group at most. It
     * is separate from the other pools, whose tasks may wait for this work.
     */
    private final ExecutorService waiting =
            Executors.newCachedThreadPool(new DefaultThreadFactory("peer-term-change", true));

    private final Map<RaftPeerId, RaftPeer> peers = new ConcurrentHashMap<>();
    private final Map<Route, PeerConnection> connections = new ConcurrentHashMap<>();
    private final FailoverCandidateSelector failover;
    private final LeaderExitDetector leaders;
    private final LeaderSilenceDetector silent;
    private final Candidacies candidacies = new Candidacies();
    private final Votes votes = new Votes(candidacies);
    private final Witness witness = new Witness();
    private final IncomingSnapshots snapshots;
    private final CheckQuorum leads;
    private final IncomingEntries entries;
    private final DiskWatch disk;
    private final StalledLogs logs;
    private final StalledCommits commits;
    private final DivergedReplicas diverged;
    private final ReplayingLeaders replaying;
    private final ReplicaAssertions assertions;

    /** They share one timer, so that an idle event loop wakes up once for all of them. */
    private final List<Runnable> checks = new ArrayList<>();

    private volatile @Nullable Channel listener;

    PeerService(RaftServer server, RpcType type, ServerTls tls, PeerPort port) {
        this.server = server;
        this.type = type;
        this.tls = tls;
        this.port = port;
        this.timeoutMillis =
                RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties())
                        .toLong(TimeUnit.MILLISECONDS);
        disk =
                new DiskWatch(
                        RaftServerConfigKeys.storageDir(server.getProperties()).get(0).toPath());
        failover = new FailoverCandidateSelector(server, writing, this::connection);
        leaders = new LeaderExitDetector(server, blocking, failover, peers::get);
        silent = new LeaderSilenceDetector(server, writing, this::connection);
        StepDown stepDown = new StepDown(server, waiting);
        leads = new CheckQuorum(server, stepDown);
        logs = new StalledLogs(server, disk, stepDown);
        commits = new StalledCommits(server, logs, stepDown);
        diverged = new DivergedReplicas(server, silent, logs, stepDown);
        replaying = new ReplayingLeaders(server, logs, stepDown, this::connection);
        assertions = new ReplicaAssertions(disk::fail);
        entries = new IncomingEntries(server, waiting, silent, disk, candidacies, witness);
        snapshots = new IncomingSnapshots(entries, candidacies, disk);
    }

    private static ThreadPoolExecutor pool(String name) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        BLOCKING_THREADS,
                        BLOCKING_THREADS,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(BLOCKING_CALLS_MAX),
                        new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() throws IOException {
        try {
            listener =
                    new ServerBootstrap()
                            .group(loops)
                            .channelFactory(() -> new NioServerSocketChannel(port.socket()))
                            .childOption(ChannelOption.TCP_NODELAY, true)
                            .childOption(ChannelOption.SO_KEEPALIVE, true)
                            .childHandler(
                                    new ChannelInitializer<Channel>() {
                                        @Override
                                        protected void initChannel(Channel accepted) {
                                            accepted.pipeline()
                                                    .addLast(
                                                            new WrongProtocolHint(
                                                                    WrongProtocolHint.Port.RAFT));
                                            encrypt(accepted.pipeline());
                                            accepted.pipeline()
                                                    .addLast(new PrefaceCheck())
                                                    .addLast(
                                                            new PeerRequestHandler(
                                                                    server, port, blocking, writing,
                                                                    disk, failover, leaders, silent,
                                                                    votes, snapshots, entries));
                                        }
                                    })
                            .register()
                            .syncUninterruptibly()
                            .channel();
            check("stalled logs", logs::tick);
            check(
                    "silent leaders",
                    () -> {
                        if (!disk.stalled()) {
                            silent.tick();
                        }
                    });
            check("quorums", leads::tick);
            check("stalled commits", commits::tick);
            check("diverged replicas", diverged::tick);
            check("replaying leaders", replaying::tick);
            check("invariants", this::checkInvariants);
            check(
                    "abandoned snapshots",
                    () -> snapshots.deleteAbandoned(System.nanoTime(), writing));
            long period = LeaderSilenceDetector.TICK_MILLIS;
            Periodic.withDelay(
                    loops, "checks", period, period, () -> checks.forEach(Runnable::run));
            disk.start();
        } catch (RuntimeException e) {
            throw new IOException("cannot listen on " + port.address(), e);
        }
    }

    private void check(String name, Runnable check) {
        Runnable unlessClosing =
                () -> {
                    try {
                        check.run();
                    } catch (IllegalStateException e) { // a term or a group has just ended
                        LOG.debug("the check for {} failed; retrying", name, e);
                    }
                };
        String task = "check for " + name;
        checks.add(() -> Periodic.run(loops, task, unlessClosing));
    }

    private void checkInvariants() {
        for (RaftGroupId group : entries.readyGroups()) {
            try {
                assertions.check(server.getDivision(group), logs.followers(group).values());
            } catch (IOException e) {
                LOG.debug("{}: the group is closing", group, e);
            }
        }
    }

    /** Called when a group has started. Thread-safe. */
    void opened(RaftGroupId group) {
        entries.begin(group);
        loops.execute(
                () -> {
                    leads.opened(group);
                    logs.opened(group);
                    commits.opened(group);
                    diverged.opened(group);
                    replaying.opened(group);
                });
    }

    private void encrypt(ChannelPipeline pipeline) {
        if (tls.mutualBetweenNodes()) {
            pipeline.addLast(tls.fromPeer());
        }
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return port.address().toSocketAddress();
    }

    /**
     * Records the addresses in a group's configuration. They may be outdated, so an address from
     * {@link #find} takes precedence.
     */
    @Override
    public void addRaftPeers(Collection<RaftPeer> added) {
        for (RaftPeer peer : added) {
            if (peer.getAddress() != null) {
                peers.putIfAbsent(peer.getId(), peer);
            }
        }
    }

    /** Sets a peer's current address, and reconnects if it has changed. */
    void find(RaftPeer peer) {
        RaftPeer before = peers.put(peer.getId(), peer);
        if (before == null || !peer.getAddress().equals(before.getAddress())) {
            connections.forEach(
                    (route, open) -> {
                        if (route.peer().equals(peer.getId()) && !route.loop().isShuttingDown()) {
                            open.moveTo(PeerAddress.of(peer.getAddress()));
                        }
                    });
        }
    }

    /** The connection to a peer, which need not be open. */
    PeerConnection connection(RaftPeer peer) {
        return connection(peer, loops.next());
    }

    /** A connection to a peer that this event loop uses without a change of threads. */
    PeerConnection connection(RaftPeer peer, EventLoop loop) {
        return connections.computeIfAbsent(
                new Route(peer.getId(), loop), route -> connect(peer, loop));
    }

    /** Whether the group's most recent leader is still connected. Thread-safe. */
    boolean connected(RaftGroupId group) {
        return leaders.connected(group);
    }

    /** See {@link LeaderSilenceDetector#silenceMillis}. */
    long leaderSilenceMillis(RaftGroupId group) {
        return silent.silenceMillis(group);
    }

    DiskWatch disk() {
        return disk;
    }

    Witness witness() {
        return witness;
    }

    /** The peers at whose address another node has answered recently. Thread-safe. */
    List<WrongNode> wrongNodes() {
        return connections.values().stream()
                .filter(connection -> connection.loop().equals(loops.next()))
                .map(PeerConnection::wrongNode)
                .filter(Objects::nonNull)
                .toList();
    }

    CheckQuorum quorums() {
        return leads;
    }

    StalledCommits commits() {
        return commits;
    }

    ReplicaAssertions assertions() {
        return assertions;
    }

    StalledLogs logs() {
        return logs;
    }

    IncomingSnapshots snapshots() {
        return snapshots;
    }

    IncomingEntries entries() {
        return entries;
    }

    /** The event loop of all connections. */
    EventLoop loop() {
        return loops.next();
    }

    long timeoutMillis() {
        return timeoutMillis;
    }

    private PeerConnection connect(RaftPeer peer, EventLoop loop) {
        RaftPeer known = peers.getOrDefault(peer.getId(), peer);
        return new PeerConnection(
                peer.getId().toString(), PeerAddress.of(known.getAddress()), tls, loop);
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        return ask(
                PeerCall.APPEND_ENTRIES,
                request.getServerRequest().getReplyId(),
                request,
                AppendEntriesReplyProto.parser());
    }

    /**
     * Sends a vote request, after making the candidate's vote for itself durable.
     *
     * <p>If the candidate has missed the entry that demoted or removed it, the leader tells it to
     * shut down, and Ratis would close the group here as if it had failed. That reply counts as an
     * ordinary refusal: a learner receives the entry later, and only the catalog decides whether a
     * node was removed.
     */
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        if (disk.stalled()) {
            throw new IOException("this node cannot campaign: an fsync is overdue");
        }
        DurableVotes.force(server, request, disk);
        RaftRpcRequestProto header = request.getServerRequest();
        RaftGroupId group = RaftGroupId.valueOf(header.getRaftGroupId().getId());
        RaftServer.Division candidate = server.getDivision(group);
        if (request.getPreVote() && diverged.abstains(candidate)) {
            throw new IOException(
                    "this node does not campaign: its replica differs from the others");
        }
        assertions.voting(request);
        DivisionInfo info = candidate.getInfo();
        BooleanSupplier campaigning =
                () -> info.isCandidate() && info.isAlive() && !candidacies.isEnding(candidate);
        try {
            RequestVoteReplyProto reply =
                    new VoteRequest(campaigning, request)
                            .send(connectionTo(header.getReplyId()), timeoutMillis);
            return reply.toBuilder().clearShouldShutdown().build();
        } catch (InterruptedIOException roundEnded) {
            RatisInternals.useRegularElectionTimeout(candidate);
            throw roundEnded;
        }
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return ask(
                PeerCall.INSTALL_SNAPSHOT,
                request.getServerRequest().getReplyId(),
                request,
                InstallSnapshotReplyProto.parser());
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return ask(
                PeerCall.START_LEADER_ELECTION,
                request.getServerRequest().getReplyId(),
                request,
                StartLeaderElectionReplyProto.parser());
    }

    private <T> T ask(PeerCall call, ByteString to, MessageLite request, Parser<T> reply)
            throws IOException {
        return connectionTo(to).ask(call, request, reply, timeoutMillis);
    }

    private PeerConnection connectionTo(ByteString to) throws IOException {
        awaitHeard(to);
        RaftPeer peer = peers.get(RaftPeerId.valueOf(to));
        if (peer == null) {
            throw new IOException("no address of node " + to.toStringUtf8() + " is known");
        }
        return connection(peer);
    }

    private void awaitHeard(ByteString peer) throws IOException {
        try {
            port.heard(peer).get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    peer.toStringUtf8()
                            + " has not answered the check for a stale data directory yet",
                    e);
        }
    }

    /** Does nothing, because a connection detects its own failure. */
    @Override
    public void handleException(RaftPeerId id, Exception cause, boolean reconnect) {}

    @Override
    public void close() throws IOException {
        Channel listening = listener;
        if (listening != null && listening.isOpen()) {
            // A loop that is shutting down logs a stack trace for each connection that it accepts.
            boolean unused = listening.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        }
        // A port that has ended its event loops has closed their connections.
        connections.values().stream()
                .filter(connection -> !connection.loop().isShuttingDown())
                .forEach(PeerConnection::close);
        disk.close();
        blocking.shutdown();
        writing.shutdown();
        waiting.shutdown();
        var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        try {
            loops.terminationFuture().get(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the event loop of the Raft port did not terminate", e);
        }
    }
}
