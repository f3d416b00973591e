package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.directory.PeerLogs;
import io.nextval.server.cluster.directory.StartCount;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.WakingTask;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects a stale data directory, such as a copy or a restored backup, which lacks votes or entries
 * that its node has acknowledged. Such a node could help elect a leader that lacks issued numbers.
 * Checks at startup, and then periodically on its own thread.
 *
 * <p>The node asks each peer what the peer knows about it before it exchanges Raft traffic with
 * that peer ({@link PeerInquiry}). A stale directory can therefore do harm only if no participating
 * peer knows of anything that it lacks. Peers know two things:
 *
 * <ul>
 *   <li>the committed entries that the node had fsynced ({@link PeerLogs}),
 *   <li>how often the node was started ({@link StartCount}).
 * </ul>
 *
 * <p>A node that is its own quorum may know none of its peers: see {@link SoleVoterGuard}.
 *
 * <p>No crash can remove either from the node's real directory, so a normal start is never refused,
 * even if an answer arrives late. A refusal is permanent, because the peers that have the evidence
 * may be down at the next start.
 */
public final class StaleDataDirectoryGuard implements PeerInquiry.Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaleDataDirectoryGuard.class);

    /** Prefix of the request; the sender's identity follows. */
    static final String QUESTION = "what had ";

    /** Index of the request's word that holds the sender's address. */
    private static final int ADDRESS = 4;

    private static final String STARTS = "starts";
    private static final String REMOVED = "removed";
    private static final String AT = "at";
    private static final long TICK_MILLIS = 200;
    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final NodeIdentity identity;
    private final NodeConfig config;
    private final DataDirectory directory;
    private final Consumer<StartupException> fatal;
    private final PeerLogs logs;
    private final StartCount starts;
    private final PeerInquiry peerInquiry;
    private final PeerPort port;
    private final SoleVoterGuard soleVoter;

    /** Addresses that peers reported for themselves or for each other; possibly outdated. */
    private final Map<String, HostPort> reportedAddresses = new ConcurrentHashMap<>();

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    DaemonThreads.named("stale-directory-check"));
    private final WakingTask ticks =
            new WakingTask(thread, "stale directory check", TICK_MILLIS, this::tick);
    private volatile @Nullable RaftNode raft;
    private volatile @Nullable GroupReplica catalog;
    private boolean running;
    private @Nullable StartupException refusal;
    private long savedNanos = System.nanoTime();

    /**
     * Blocks traffic with the peers until they have answered. A restarting node must call this
     * before it opens its groups.
     *
     * @param fatal receives a refusal that occurs after {@link #check} has returned
     * @throws StartupException if the directory was refused before
     */
    public StaleDataDirectoryGuard(
            NodeIdentity identity,
            NodeConfig config,
            DataDirectory directory,
            PeerPort port,
            ServerTls tls,
            SoleVoterGuard soleVoter,
            Consumer<StartupException> fatal) {
        String refused = directory.refusal(identity);
        if (!refused.isEmpty()) {
            throw new StartupException(StartupException.EXIT_DATA, refused);
        }
        this.identity = identity;
        this.config = config;
        this.directory = directory;
        this.fatal = fatal;
        this.port = port;
        this.soleVoter = soleVoter;
        this.logs = new PeerLogs(directory.path().resolve("peers"), identity.clusterId());
        this.starts = new StartCount(directory, identity);
        Collection<String> others = new TreeSet<>(identity.peers().keySet());
        others.remove(identity.peerId());
        ForeignPeers foreign = new ForeignPeers(identity, directory.path(), this::stop);
        OldPeers old = new OldPeers(identity.peers().size(), this::stop);
        this.peerInquiry = new PeerInquiry(others, this, foreign, old, port, tls);
    }

    /**
     * Asks the peers, admits them, and starts tracking their logs. Fast if the peers are running.
     *
     * @param catalog the group that lists the cluster's nodes
     * @param stopped cancels the wait of a sole voter
     * @throws StartupException if a peer knows of more than the directory contains
     */
    public void check(RaftNode opened, GroupReplica catalog, BooleanSupplier stopped) {
        raft = opened;
        this.catalog = catalog;
        peerInquiry.ask();
        // No peer can know an address that the operating system has just chosen.
        if (config.raft().port() != 0) {
            obey(soleVoter.listen(identity, catalog, () -> stopped.getAsBoolean() || isRefused()));
        }
        synchronized (this) {
            if (refusal != null) {
                throw refusal;
            }
            running = true;
        }
        peerInquiry.admit();
        ticks.start();
    }

    private synchronized boolean isRefused() {
        return refusal != null;
    }

    /** Notes the address of a node that has joined while this one was down. Never blocks. */
    public void noticed(MemberNotice notice) {
        if (notice.cluster().equals(identity.clusterId())
                && !identity.peers().containsKey(notice.sender())) {
            peerInquiry.include(notice.sender());
            if (peerInquiry.includes(notice.sender())) {
                reportedAddresses.put(notice.sender(), notice.address());
            }
        }
    }

    private void obey(@Nullable MemberNotice objection) {
        if (objection == null) {
            return;
        }
        String sender = PeerIds.node(objection.sender());
        Map<String, HostPort> member = Map.of(sender, objection.address());
        if (objection.cluster().equals(identity.clusterId())) {
            refuse(
                    "it does not know all the nodes that have joined, according to " + sender,
                    member);
        } else {
            stop(LostDirectoryMessages.foundedBeside(config, member, objection.cluster()));
        }
    }

    /** Answers a peer's request with what this node knows about that peer. Thread-safe. */
    public String answer(String question) {
        String[] words = question.substring(QUESTION.length()).split(" ", -1);
        RaftNode opened = raft;
        if (words.length > ADDRESS
                && words[3].equals(identity.clusterId().toString())
                && identity.peers().containsKey(words[0])) {
            reportedAddresses.put(words[0], HostPort.parse(words[ADDRESS]));
        }
        if (opened == null || !words[2].equals(identity.peerId())) {
            // Not open yet, or the request is for a node that had this address before.
            return ControlRequestHandler.LATER;
        } else if (opened.replicas().get(0).state().removed(UUID.fromString(words[1]))) {
            return REMOVED; // a recovered cluster also says this to nodes of the lost one
        } else if (!words[3].equals(identity.clusterId().toString())) {
            return ControlRequestHandler.LATER; // the sender belongs to another cluster
        }
        try {
            logs.learn(opened.replicas());
            long started = StartCount.known(opened, words[1]);
            return STARTS + " " + started + "\n" + logs.textOf(words[0]) + addressLines(opened);
        } catch (IllegalStateException e) {
            LOG.debug("the groups are being closed", e);
            return ControlRequestHandler.LATER;
        }
    }

    /** Lists the nodes' addresses, for a peer that was down while they changed. */
    private static String addressLines(RaftNode opened) {
        return opened.replicas().get(0).state().knownNodes().stream()
                .map(n -> AT + " " + PeerIds.of(n) + " " + n.record().raftAddress() + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public String question(String peer) {
        return String.join(
                " ",
                QUESTION.strip(),
                identity.peerId(),
                identity.incarnation().toString(),
                peer,
                identity.clusterId().toString(),
                port.address().toString());
    }

    /** The peer's last known address, its configured address, and its reported address. */
    @Override
    public List<HostPort> addresses(String peer) {
        RaftNode opened = raft;
        return Stream.of(
                        opened == null ? null : opened.address(peer),
                        config.peers().get(PeerIds.node(peer)),
                        reportedAddresses.get(peer))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** False if the answer shows that the directory must not be used. */
    @Override
    public boolean accepts(String peer, HostPort at, String answer) {
        RaftNode opened = Objects.requireNonNull(raft);
        if (answer.equals(REMOVED)) {
            stop(RemovalCheck.removal(identity.id()));
            return false;
        }
        for (String line : answer.lines().toList()) {
            String objection = objection(opened, line.split(" ", -1));
            if (!objection.isEmpty()) {
                refuse(objection + ", according to " + PeerIds.node(peer), Map.of(peer, at));
                return false;
            }
        }
        opened.find(Map.of(peer, at));
        HostPort before = identity.peers().get(peer);
        if (before != null && !at.equals(before)) { // persist the new address
            directory.update(known -> known.withPeer(peer, at));
        }
        return true;
    }

    private String objection(RaftNode raft, String[] known) {
        if (known[0].equals(AT)) {
            noteAddress(raft, known[1], HostPort.parse(known[2]));
            return "";
        }
        if (known[0].equals(STARTS)) {
            return starts.objection(Long.parseLong(known[1]));
        }
        GroupReplica replica = raft.replica(Integer.parseInt(known[0]));
        LogEnd has = replica == null ? LogEnd.NONE : LogEnd.own(replica);
        LogEnd had = new LogEnd(Long.parseLong(known[1]), Long.parseLong(known[2]));
        return has.reaches(had)
                ? ""
                : "one of its Raft logs ends at entry "
                        + has.index()
                        + ", but had reached entry "
                        + had.index();
    }

    /**
     * Notes an address that a third node reported. For a known peer it is only a candidate until
     * the peer answers there, because the reporter may have missed an address change. An unknown
     * peer has joined while this node was down.
     */
    private void noteAddress(RaftNode raft, String peer, HostPort at) {
        if (identity.peers().containsKey(peer)) {
            reportedAddresses.put(peer, at);
        } else if (raft.address(peer) == null) {
            raft.find(Map.of(peer, at));
        }
    }

    private void tick() {
        RaftNode raft = Objects.requireNonNull(this.raft);
        GroupReplica catalog = Objects.requireNonNull(this.catalog);
        try {
            raft.replicas().forEach(replica -> replica.wakes(ticks));
            if (!starts.isReported() || SoleVoterGuard.isSoleVoter(identity, catalog)) {
                ticks.wake(); // neither a reachable leader nor a notice comes with an entry
            }
            obey(soleVoter.objection(identity, catalog));
            raft.peerIds().stream()
                    .filter(peer -> !peer.equals(identity.peerId()))
                    .forEach(peerInquiry::include);
            logs.learn(raft.replicas());
            if (System.nanoTime() - savedNanos >= SAVE_NANOS) {
                savedNanos = System.nanoTime();
                logs.save();
            }
            String objection = starts.check(raft);
            if (objection.isEmpty()) {
                return;
            }
            // The catalog also refuses to count the start of a node that has just been removed.
            if (RemovalCheck.removed(raft, identity)) {
                stop(RemovalCheck.removal(identity.id()));
            } else {
                refuse(objection, identity.peers());
            }
        } catch (IllegalStateException e) { // a group is closing
            LOG.debug("the check for a stale data directory failed; retrying", e);
        }
    }

    /** Marks the directory as refused and stops the node. */
    private void refuse(String why, Map<String, HostPort> nodes) {
        StartupException reason =
                LostDirectoryMessages.of(
                        config,
                        nodes,
                        "holds stale data of node "
                                + identity.id()
                                + ", probably from a copy or a backup ("
                                + why
                                + ")");
        directory.refuse(identity, String.valueOf(reason.getMessage()));
        stop(reason);
    }

    private void stop(StartupException reason) {
        synchronized (this) {
            if (refusal != null) {
                return;
            }
            refusal = reason;
            if (!running) {
                return;
            }
        }
        fatal.accept(reason);
    }

    @Override
    public void close() {
        peerInquiry.close();
        thread.shutdownNow();
    }
}
