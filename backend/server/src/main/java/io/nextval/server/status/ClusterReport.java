package io.nextval.server.status;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.status.NodeStatus.Follower;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The status of a cluster, as one of its nodes sees it.
 *
 * @param by the id of the node that collected it
 * @param nodes all nodes in the catalog, sorted by id
 * @param groups all groups, the catalog first
 * @param seconds the activity of all nodes, from the last complete second backward
 * @param problems empty if the cluster is healthy
 * @param moves the slot map and its changes
 */
public record ClusterReport(
        String by,
        List<NodeReport> nodes,
        List<GroupReport> groups,
        List<ActivitySecond> seconds,
        List<Problem> problems,
        MoveProgress moves) {

    /** The report before any status has been collected. */
    public static final ClusterReport EMPTY =
            new ClusterReport("", List.of(), List.of(), List.of(), List.of(), MoveProgress.NONE);

    public ClusterReport {
        nodes = List.copyOf(nodes);
        groups = List.copyOf(groups);
        seconds = List.copyOf(seconds);
        problems = List.copyOf(problems);
    }

    /** Returns the cluster's current throughput and latency. */
    public Rates now() {
        return Rates.of(seconds);
    }

    /** The actions of all nodes that have answered, by group. */
    public List<ActionStatus> actions() {
        return nodes.stream()
                .flatMap(node -> node.actions().stream())
                .sorted(Comparator.comparingInt(ActionStatus::group))
                .toList();
    }

    /** A client of one node. */
    public record NodeClient(String node, ClientActivity.Rate rate) {}

    /**
     * The clients of all nodes that have answered, the busiest first.
     *
     * @param user whose clients to return; null for those of all users
     */
    public List<NodeClient> clients(@Nullable String user) {
        List<NodeClient> all = new ArrayList<>();
        for (NodeReport node : nodes) {
            NodeStatus status = node.nodeStatus();
            (status == null ? List.<ClientActivity.Rate>of() : status.clients())
                    .stream()
                            .filter(rate -> user == null || rate.client().user().equals(user))
                            .forEach(rate -> all.add(new NodeClient(node.id(), rate)));
        }
        all.sort(Comparator.comparingDouble(client -> -client.rate().callsPerSecond()));
        return all;
    }

    /** The actions, with the leader zone and the spare groups. */
    public PlannerStatus planner() {
        List<Integer> spare =
                groups.stream()
                        .filter(group -> group.isIdleAmong(groups))
                        .map(GroupReport::group)
                        .filter(group -> moves.plannedSlotsOf(group) == 0)
                        .toList();
        return new PlannerStatus(moves.leaderZone(), spare, moves.splits(), actions());
    }

    /** How many more nodes may fail; not for {@link #EMPTY}. */
    public FaultTolerance tolerance() {
        List<String> live = nodes.stream().filter(NodeReport::up).map(NodeReport::id).toList();
        return FaultTolerance.of(
                groups.stream()
                        .filter(group -> !group.isIdleAmong(groups))
                        .map(GroupReport::members)
                        .toList(),
                live::contains);
    }

    /**
     * The status of a node.
     *
     * @param known its addresses, its zone, and whether it is leaving
     * @param up whether it responded, or another node heard from it recently
     * @param roundTripNanos the round trip to it from the node that reports; -1 if unknown
     * @param nodeStatus its self-reported status; null if it is down, too busy or starting
     */
    public record NodeReport(
            KnownNode known, boolean up, long roundTripNanos, @Nullable NodeStatus nodeStatus) {

        public String id() {
            return known.record().id();
        }

        List<ActionStatus> actions() {
            return nodeStatus == null ? List.of() : nodeStatus.actions();
        }
    }

    /**
     * The status of a group.
     *
     * @param group its number, 0 for the catalog
     * @param leader the leader's id; empty if there is none
     * @param term 0 if unknown
     * @param members the ids of the voters
     * @param learners the ids of the learners
     * @param slots how many slots it owns
     * @param numbersPerSecond the rate at which it issues numbers
     * @param followers the leader's view of the other replicas; empty if it did not report
     */
    public record GroupReport(
            int group,
            String leader,
            long term,
            List<String> members,
            List<String> learners,
            int slots,
            double numbersPerSecond,
            List<Follower> followers) {
        public GroupReport {
            members = List.copyOf(members);
            learners = List.copyOf(learners);
            followers = List.copyOf(followers);
        }

        /**
         * Whether the slots are assigned, and all to other groups. Such a group is new or spare,
         * and no sequence depends on it.
         */
        public boolean isIdleAmong(List<GroupReport> all) {
            return group != 0 && slots == 0 && all.stream().anyMatch(other -> other.slots > 0);
        }

        /** Returns the name to display. */
        public String name() {
            return group == 0 ? "the catalog" : "group " + group;
        }
    }
}
