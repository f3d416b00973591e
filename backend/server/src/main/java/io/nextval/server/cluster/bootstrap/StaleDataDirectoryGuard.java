package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.directory.PeerLogs;
import io.nextval.server.cluster.directory.StartCount;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;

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
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices that a data directory is older than what its node has promised, as a copy or a backup of
 * it is. Such a node could help to elect a leader that lacks numbers which were handed out.
 *
 * <p>A node asks every peer what it knows of it, before it takes part in any group with that peer
 * ({@link PeerInquiry}). So an old directory does harm only if all who take part know nothing of
 * what it lacks. They know two things:
 *
 * <ul>
 *   <li>entries that are committed and that the node had on its disk ({@link PeerLogs}),
 *   <li>how often the node was started ({@link StartCount}).
 * </ul>
 *
 * <p>Neither can be gone from a directory that is the node's own, whatever was killed when. So an
 * ordinary start is never refused, not even if an answer comes late. A directory that was refused
 * once is refused for good, since those who know may be down later.
 */
public final class StaleDataDirectoryGuard implements PeerInquiry.Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaleDataDirectoryGuard.class);

    /** Begins the question to a peer, which goes on with who asks. */
    static final String QUESTION = "what had ";

    /** The word of the question that says where who asks is; older nodes do not say it. */
    private static final int ADDRESS = 4;

    private static final String STARTS = "starts";
    private static final String REMOVED = "removed";
    private static final String AT = "at";
    private static final long LOOK_MILLIS = 200;
    private static final int LOOKS_A_SAVE = 10;

    private final NodeIdentity identity;
    private final NodeConfig config;
    private final DataDirectory directory;
    private final Consumer<StartupException> fatal;
    private final PeerLogs logs;
    private final StartCount starts;
    private final PeerInquiry peerInquiry;
    private final PeerPort port;

    /** Where the peers say that they are, or others remember them, which may have moved since. */
    private final Map<String, HostPort> remembered = new ConcurrentHashMap<>();

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    DaemonThreads.named("stale-directory-check"));
    private volatile @Nullable RaftNode raft;
    private boolean running;
    private @Nullable StartupException refusal;
    private int looks;

    /**
     * Holds the peers back until they were asked. For a node that comes back, before its groups are
     * opened.
     *
     * @param fatal told later than at the start that the directory is too old
     * @throws StartupException if the directory was refused before
     */
    public StaleDataDirectoryGuard(
            NodeIdentity identity,
            NodeConfig config,
            DataDirectory directory,
            PeerPort port,
            ServerTls tls,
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
        this.logs = new PeerLogs(directory.path().resolve("peers"), identity.clusterId());
        this.starts = new StartCount(directory, identity);
        Collection<String> others = new TreeSet<>(identity.peers().keySet());
        others.remove(identity.peerId());
        ForeignPeers foreign = new ForeignPeers(identity, directory.path(), this::stop);
        this.peerInquiry = new PeerInquiry(others, this, foreign, port, tls);
    }

    /**
     * Asks the peers, which takes no time that counts if they run, and lets them in. From here on
     * this node remembers what they have.
     *
     * @throws StartupException if one of them knows of more than the directory has
     */
    public void check(RaftNode opened) {
        raft = opened;
        peerInquiry.ask();
        synchronized (this) {
            if (refusal != null) {
                throw refusal;
            }
            running = true;
        }
        peerInquiry.admit();
        var unused =
                thread.scheduleWithFixedDelay(
                        () -> look(opened), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** What a node is told that asks. Any thread. */
    public String answer(String question) {
        String[] words = question.substring(QUESTION.length()).split(" ", -1);
        RaftNode opened = raft;
        if (words.length > ADDRESS
                && words[3].equals(identity.clusterId().toString())
                && identity.peers().containsKey(words[0])) {
            remembered.put(words[0], HostPort.parse(words[ADDRESS]));
        }
        if (opened == null || !words[2].equals(identity.peerId())) {
            return ControlRequestHandler
                    .LATER; // the question was for the node that was at this address
        } else if (opened.replicas().get(0).state().removed(UUID.fromString(words[1]))) {
            return REMOVED; // a recovered cluster tells the members of the one that was lost, too
        } else if (!words[3].equals(identity.clusterId().toString())) {
            return ControlRequestHandler.LATER; // another cluster was here
        }
        try {
            logs.learn(opened.replicas());
            long started = StartCount.known(opened, words[1]);
            return STARTS + " " + started + "\n" + logs.textOf(words[0]) + places(opened);
        } catch (IllegalStateException e) {
            LOG.debug("the groups are being closed", e);
            return ControlRequestHandler.LATER;
        }
    }

    /** Where the nodes are, for one that was down while others moved. */
    private static String places(RaftNode opened) {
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

    /** Where it was last, where this start's settings say that it is, and where others say. */
    @Override
    public List<HostPort> addresses(String peer) {
        RaftNode opened = raft;
        return Stream.of(
                        opened == null ? null : opened.address(peer),
                        config.peers().get(PeerIds.node(peer)),
                        remembered.get(peer))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** False if the answer shows that the directory must not be used. */
    @Override
    public boolean takes(String peer, HostPort at, String answer) {
        RaftNode opened = Objects.requireNonNull(raft);
        if (answer.equals(REMOVED)) {
            stop(RemovalCheck.removal(identity.id()));
            return false;
        }
        for (String line : answer.lines().toList()) {
            String objection = objection(opened, line.split(" ", -1));
            if (!objection.isEmpty()) {
                refuse(objection + ", according to " + PeerIds.node(peer));
                return false;
            }
        }
        opened.find(Map.of(peer, at));
        if (!at.equals(identity.peers().get(peer))) { // it has moved: known again after any kill
            directory.update(known -> known.withPeer(peer, at));
        }
        return true;
    }

    private String objection(RaftNode raft, String[] known) {
        if (known[0].equals(AT)) {
            remember(raft, known[1], HostPort.parse(known[2]));
            return "";
        }
        if (known[0].equals(STARTS)) {
            return starts.objection(Long.parseLong(known[1]));
        }
        GroupReplica replica = raft.replica(Integer.parseInt(known[0]));
        LogEnd has = replica == null ? LogEnd.NONE : raft.logEnd(replica);
        LogEnd had = new LogEnd(Long.parseLong(known[1]), Long.parseLong(known[2]));
        return has.reaches(had)
                ? ""
                : "one of its Raft logs ends at entry "
                        + has.index()
                        + ", but had reached entry "
                        + had.index();
    }

    /**
     * A peer that this node asks says itself where it is, by answering there: whoever tells of it
     * may have been down when it moved. Others have joined since this node was up.
     */
    private void remember(RaftNode raft, String peer, HostPort at) {
        if (identity.peers().containsKey(peer)) {
            remembered.put(peer, at);
        } else if (raft.address(peer) == null) {
            raft.find(Map.of(peer, at));
        }
    }

    private void look(RaftNode raft) {
        try {
            logs.learn(raft.replicas());
            if (++looks % LOOKS_A_SAVE == 0) {
                logs.save();
            }
            String objection = starts.check(raft);
            if (!objection.isEmpty()) {
                refuse(objection);
            }
        } catch (RuntimeException e) {
            LOG.debug("the check for a stale data directory failed; retrying", e);
        }
    }

    /** The node must not go on with this directory. */
    private void refuse(String why) {
        StartupException reason =
                LostDirectoryMessages.of(
                        config,
                        identity.peers(),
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
