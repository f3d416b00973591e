package io.nextval.server.consensus.raft;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.internals.MonotonicTimeouts;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.consensus.transport.WrongNode;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The Ratis server of this node and its {@link GroupReplica}s, by group number. Thread-safe. Its
 * administrative calls block, so an event loop must not make them.
 */
public final class RaftNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 3_000;

    private final List<GroupReplica> replicas = new CopyOnWriteArrayList<>();
    private final Map<RaftGroupId, GroupReplica> byId = new ConcurrentHashMap<>();
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();

    private final AddressBook addresses;
    private final PeerVersions versions;
    private final ExecutorService saver;
    private final RaftServer server;
    private final ServerTls tls;
    private final Consumer<StartupException> fatal;
    private final ConfigurationChanges changes;
    private final LeadershipTransfers transfers = new LeadershipTransfers();

    /**
     * Opens the storage in {@code directory}, recovering every group found there, and starts to
     * talk to the peers.
     *
     * @param id this node's, see {@link PeerIds}
     * @param clusterId part of each group's identity, so that clusters never mix; null for a node
     *     that belongs to none yet, see {@link #belongTo}
     * @param groups how many groups there are, the catalog included
     * @param port where the peers connect; closed by the caller
     * @param peers where the nodes are found, this one included, by the names of {@link PeerIds}
     * @param tls between the nodes
     * @param fatal told why this node must stop
     * @throws StartupException if the storage cannot be opened
     */
    public RaftNode(
            String id,
            @Nullable UUID clusterId,
            int groups,
            Path directory,
            PeerPort port,
            Map<String, HostPort> peers,
            ServerTls tls,
            Consumer<StartupException> fatal) {
        this(id, clusterId, groups, Map.of(), directory, port, peers, tls, fatal);
    }

    /**
     * The same for a node that has added groups.
     *
     * @param firstVoters what {@link #createAdded} was given, by group; the group behind {@code
     *     groups} may be incomplete
     */
    public RaftNode(
            String id,
            @Nullable UUID clusterId,
            int groups,
            Map<Integer, List<String>> firstVoters,
            Path directory,
            PeerPort port,
            Map<String, HostPort> peers,
            ServerTls tls,
            Consumer<StartupException> fatal) {
        this.tls = tls;
        this.fatal = fatal;
        MonotonicTimeouts.install();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        this.addresses = new AddressBook(peers);
        this.changes = new ConfigurationChanges(addresses::peers);
        this.versions =
                new PeerVersions(
                        peers.keySet().stream()
                                .filter(peer -> !peer.equals(id))
                                .map(PeerIds::node)
                                .toList());
        this.saver = Executors.newSingleThreadExecutor(DaemonThreads.named("snapshot-writer"));
        if (clusterId != null) {
            belongTo(clusterId, firstVoters.containsKey(groups) ? groups + 1 : groups);
        }
        this.server = open(id, directory, port, firstVoters);
    }

    /** Says which cluster this node is of, if that was not known before. */
    public void belongTo(UUID clusterId, int groups) {
        for (int g = replicas.size(); g < groups; g++) {
            replicas.add(newReplica(clusterId, g));
        }
    }

    private GroupReplica newReplica(UUID clusterId, int group) {
        return byId.computeIfAbsent(
                groupId(clusterId, group),
                id -> new GroupReplica(group, id, addresses::all, versions, tls));
    }

    /** Where nodes are found from here on; others stay where they were. */
    public synchronized void find(Map<String, HostPort> moved) {
        moved.forEach(
                (id, address) -> {
                    if (addresses.put(id, address)) {
                        PeerRpcType.find(server, peer(id, address));
                    }
                });
        if (addresses.size() > 1) {
            RaftSettings.firstElection(server.getProperties(), false);
        }
    }

    /** Where a node is found at the moment, by its name of {@link PeerIds}; null if unknown. */
    public @Nullable HostPort address(String id) {
        return addresses.get(id);
    }

    private RaftServer open(
            String id, Path directory, PeerPort port, Map<Integer, List<String>> firstVoters) {
        UnsyncedTail.rewriteAll(directory, replicas);
        RaftServer opened = null;
        try {
            RaftDirectory.prepare(directory, id, replicas, firstVoters, addresses);
            opened =
                    RaftServer.newBuilder()
                            .setServerId(RaftPeerId.valueOf(id))
                            .setProperties(RaftSettings.server(directory, addresses.size() <= 1))
                            .setParameters(PeerRpcType.parameters(tls, port))
                            .setOption(RaftStorage.StartupOption.RECOVER)
                            .setStateMachineRegistry(this::stateMachine)
                            .build();
            for (RaftPeer peer : addresses.all()) { // before the logs tell where they were once
                PeerRpcType.find(opened, peer);
            }
            PeerRpcType.disk(opened).onFailure(fatal);
            opened.start();
            for (RaftGroupId known : opened.getGroupIds()) {
                replica(known).bind(opened.getDivision(known));
                PeerRpcType.takeEntries(opened, known);
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            close(opened);
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "the Raft log in "
                            + directory
                            + " cannot be opened: "
                            + rootMessage(e)
                            + "; if the disk lost data, replace this node, and do not restore the"
                            + " directory from a backup. The other nodes keep serving while they"
                            + " have a quorum",
                    e);
        }
    }

    /**
     * Identity of a group: the same on all nodes of a cluster, different in every other cluster.
     */
    static RaftGroupId groupId(UUID clusterId, int group) {
        String name = "nextval/" + clusterId + "/" + group;
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    static RaftPeer peer(String id, HostPort address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address.toString()).build();
    }

    /** The member of a group; null if the number names none. */
    public @Nullable GroupReplica replica(int group) {
        return group >= 0 && group < replicas.size() ? replicas.get(group) : null;
    }

    /** All groups of this node, the catalog first. The list grows when groups are added. */
    public List<GroupReplica> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    /** The versions of the other nodes, which the control plane updates. */
    public PeerVersions versions() {
        return versions;
    }

    /** True if the group exists in this node's storage. */
    public boolean exists(GroupReplica replica) {
        return replica.division() != null;
    }

    /** Creates a group in this node's storage, with all nodes as members. */
    public void create(GroupReplica replica) throws IOException {
        add(replica, RaftGroup.valueOf(replica.groupId(), addresses.all()));
    }

    /**
     * Creates a group in this node's storage, in which it is to learn until the group's leader says
     * more. It never votes before that.
     */
    public void createToLearn(GroupReplica replica) throws IOException {
        RaftPeer self =
                RaftPeer.newBuilder(server.getPeer()).setStartupRole(RaftPeerRole.LISTENER).build();
        add(replica, RaftGroup.valueOf(replica.groupId(), self));
    }

    /** Creates the next group of a running cluster. This node learns in it unless it is a voter. */
    public void createAdded(UUID clusterId, int group, List<String> voters) throws IOException {
        GroupReplica replica = newReplica(clusterId, group);
        if (!exists(replica) && voters.contains(server.getId().toString())) {
            add(replica, RaftGroup.valueOf(replica.groupId(), addresses.peers(voters)));
        } else if (!exists(replica)) {
            createToLearn(replica);
        }
        if (group == replicas.size()) {
            replicas.add(replica);
        }
    }

    private void add(GroupReplica replica, RaftGroup group) throws IOException {
        RaftClientReply reply =
                server.groupManagement(
                        GroupManagementRequest.newAdd(
                                clientId, server.getId(), callIds.incrementAndGet(), group, true));
        if (!reply.isSuccess()) {
            throw new IOException("group " + replica.group() + ": " + reply.getException());
        }
        replica.bind(server.getDivision(replica.groupId()));
        PeerRpcType.takeEntries(server, replica.groupId());
    }

    /**
     * Changes the configuration of a group that this node leads, if it is still {@code before}.
     * Blocks until the change is committed.
     *
     * @param after differs only in its learners, or in the role of one node other than this one
     * @throws IOException if the change failed, or its outcome is unknown
     * @throws IllegalArgumentException if the change would not be safe
     */
    public void change(GroupReplica replica, GroupPeers before, GroupPeers after)
            throws IOException {
        changes.change(server.getDivision(replica.groupId()), before, after);
    }

    /** Whether this node's disk has left an fsync unanswered for too long. Never blocks. */
    public boolean diskOverdue() {
        return PeerRpcType.disk(server).overdue();
    }

    /** Whether the latest fsync that was timed took several tenths of a second. Never blocks. */
    public boolean diskSlow() {
        return PeerRpcType.disk(server).slow();
    }

    /**
     * Writes an entry to each idle group that this node leads, if its disk is overdue. The answers
     * of the followers show whether they can take over. Never blocks.
     */
    public void testFollowersIfOverdue() {
        if (diskOverdue()) {
            replicas.stream().filter(m -> m.leading() && !m.unapplied()).forEach(DiskCheck::write);
        }
    }

    /**
     * Offers the leadership of a group to another member, if its disk works; returns whether it
     * took it.
     */
    public boolean transfer(GroupReplica replica, String target) {
        return transfers.transfer(server, replica, target);
    }

    /** Asks a group to save its state now, so that its log can be purged though it grows slowly. */
    public void snapshot(GroupReplica replica) {
        GroupStateMachine machine = replica.machine();
        if (machine != null) {
            machine.orderSnapshot();
        }
        try {
            server.snapshotManagement(
                    SnapshotManagementRequest.newCreate(
                            clientId,
                            server.getId(),
                            replica.groupId(),
                            callIds.incrementAndGet(),
                            SNAPSHOT_TIMEOUT_MILLIS));
        } catch (IOException e) {
            // It takes longer, or comes later; one that fails is an error of the state machine.
            LOG.info(
                    "group {}: the requested snapshot has not completed: {}",
                    replica.group(),
                    e.toString());
        }
    }

    /** The peers at whose address another node has answered recently. Never blocks. */
    public List<WrongNode> wrongNodes() {
        return PeerRpcType.wrongNodes(server);
    }

    /** Number of a group that Ratis gave up, or -1 if all are well. */
    public int failedGroup() {
        for (GroupReplica m : replicas()) {
            if (!m.healthy()) {
                return m.group();
            }
        }
        return -1;
    }

    /** Talks to the Raft port of the peers, for what {@link PeerRequests} lists. */
    public PeerClient peerClient() {
        return new PeerClient(
                replicas.isEmpty() ? RaftGroupId.randomId() : replicas.get(0).groupId(),
                addresses.all(),
                tls);
    }

    private GroupStateMachine stateMachine(RaftGroupId id) {
        GroupReplica replica = replica(id);
        return new GroupStateMachine(replica.group(), replica, saver, fatal);
    }

    private GroupReplica replica(RaftGroupId id) {
        GroupReplica replica = byId.get(id);
        if (replica == null) {
            throw new IllegalStateException(
                    "the directory of group " + id + " belongs to another cluster");
        }
        return replica;
    }

    static String rootMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = root.getMessage();
        return message == null ? root.getClass().getSimpleName() : message;
    }

    @Override
    public void close() {
        close(server);
    }

    private void close(@Nullable RaftServer opened) {
        replicas.forEach(GroupReplica::close);
        try {
            if (opened != null) {
                PeerRpcType.refuseEntries(opened);
                opened.close();
            }
        } catch (IOException e) {
            LOG.warn("the Raft server did not close cleanly", e);
        }
        saver.shutdown();
        try {
            if (!saver.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.warn("a snapshot was still being written; the previous snapshot remains valid");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
