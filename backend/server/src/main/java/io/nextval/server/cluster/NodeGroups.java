package io.nextval.server.cluster;

import io.nextval.server.cluster.bootstrap.ClusterBootstrap;
import io.nextval.server.cluster.bootstrap.ClusterJoin;
import io.nextval.server.cluster.bootstrap.ControlRequestHandler;
import io.nextval.server.cluster.bootstrap.MemberNotice;
import io.nextval.server.cluster.bootstrap.NodeIntroduction;
import io.nextval.server.cluster.bootstrap.NodeRegistration;
import io.nextval.server.cluster.bootstrap.SequencerGroups;
import io.nextval.server.cluster.bootstrap.SoleVoterGuard;
import io.nextval.server.cluster.bootstrap.StaleDataDirectoryGuard;
import io.nextval.server.cluster.consistency.ConsistencyCheck;
import io.nextval.server.cluster.control.ControlPlane;
import io.nextval.server.cluster.control.HeartbeatExchange;
import io.nextval.server.cluster.control.RaftGroups;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.membership.NodeTracker;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.cluster.transaction.ExportPoll;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.internals.RatisCheck;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.NoticeSender;
import io.nextval.server.consensus.transport.PeerList;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Opens and closes this node's groups and their background work. The start has two steps, because
 * the client port is bound between them: the constructor locks the data directory and checks the
 * node's identity, and {@link #join} starts the groups.
 */
