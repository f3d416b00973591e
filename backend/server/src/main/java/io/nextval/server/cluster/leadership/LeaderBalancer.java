package io.nextval.server.cluster.leadership;

import io.nextval.server.command.Feature;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the load of all groups, and makes the leadership transfers that {@link LeaderPolicy}
 * decides on. Called by the maintenance thread; blocks during a transfer.
 */
public final class LeaderBalancer {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderBalancer.class);

    /** A new leader keeps its group for this long, unless it is leaving the cluster. */
    private static final long TENURE_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftNode raft;
    private final String id;
    private final TransferCandidates transferCandidates;
    private final LeaderPolicy policy;
    private final Map<Integer, GroupLoad> loads = new HashMap<>();
    private long transferNotBefore = System.nanoTime();

    public LeaderBalancer(RaftNode raft, String id, TransferCandidates transferCandidates) {
        this.raft = raft;
        this.id = id;
        this.transferCandidates = transferCandidates;
        this.policy = new LeaderPolicy(id);
    }

    /** Transfers at most one of the groups that this node leads. */
    public void tick() {
        long now = System.nanoTime();
        List<GroupReplica> replicas = List.copyOf(raft.replicas());
        TransferCandidates.Survey survey = transferCandidates.survey();
        LeaderPolicy.Transfer transfer =
                policy.next(
                        groups(replicas, now),
                        (node, group) ->
                                follows(node, replicas.get(group))
                                        && survey.canLead(node, replicas.get(group)),
                        now);
        if (transfer != null) {
            LOG.info(
                    "group {}: transferring leadership to {}, {}",
                    transfer.group(),
                    transfer.target(),
                    transfer.reason());
            if (!raft.transfer(replicas.get(transfer.group()), transfer.target())) {
                transferNotBefore = now + RETRY_NANOS;
            }
        }
    }

    /** Only a leader knows its followers, so this node's groups stand in for another leader's. */
    private boolean follows(String node, GroupReplica replica) {
        return replica.leading()
                ? raft.caughtUp(replica, node)
                : raft.replicas().stream().anyMatch(own -> raft.caughtUp(own, node));
    }

    private List<LeaderPolicy.Group> groups(List<GroupReplica> replicas, long now) {
        GroupState catalog = replicas.get(0).state();
        List<KnownNode> nodes = catalog.knownNodes();
        int wanted = catalog.placement().wantedGroups();
        List<String> leaders = replicas.stream().map(this::leader).toList();
        List<LeaderLayout.Choice> choices =
                new LeaderLayout(
                                nodes,
                                catalog.replicas(),
                                wanted == 0 ? replicas.size() - 1 : wanted,
                                catalog.placement().leaderZone())
                        .choices(replicas.stream().map(GroupReplica::peers).toList(), leaders);
        boolean leaving = nodes.stream().anyMatch(n -> n.leaving() && n.record().id().equals(id));
        // A node of an older version would send the group straight back.
        boolean byLoad = catalog.knows(Feature.STAMPS);
        List<LeaderPolicy.Group> groups = new ArrayList<>();
        for (GroupReplica replica : replicas) {
            int group = replica.group();
            GroupLoad load = loads.computeIfAbsent(group, number -> new GroupLoad());
            load.observe(replica.meters().commands(), byLoad && replica.keepsUp(), now);
            boolean movable =
                    now - transferNotBefore >= 0
                            && (leaving || now - replica.leadingSinceNanos() >= TENURE_NANOS_MIN);
            groups.add(
                    new LeaderPolicy.Group(
                            group,
                            leaders.get(group),
                            choices.get(group),
                            load.smoothed(),
                            load.latest(),
                            movable));
        }
        return groups;
    }

    /** This node counts as a leader only once it is ready to lead. */
    private String leader(GroupReplica replica) {
        if (replica.leading()) {
            return id;
        }
        String known = replica.leader();
        return known.equals(id) ? "" : known;
    }
}
