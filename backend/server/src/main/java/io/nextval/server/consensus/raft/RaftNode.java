package io.nextval.server.consensus.raft;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.internals.MonotonicTimeouts;
import io.nextval.server.consensus.peers.AddressBook;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.peers.PeerVersions;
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
import java.time.InstantSource;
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
    private volatile InstantSource wallClock = InstantSource.system();
    private final LeadershipTransfers transfers = new LeadershipTransfers();

    /**
     * Opens the storage in {@code directory}, recovering every group found there, and connects to
     * the peers.
     *
     * @param id this node's {@linkplain PeerIds peer id}
     * @param clusterId part of each group's id, so that clusters never mix; null if the node
     *     belongs to no cluster yet, see {@link #belongTo}
     * @param groups how many groups there are, the catalog included
     * @param port where the peers connect; closed by the caller
     * @param peers the Raft addresses of all nodes, this one included, by peer id
     * @param tls the TLS settings for connections between nodes
     * @param fatal receives the reason why this node must stop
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
     * Opens a node that may have groups which were added after the bootstrap.
     *
     * @param firstVoters the voters that {@link #createAdded} was given, by group. If it lists
     *     group number {@code groups}, the creation of that group may be incomplete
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

    /** Sets this node's cluster, if the constructor was given none. */
    public void belongTo(UUID clusterId, int groups) {
        for (int g = replicas.size(); g < groups; g++) {
            replicas.add(newReplica(clusterId, g));
        }
    }

    private GroupReplica newReplica(UUID clusterId, int group) {
        return byId.computeIfAbsent(
                groupId(clusterId, group),
                id -> {
                    GroupReplica replica =
                            new GroupReplica(group, id, addresses::all, versions, tls);
                    replica.stampWith(() -> wallClock.instant());
                    return replica;
                });
    }

    /** Sets the source of the wall-clock time in log entries, in place of this node's clock. */
    public void stampWith(InstantSource source) {
        wallClock = source;
    }

    /** Sets the addresses of these nodes, by peer id. Other nodes keep theirs. */
    public synchronized void find(Map<String, HostPort> moved) {
        moved.forEach(
                (id, address) -> {
                    if (addresses.put(id, address)) {
                        PeerRpcType.find(server, PeerIds.peer(id, address));
                    }
                });
        if (addresses.size() > 1) {
            RaftSettings.firstElection(server.getProperties(), false);
        }
    }

    /** The peer ids of the nodes whose addresses are known, this one included. */
    public List<String> peerIds() {
        return addresses.all().stream().map(peer -> peer.getId().toString()).toList();
    }

    /** The current address of the node with this peer id; null if it is unknown. */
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
            for (RaftPeer peer : addresses.all()) { // the logs may hold outdated addresses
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

    /** A group's Raft id: the same on all nodes of a cluster, and different in other clusters. */
    static RaftGroupId groupId(UUID clusterId, int group) {
        String name = "nextval/" + clusterId + "/" + group;
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    /** This node's replica of a group; null if it has no group with this number. */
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

    /** Creates a group in this node's storage, with all nodes as voters. */
    public void create(GroupReplica replica) throws IOException {
        add(replica, RaftGroup.valueOf(replica.groupId(), addresses.all()));
    }

    /**
     * Creates a group in this node's storage, with this node as a learner. The node does not vote
     * until the group's leader promotes it.
     */
    public void createToLearn(GroupReplica replica) throws IOException {
        RaftPeer self =
                RaftPeer.newBuilder(server.getPeer()).setStartupRole(RaftPeerRole.LISTENER).build();
        add(replica, RaftGroup.valueOf(replica.groupId(), self));
    }

    /** Creates the next group of a running cluster. This node is a learner unless it is listed. */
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

    /** Whether an fsync on this node's disk is overdue. Never blocks. */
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
            replicas.stream().filter(r -> r.leading() && !r.unapplied()).forEach(DiskCheck::write);
        }
    }

    /**
     * Transfers the leadership of a group to another voter, if that voter passes a {@link
     * DiskCheck}. Returns whether it has taken over.
     */
    public boolean transfer(GroupReplica replica, String target) {
        return transfers.transfer(server, replica, target);
    }

    /** Ends the use of leader blocks before this node stops. Blocks for a second at most. */
    public void returnBlocks() {
        LeadershipTransfers.returnBlocks(replicas());
    }

    /** How many entries of a group's log a {@link SnapshotRequest#PURGE} would release. */
    public long replacedEntries(GroupReplica replica) {
        GroupStateMachine machine = replica.machine();
        return machine == null ? 0 : machine.unreportedEntries();
    }

    /** Begins a snapshot of a group if one is due, and no entry has caused it. Never blocks. */
    public void snapshotIfDue(GroupReplica replica) {
        GroupStateMachine machine = replica.machine();
        if (machine != null) {
            machine.saveIfDue();
        }
    }

    /** Requests a snapshot of a group now, so that even a slowly growing log is purged. */
    public void snapshot(GroupReplica replica, SnapshotRequest request) {
        GroupStateMachine machine = replica.machine();
        if (machine != null) {
            machine.requestSnapshot(request);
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
            // The snapshot is slow or postponed. The state machine logs a failed one itself.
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

    /** The number of a group that Ratis has closed; -1 if all groups are healthy. */
    public int failedGroup() {
        for (GroupReplica replica : replicas()) {
            if (!replica.healthy()) {
                return replica.group();
            }
        }
        return -1;
    }

    /** Opens a client for the requests that {@code PeerRequests} lists. The caller closes it. */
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