public final class NodeGroups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeGroups.class);

    private final NodeConfig config;
    private final DataDirectory directory;
    private final PeerPort port;
    private volatile @Nullable NodeIdentity identity;
    private final ServerTls tls;
    private final Consumer<StartupException> fatal;
    private volatile @Nullable StaleDataDirectoryGuard staleGuard;
    private final SoleVoterGuard soleVoter;
    private @Nullable NoticeSender notices;
    private @Nullable RaftNode raft;
    private volatile @Nullable NodeTracker tracker;
    private final PeerStatusExchange others;
    private @Nullable MaintenanceLoop maintenance;
    private @Nullable TwoPhaseCommitCoordinator coordinator;
    private volatile @Nullable ControlPlane control;
    private @Nullable ConsistencyCheck consistency;

    /** Locks the data directory, and takes the TLS settings from the configuration. */
    public NodeGroups(NodeConfig config, Consumer<StartupException> fatal) {
        this(config, ServerTls.of(config), fatal);
    }

    /**
     * Locks the data directory and checks that it belongs to this node and cluster.
     *
     * @param tls the TLS settings for connections between nodes
     * @param fatal receives the reason why the running node must stop; may be called on any thread
     * @throws StartupException with a message for the operator
     */
    public NodeGroups(NodeConfig config, ServerTls tls, Consumer<StartupException> fatal) {
        RatisCheck.verify();
        this.config = config;
        this.tls = tls;
        this.fatal = fatal;
        this.others = new PeerStatusExchange(this::otherNodes, tls);
        this.directory = DataDirectory.open(config.data());
        try {
            this.port = bind(config.raft());
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
        this.soleVoter = new SoleVoterGuard(SoleVoterGuard::catalogKnows);
        port.onNotice(this::noticed);
        try {
            this.identity = known();
        } catch (RuntimeException e) {
            port.close();
            directory.close();
            throw e;
        }
    }

    private @Nullable NodeIdentity known() {
        if (directory.lostIdentity()) {
            throw LostDirectoryMessages.of(
                    config, config.peers(), "has a Raft log, but has lost node.properties");
        }
        NodeIdentity known = directory.identity();
        if (known != null) {
            ClusterBootstrap.check(known, config, directory);
        }
        return known;
    }

    private static PeerPort bind(HostPort raft) {
        try {
            return PeerPort.bind(raft);
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_ADDRESS,
                    "the Raft address "
                            + raft
                            + " cannot be bound ("
                            + e.getMessage()
                            + "); stop the process that uses it, or choose another address with"
                            + " --raft",
                    e);
        }
    }

    /** The cluster that this node belongs to; null while it looks for one. */
    public @Nullable UUID clusterId() {
        NodeIdentity known = identity;
        return known == null ? null : known.clusterId();
    }

    /** The address that other nodes connect to, with the real port. */
    public HostPort raftAddress() {
        return port.address();
    }

    /**
     * Opens the log and joins the groups; at the bootstrap of a cluster, this waits until all its
     * initial nodes have answered.
     *
     * @param client where this node's clients connect
     * @param http the address of its HTTP port
     * @param stopped cancels a wait
     * @throws StartupException with a message for the operator
     */
    public ClusterView join(HostPort client, HostPort http, BooleanSupplier stopped) {
        NodeIdentity known = identity;
        UUID incarnation = known == null ? directory.incarnation() : known.incarnation();
        HostPort advertised = config.clientAddress(client.port());
        NodeRecord record =
                new NodeRecord(
                        config.id(),
                        incarnation,
                        port.address().toString(),
                        advertised.host(),
                        advertised.port(),
                        http.toString());
        if (known == null && !config.join().isEmpty()) {
            try (ClusterJoin cluster = new ClusterJoin(config.join(), tls, stopped)) {
                known = saveIdentity(cluster.find(record));
            }
        }
        if (known != null && known.formed()) {
            staleGuard =
                    new StaleDataDirectoryGuard(
                            known, config, directory, port, tls, soleVoter, fatal);
        }
        RaftNode opened = open(known);
        raft = opened;
        soleVoter.opened();
        Heartbeat starting =
                Heartbeat.starting(
                        ClusterVersion.CURRENT, HeapPlan.ofNode(config.embedded()).heapBytes());
        HeartbeatExchange.answer(others, this::heartbeatAddress, () -> heartbeat(starting));
        port.answerAtOnce(Set.of(PeerStatusExchange.HEARTBEAT));
        port.answerWith(
                new ControlRequestHandler(
                        () -> nodeIntroduction(incarnation),
                        opened.replicas(),
                        this::answerStaleCheck,
                        others::answer,
                        tls,
                        config.security().auth()));
        // Announce last: peers would take a failed request for one that this node does not support.
        port.announce(peerList(known));
        boolean founds = known == null && config.peers().size() <= 1;
        if (known == null) {
            known = saveIdentity(ClusterBootstrap.find(opened, port, config, directory, stopped));
            opened.belongTo(known.clusterId(), known.groups());
        }
        if (!known.formed()) {
            ClusterBootstrap.create(opened, known, directory);
            if (known.joined()) {
                admit(known, record, stopped);
            }
            known = saveIdentity(known.withFormed());
            LOG.info(
                    "{} cluster {} as node {}",
                    known.joined() ? "joined" : "formed",
                    known.clusterId(),
                    known.id());
        }
        directory.restrictLogs();
        if (staleGuard == null) {
            staleGuard =
                    new StaleDataDirectoryGuard(
                            known, config, directory, port, tls, soleVoter, fatal);
        }
        try {
            staleGuard.check(opened, opened.replicas().get(0), stopped);
        } catch (StartupException e) {
            if (founds) {
                forget(); // so that the node can join with this directory
            }
            throw e;
        }
        return startServices(opened, known, record, starting);
    }

    /** Deletes the groups and the identity of a node that has never served. */
    private void forget() {
        Objects.requireNonNull(raft).close();
        raft = null;
        directory.forget();
    }

    private void noticed(String text) {
        MemberNotice notice = MemberNotice.parse(text);
        soleVoter.received(notice);
        StaleDataDirectoryGuard guard = staleGuard;
        if (guard != null) {
            guard.noticed(notice);
        }
    }

    private ClusterView startServices(
            RaftNode opened, NodeIdentity known, NodeRecord record, Heartbeat starting) {
        NodeTracker nodes = new NodeTracker(opened, tls, known, directory, fatal);
        tracker = nodes;
        notices =
                new NoticeSender(
                        this::otherNodes,
                        peer ->
                                MemberNotice.of(
                                                known,
                                                peer,
                                                port.address(),
                                                opened.replicas().get(0).state())
                                        .toText(),
                        tls);
        TwoPhaseCommitCoordinator running =
                new TwoPhaseCommitCoordinator(
                        opened.replicas(), new ExportPoll(known.id(), opened.replicas(), others));
        coordinator = running;
        RaftGroups groups = new RaftGroups(opened, known, directory, nodes, running);
        ControlPlane plane = new ControlPlane(opened, groups, known, starting, others);
        control = plane;
        BootstrapStatus bootstrap =
                new BootstrapStatus(opened.replicas().get(0), plane.controller());
        maintenance =
                new MaintenanceLoop(
                        opened,
                        nodes,
                        new NodeRegistration(opened, record, config.zone(), fatal),
                        bootstrap,
                        !config.embedded(),
                        groups::markWarm);
        consistency = new ConsistencyCheck(opened, known.peerId(), others);
        return new ClusterView(
                opened,
                config,
                known.clusterId(),
                config.id(),
                running,
                others,
                consistency,
                plane.controller(),
                plane.clock(),
                bootstrap);
    }

    private String heartbeatAddress() {
        UUID cluster = clusterId();
        return cluster == null ? "" : HeartbeatExchange.address(cluster, config.id());
    }

    private Heartbeat heartbeat(Heartbeat starting) {
        ControlPlane running = control;
        return running == null ? starting : running.controller().heartbeat();
    }

    /** Requests admission. If the cluster refuses, this deletes the groups and the identity. */
    private void admit(NodeIdentity known, NodeRecord record, BooleanSupplier stopped) {
        Set<HostPort> others = new LinkedHashSet<>(config.join());
        others.addAll(known.peers().values());
        others.remove(port.address());
        String refusal;
        try (ClusterJoin cluster = new ClusterJoin(others, tls, stopped)) {
            refusal = cluster.admit(record, config.zone());
        }
        if (refusal == null) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE, "stopped before the cluster admitted this node");
        } else if (!refusal.isEmpty()) {
            forget();
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "the cluster refused to admit this node: " + refusal);
        }
    }

    /** Persists the node's identity, so that it survives a crash. */
    private NodeIdentity saveIdentity(@Nullable NodeIdentity established) {
        if (established == null) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "stopped before this node belonged to a cluster");
        }
        directory.save(established);
        identity = established;
        return established;
    }

    private RaftNode open(@Nullable NodeIdentity known) {
        Map<String, HostPort> nodes = new TreeMap<>(known == null ? config.peers() : known.peers());
        nodes.put(known == null ? config.id() : known.peerId(), port.address());
        tls.nodesAt(nodes.values().stream().map(HostPort::host).toList());
        return new RaftNode(
                known == null ? config.id() : known.peerId(),
                known == null ? null : known.clusterId(),
                known == null ? 0 : known.groups(),
                known == null ? Map.of() : known.firstVoters(),
                directory.raft(),
                port,
                nodes,
                tls,
                fatal);
    }

    /** The peer list that this node announces to peers that bootstrap a cluster. */
    private PeerList peerList(@Nullable NodeIdentity known) {
        Map<String, HostPort> peers =
                config.single() ? Map.of(config.id(), port.address()) : config.peers();
        return known == null
                ? new PeerList(peers.size() == 1, NodeIdentity.peersText(peers))
                : new PeerList(true, NodeIdentity.peersText(known.peers()));
    }

    private NodeIntroduction nodeIntroduction(UUID incarnation) {
        NodeIdentity known = identity;
        if (known == null) {
            return new NodeIntroduction(
                    config.id(), incarnation, null, SequencerGroups.wanted(), config.peers());
        }
        NodeTracker running = tracker;
        Map<String, HostPort> nodes =
                new TreeMap<>(running == null ? known.peers() : running.nodes());
        nodes.put(known.peerId(), port.address()); // the catalog may not know yet that it moved
        return new NodeIntroduction(
                known.id(), incarnation, known.clusterId(), known.groups(), nodes);
    }

    /** The Raft addresses of the other nodes, by peer id. */
    private Map<String, HostPort> otherNodes() {
        NodeIdentity known = identity;
        NodeTracker running = tracker;
        if (known == null || running == null) {
            return Map.of();
        }
        Map<String, HostPort> nodes = new TreeMap<>(running.nodes());
        nodes.remove(known.peerId());
        return nodes;
    }

    private String answerStaleCheck(String question) {
        StaleDataDirectoryGuard guard = staleGuard;
        return guard == null ? ControlRequestHandler.LATER : guard.answer(question);
    }

    /** See {@link RaftNode#returnBlocks}. */
    public void returnBlocks() {
        if (raft != null) {
            raft.returnBlocks();
        }
    }

    /** Transfers this node's leaderships before it stops; see {@link ControlPlane#handOver}. */
    public void transferLeaderships() {
        ControlPlane running = control;
        if (running != null && maintenance != null) {
            maintenance.close();
            running.handOver();
        }
    }

    @Override
    public void close() {
        if (notices != null) {
            notices.close();
        }
        if (consistency != null) {
            consistency.close();
        }
        ControlPlane running = control;
        if (running != null) {
            running.close();
        }
        others.close();
        if (coordinator != null) {
            coordinator.close();
        }

        if (maintenance != null) {
            maintenance.close();
        }
        if (staleGuard != null) {
            staleGuard.close();
        }
        if (raft != null) {
            raft.close();
        }
        port.close();
        directory.close();
    }
}
