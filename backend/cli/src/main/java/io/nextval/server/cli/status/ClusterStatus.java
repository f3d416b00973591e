package io.nextval.server.cli.status;

import io.nextval.server.status.FaultTolerance;
import io.nextval.server.status.PlannerStatus;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The status of a cluster. Nodes are ordered by id and groups by number.
 *
 * @param cluster the cluster id; empty if no node has responded
 * @param seenBy the node that responded; empty if none did
 * @param endings the nearly exhausted sequences, the most used first
 * @param events recent events, the newest first
 * @param history the activity in each second, the newest first; empty if no node reports it
 */
public record ClusterStatus(
        String cluster,
        String seenBy,
        List<Node> nodes,
        List<Group> groups,
        List<Long> history,
        List<Ending> endings,
        List<Event> events,
        List<Problem> problems,
        Moves moves,
        PlannerStatus planner) {

    public ClusterStatus {
        nodes = List.copyOf(nodes);
        groups = List.copyOf(groups);
        history = List.copyOf(history);
        endings = List.copyOf(endings);
        events = List.copyOf(events);
        problems = List.copyOf(problems);
    }

    /** Returns a copy with these nearly exhausted sequences, and with their problems added. */
    public ClusterStatus with(List<Ending> found) {
        List<Problem> all = new ArrayList<>(problems);
        all.addAll(ExhaustionReport.problems(found));
        return new ClusterStatus(
                cluster, seenBy, nodes, groups, history, found, events, all, moves, planner);
    }

    /** Whether the cluster has no problem other than {@linkplain Warnings warnings}. */
    public boolean healthy() {
        return problems.stream().allMatch(Warnings::includes);
    }

    /** The groups that are in use and have no leader. */
    List<Group> leaderless() {
        return groups.stream().filter(group -> !isIdle(group) && group.leader().isEmpty()).toList();
    }

    /**
     * Whether the slots are assigned, and all to other groups, so that no sequence needs this one.
     */
    boolean isIdle(Group group) {
        return group.id() != 0
                && group.slots() == 0
                && groups.stream().anyMatch(other -> other.slots() > 0);
    }

    /**
     * How many more nodes may fail; null if that is not known. A group with a leader has a quorum,
     * even if too few of its voters answer.
     */
    public @Nullable FaultTolerance tolerance() {
        List<List<String>> voters =
                groups.stream().filter(group -> !isIdle(group)).map(Group::voters).toList();
        List<String> live = nodes.stream().filter(Node::up).map(Node::id).toList();
        if (voters.isEmpty() || voters.contains(List.<String>of())) {
            return null;
        }
        FaultTolerance tolerance = FaultTolerance.of(voters, live::contains);
        return tolerance.failures() < 0 && leaderless().isEmpty() ? null : tolerance;
    }

    /**
     * The status of a node.
     *
     * @param silence why it answers neither this command nor the other nodes; empty if it is up
     * @param behind its replication lag in log entries; null if unknown
     * @param activity null if the node reports none
     * @param unreachable why this command cannot connect to a node that is up; empty if it can, or
     *     has not tried
     */
    public record Node(
            String id,
            String address,
            String silence,
            String zone,
            boolean learner,
            boolean leaving,
            @Nullable Long behind,
            @Nullable Activity activity,
            String unreachable) {

        /** Whether it has sent its own status, instead of just having been heard recently. */
        boolean reports() {
            return activity != null && activity.rates() != null;
        }

        public boolean up() {
            return silence.isEmpty();
        }
    }

    /**
     * The metrics that a node reports about itself.
     *
     * @param rates null if the node has not sent its own status
     * @param roundTrip the network's round trip in milliseconds from the node that responded; null
     *     for that node itself, or if unknown
     */
    public record Activity(
            String version,
            @Nullable Rates rates,
            @Nullable Long connections,
            @Nullable Long diskFree,
            @Nullable Long diskSize,
            @Nullable Instant certificateEnds,
            @Nullable BigDecimal roundTrip) {}

    /**
     * A node's current throughput per second, and its latency.
     *
     * @param median the median latency in milliseconds; null if there were no calls
     * @param p99 the 99th percentile in milliseconds; null if there were no calls
     */
    public record Rates(
            BigDecimal numbers,
            BigDecimal calls,
            @Nullable BigDecimal median,
            @Nullable BigDecimal p99) {}

    /**
     * The status of a Raft group.
     *
     * @param leader empty if it has none
     * @param numbers the numbers that it issues per second; null if unknown
     */
    public record Group(
            int id, int slots, String leader, @Nullable BigDecimal numbers, List<Member> members) {
        public Group {
            members = List.copyOf(members);
        }

        /** Ids of the nodes that vote, the leader included. */
        List<String> voters() {
            return members.stream()
                    .filter(member -> !member.role().equals("learner"))
                    .map(Member::node)
                    .toList();
        }
    }

    /**
     * One node's replica of a group.
     *
     * @param role leader, member (another voter) or learner
     * @param behind its replication lag in log entries; null if unknown
     * @param behindSeconds how long it has been lagging; null if unknown
     */
    public record Member(
            String node, String role, @Nullable Long behind, @Nullable Long behindSeconds) {}

    /**
     * The progress of slot moves.
     *
     * @param abortReason why the latest move was aborted; empty if it was not, or if no slots are
     *     left
     */
    public record Moves(int slotsLeft, String abortReason) {
        static final Moves NONE = new Moves(0, "");
    }

    /**
     * A nearly exhausted sequence.
     *
     * @param seconds the time left at the last day's rate; null if unknown
     * @param endsIn that time as text; null if unknown
     * @param hasCounters whether the percentage is that of its furthest counter
     */
    public record Ending(
            String schema,
            String name,
            BigDecimal percentUsed,
            @Nullable Long seconds,
            @Nullable String endsIn,
            boolean hasCounters) {}

    /**
     * An entry of the cluster's event log.
     *
     * @param user the user who caused it; empty if no authenticated user did
     */
    public record Event(Instant happened, String text, String user) {}

    /**
     * A health problem.
     *
     * @param kind a label by which programs identify the type of problem
     * @param subject what is affected, such as a node or a group
     * @param text a short description
     * @param advice what the operator should do; empty if the description is enough
     */
    public record Problem(String kind, String subject, String text, String advice) {}
}
