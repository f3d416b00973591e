package io.nextval.server.cli.status;

import io.nextval.server.clusterstatus.FaultTolerance;
import io.nextval.server.clusterstatus.PlannerStatus;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * How a cluster is. Lists are as the nodes give them: nodes by id, groups by number.
 *
 * @param cluster its identity, empty if nobody answers
 * @param seenBy the node that answered, empty if none did
 * @param endings sequences that end soon, the fullest first
 * @param events what happened lately, the newest first
 * @param history what was done in each second, from the last one back; empty if nobody says
 */
public record ClusterStatus(
        String cluster,
        String seenBy,
        List<Node> nodes,
        List<Group> groups,
        List<Tick> history,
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

    /** That of a cluster without slot moves or actions. */
    public ClusterStatus(
            String cluster,
            String seenBy,
            List<Node> nodes,
            List<Group> groups,
            List<Tick> history,
            List<Ending> endings,
            List<Event> events,
            List<Problem> problems) {
        this(
                cluster,
                seenBy,
                nodes,
                groups,
                history,
                endings,
                events,
                problems,
                Moves.NONE,
                PlannerStatus.NONE);
    }

    /** The same with the sequences that end soon, and what is not well about them. */
    public ClusterStatus with(List<Ending> found) {
        List<Problem> all = new ArrayList<>(problems);
        all.addAll(ExhaustionReport.problems(found));
        return new ClusterStatus(
                cluster, seenBy, nodes, groups, history, found, events, all, moves, planner);
    }

    /** True if nothing is the matter. */
    public boolean well() {
        return problems.isEmpty();
    }

    /**
     * Whether the slots are assigned, and all to other groups, so that no sequence needs this one.
     */
    boolean isIdle(Group group) {
        return group.id() != 0
                && group.slots() == 0
                && groups.stream().anyMatch(other -> other.slots() > 0);
    }

    /** How many more nodes may fail; null if the voters of some group are not known. */
    public @Nullable FaultTolerance tolerance() {
        List<List<String>> voters =
                groups.stream().filter(group -> !isIdle(group)).map(Group::voters).toList();
        List<String> live = nodes.stream().filter(Node::up).map(Node::id).toList();
        return voters.isEmpty() || voters.contains(List.<String>of())
                ? null
                : FaultTolerance.of(voters, live::contains);
    }

    /**
     * A node.
     *
     * @param silence why it does not answer, empty if it does
     * @param behind entries of a log that it lacks, null if not known
     * @param activity null if it does not say
     */
    public record Node(
            String id,
            String address,
            String silence,
            String zone,
            boolean learner,
            boolean leaving,
            @Nullable Long behind,
            @Nullable Activity activity) {
        public boolean up() {
            return silence.isEmpty();
        }
    }

    /**
     * What a node says of itself.
     *
     * @param rates null if it is of an older version, which says nothing but that
     */
    public record Activity(
            String version,
            @Nullable Rates rates,
            @Nullable Long connections,
            @Nullable Long diskFree,
            @Nullable Long diskSize,
            @Nullable Instant certificateEnds) {}

    /**
     * What is done for callers at the moment, in a second.
     *
     * @param median of the calls' milliseconds, null if there were none
     * @param p99 what 99 of 100 calls did not exceed, null if there were none
     */
    public record Rates(
            BigDecimal numbers,
            BigDecimal calls,
            @Nullable BigDecimal median,
            @Nullable BigDecimal p99) {}

    /**
     * A group.
     *
     * @param leader empty if it has none
     * @param numbers that it hands out in a second, null if not known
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
     * A node's part in a group.
     *
     * @param role leader, member or learner
     * @param behind entries that it lacks, null if not known
     * @param behindSeconds for how long it has lacked any, null if not known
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

    /** What all nodes did in one second. */
    public record Tick(
            long numbers, long calls, @Nullable BigDecimal median, @Nullable BigDecimal p99) {}

    /**
     * A sequence that ends soon.
     *
     * @param seconds that are left at the rate of the last day, null if not known
     * @param endsIn the same in words, null if not known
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
     * Something that happened.
     *
     * @param user who did it, empty if nobody did or nobody logged in
     */
    public record Event(Instant happened, String text, String user) {}

    /**
     * What is not well.
     *
     * @param kind what programs tell problems apart by
     * @param subject the node or the group that it is about
     * @param text the problem in a few words
     * @param advice what to do, empty if the text says it all
     */
    public record Problem(String kind, String subject, String text, String advice) {}
}
