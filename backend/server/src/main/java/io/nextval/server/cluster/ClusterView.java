package io.nextval.server.cluster;

import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.cluster.consistency.ConsistencyCheck;
import io.nextval.server.cluster.control.Controller;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.cluster.planner.Action;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Topology;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * This node's view of the cluster, for clients and for its own routing. All of it may be stale,
 * which is safe because a group rejects requests for slots that it does not own. Thread-safe.
 */
public final class ClusterView {
    private final RaftNode raft;
    private final NodeConfig config;
    private final UUID clusterId;
    private final String nodeId;
    private final TwoPhaseCommitCoordinator coordinator;
    private final PeerStatusExchange others;
    private final ConsistencyCheck consistency;
    private final Controller controller;
    private final ClusterClock clock;
    private final BootstrapStatus bootstrap;
    private final Readiness readiness;
    private volatile CapacityForecast capacity = CapacityForecast.NONE;
    private volatile MemoryReport memory = MemoryReport.of(HeapPlan.OF_JVM, List.of());

    ClusterView(
            RaftNode raft,
            NodeConfig config,
            UUID clusterId,
            String nodeId,
            TwoPhaseCommitCoordinator coordinator,
            PeerStatusExchange others,
            ConsistencyCheck consistency,
            Controller controller,
            ClusterClock clock,
            BootstrapStatus bootstrap) {
        this.bootstrap = bootstrap;
        this.consistency = consistency;
        this.controller = controller;
        this.clock = clock;
        this.others = others;
        this.raft = raft;
        this.config = config;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.coordinator = coordinator;
        this.readiness = new Readiness(raft.replicas(), raft::diskOverdue, bootstrap::text);
    }

    /** This node's id. */
    public String nodeId() {
        return nodeId;
    }

    /** The settings this node was started with. */
    public NodeConfig config() {
        return config;
    }

    /** The coordinator of cross-group transactions. */
    public TwoPhaseCommitCoordinator coordinator() {
        return coordinator;
    }

    /** Sends status requests to the other nodes. */
    public PeerStatusExchange others() {
        return others;
    }

    /** What this node finds when it compares its replicas with those of the others. */
    public ConsistencyCheck consistency() {
        return consistency;
    }

    /** The health of the nodes and groups; null while this node starts. */
    public @Nullable ClusterHealth health() {
        return controller.health();
    }

    /** The wall-clock time on which the nodes agree. */
    public ClusterClock clock() {
        return clock;
    }

    /** What this node's planner has found due or blocked. */
    public List<Action> actions() {
        return controller.actions();
    }

    /** Why {@link #slots} is empty. */
    public String bootstrapStatus() {
        return bootstrap.text();
    }

    /** How full the replicated state is; about a second old. */
    public MemoryReport memory() {
        return memory;
    }

    public void setMemory(MemoryReport report) {
        memory = report;
    }

    /** When draws will be refused for lack of memory; some seconds old. */
    public CapacityForecast capacity() {
        return capacity;
    }

    public void setCapacity(CapacityForecast forecast) {
        capacity = forecast;
    }

    /** This node's replica of each group, the catalog first. */
    public List<GroupReplica> replicas() {
        return raft.replicas();
    }

    /** The nodes that the catalog knows, by id. */
    public List<NodeRecord> nodes() {
        return catalog().state().nodes();
    }

    /** The schemas that the catalog knows, by name. */
    public List<SchemaInfo> schemas() {
        return catalog().state().schemas();
    }

    /** As {@link #nodes}, with the zone and the membership state of each node. */
    public List<KnownNode> knownNodes() {
        return catalog().state().knownNodes();
    }

    /** The user with this id; null if this node's catalog has none. */
    public @Nullable UserInfo user(long id) {
        return catalog().state().user(id);
    }

    /** Whether this node's catalog has a superuser with this id. */
    public boolean isSuperuser(long id) {
        UserInfo user = user(id);
        return user != null && user.superuser();
    }

    /** This node's replica of the group with this number; null if there is none. */
    public @Nullable GroupReplica replica(int group) {
        return raft.replica(group);
    }

    /**
     * Why clients of this node cannot draw numbers from every group; empty if each group answers a
     * linearizable read. The future completes within a second, and never fails.
     */
    public CompletableFuture<String> missing() {
        return readiness.missing();
    }

    /**
     * Why a load balancer should not send clients here, empty if it should: this node has not
     * caught up since it started, or no group answers it. The future completes within a second, and
     * never fails.
     */
    public CompletableFuture<String> notReady() {
        return readiness.notReady();
    }

    /** As {@link #missing} until every group has answered once, then as {@link #notReady}. */
    public CompletableFuture<String> notStarted() {
        return readiness.notStarted();
    }

    /** Whether an fsync on this node's disk is overdue. */
    public boolean diskOverdue() {
        return raft.diskOverdue();
    }

    /** The slot map, as far as this node has applied the catalog's log. */
    public List<SlotRun> slots() {
        return catalog().state().slots();
    }

    /** The topology that this node sends to clients. */
    public Topology topology() {
        List<NodeInfo> nodes = new ArrayList<>();
        for (NodeRecord node : catalog().state().nodes()) {
            nodes.add(new NodeInfo(node.id(), node.clientHost(), node.clientPort()));
        }
        List<GroupInfo> groups = new ArrayList<>();
        for (GroupReplica replica : raft.replicas()) {
            groups.add(new GroupInfo(replica.group(), replica.members(), replica.leader()));
        }
        List<SlotRun> slots = catalog().state().slots();
        return new Topology(catalog().state().appliedEntries(), nodes, groups, slots);
    }

    private GroupReplica catalog() {
        return raft.replicas().get(0);
    }

    public UUID clusterId() {
        return clusterId;
    }
}
