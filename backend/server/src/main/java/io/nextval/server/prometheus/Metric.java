package io.nextval.server.prometheus;

import java.util.List;
import java.util.Locale;

/**
 * The metrics of a node. Names follow Prometheus' conventions. {@code MetricsDocTest} generates the
 * table in {@code docs/reference/metrics.md} from this enum.
 */
enum Metric {
    NODE_INFO(Type.INFO, "cluster, node, version", "Identifies the node. Always 1."),
    NUMBERS_TOTAL(Type.COUNTER, "group", "Numbers that this node issued as leader."),
    BLOCK_NUMBERS_TOTAL(
            Type.COUNTER,
            "group",
            "Those of these numbers that came from its blocks of ordered sequences, without a log entry."),
    OPEN_BLOCKS(
            Type.GAUGE,
            "group",
            "Ordered sequences of which this node holds a block. Each gets a gap if the node fails."),
    CALLS_TOTAL(
            Type.COUNTER,
            "kind, outcome",
            "Completed calls. `kind` is `next` (a draw, with or without a key), `reserve` (a block of a"
                    + " sequence with CACHE), `setval`, `sql`, `register` (a new client"
                    + " session) or `other`. `outcome` is `ok`, `refused` (an error that"
                    + " a retry would repeat), `redirected` (to another node), `unknown`"
                    + " (the call may have been executed), `overloaded` or `unavailable`"
                    + " (no leader)."),
    CALL_DURATION_SECONDS(
            Type.HISTOGRAM,
            "kind",
            "Time from reading a request to writing its reply: the latency that"
                    + " clients see, without the network."),
    SLOW_CALLS_TOTAL(Type.COUNTER, "", "Calls that took longer than `slow_call`."),
    CONNECTIONS(Type.GAUGE, "", "Open client connections."),
    LOGINS_TOTAL(Type.COUNTER, "outcome", "Client logins. `outcome` is `ok` or `refused`."),
    QUEUE_CALLS(Type.GAUGE, "group", "Calls queued for the Raft log."),
    BATCH_CALLS(Type.HISTOGRAM, "group", "Calls per log entry proposed by this node."),
    COMMIT_DURATION_SECONDS(
            Type.HISTOGRAM,
            "group",
            "Time from proposing a log entry on this node until it is applied."),
    FSYNC_DURATION_SECONDS(Type.HISTOGRAM, "", "Duration of an fsync of a Raft log."),
    GROUP_LEADER(Type.GAUGE, "group", "1 if this node is the group's leader, otherwise 0."),
    GROUP_HAS_LEADER(
            Type.GAUGE, "group", "1 if this node knows of a recently active leader, otherwise 0."),
    GROUP_SLOTS(
            Type.GAUGE,
            "group",
            "Slots that the slot map gives to a sequencer group; 0 for a new or spare group."),
    SLOTS_TO_MOVE(Type.GAUGE, "", "Slots that must still move to another group."),
    GROUP_TERM(Type.GAUGE, "group", "The Raft term, which increases with each election."),
    GROUP_APPLIED_ENTRIES(Type.GAUGE, "group", "Log entries applied to the state machine."),
    LEADER_CHANGES_TOTAL(Type.COUNTER, "group", "Times that this node saw the group get a leader."),
    MEMBER_LAG_ENTRIES(
            Type.GAUGE,
            "group, node",
            "Log entries by which `node` lags. Reported by the leader only."),
    MEMBER_UP(
            Type.GAUGE,
            "group, node",
            "1 if the leader has recently heard from `node`, otherwise 0."
                    + " Reported by the leader only."),
    PEER_ROUND_TRIP_SECONDS(
            Type.GAUGE,
            "node",
            "Shortest network round trip to `node` in the last 5 seconds. Absent while `node` does not answer."),
    CONSISTENCY_PROBLEMS(
            Type.GAUGE,
            "kind",
            "Problems that this node's consistency check reports. `kind` is `replicas_differ`,"
                    + " `two_leaders`, `group_unreachable` or `wrong_node`."),
    REPLICA_COMPARISONS_TOTAL(
            Type.COUNTER,
            "",
            "Times that this node compared the state of a group with another node's."),
    SNAPSHOTS_TOTAL(Type.COUNTER, "group", "Snapshots taken by this node."),
    SNAPSHOT_FAILURES_TOTAL(
            Type.COUNTER,
            "group",
            "Snapshots that this node could not save, for example for lack of disk space."),
    SNAPSHOT_SIZE_BYTES(
            Type.GAUGE,
            "group",
            "Size of the last snapshot; 0 if the node has taken none since it" + " started."),
    SNAPSHOT_DURATION_SECONDS(
            Type.GAUGE, "group", "Time until the last snapshot was on disk, including the pause."),
    SNAPSHOT_PAUSE_SECONDS(
            Type.GAUGE, "group", "Time for which the last snapshot blocked the log."),
    SEQUENCES(Type.GAUGE, "group", "Sequences in the group."),
    DAMAGED_SEQUENCES(
            Type.GAUGE, "group", "Sequences in the group that are damaged, and refuse draws."),
    CLIENTS(Type.GAUGE, "group", "Client sessions registered with the group."),
    ANSWERS_KEPT(
            Type.GAUGE, "group", "Results kept in the deduplication table for retried requests."),
    MEMORY_BUDGET_BYTES(
            Type.GAUGE,
            "",
            "Limit on the data of all groups, derived from the smallest heap in" + " the cluster."),
    MEMORY_USED_BYTES(
            Type.GAUGE,
            "kind",
            "Heap accounted to the replicated state. The kinds `sequences`,"
                    + " `keys`, `accounts`, `counters`, `comments`, `grants`, `catalog`, `blocks`"
                    + " and `transfers` (room reserved for arriving slots)"
                    + " count toward the budget; `clients`, `answers`, `tasks`, `dropped`"
                    + " and `databases` do not."),
    MEMORY_USED_RATIO(
            Type.GAUGE,
            "limit",
            "Used fraction of a limit. `limit` is `data` (the memory budget),"
                    + " `clients`, `answers`, `accounts`, `keys` or `sequences`. The last three apply during an upgrade from an old release, and are otherwise 0."),
    CAPACITY_DAYS_LEFT(
            Type.GAUGE,
            "",
            "Days until the memory budget or a quota refuses draws, at the recent rate. 0 while draws are refused; 36500 if nothing grows."),
    LOG_SIZE_BYTES(Type.GAUGE, "group", "Size of the Raft log's files."),
    DISK_FREE_BYTES(Type.GAUGE, "", "Usable space on the file system of the data directory."),
    DISK_SIZE_BYTES(Type.GAUGE, "", "Size of the file system of the data directory."),
    CLOCK_OFFSET_SECONDS(
            Type.GAUGE,
            "",
            "How far this node's clock is ahead of the other nodes, or has jumped if it has no peers; negative if behind. 0 while the clock is right within 5 seconds."),
    CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS(
            Type.GAUGE,
            "",
            "Unix time at which the first certificate in the node's chain expires, its CA included. Reported only with TLS."),
    SEQUENCE_NUMBERS_PER_SECOND(
            Type.GAUGE,
            "schema, sequence",
            "Numbers issued per second, averaged over the last hour. Of the"
                    + " sequences that this node leads, covers the ten busiest and the"
                    + " ten with the most of their range used."),
    SEQUENCE_MEMORY_BYTES(
            Type.GAUGE,
            "schema, sequence",
            "Heap accounted to each of the three largest sequences. Reported"
                    + " only while at least 80% of a limit is used."),
    SEQUENCE_CAPACITY_DAYS_LEFT(
            Type.GAUGE,
            "schema, sequence, statement",
            "Days until draws are refused, for each sequence that is refused, or whose growth causes a refusal within 180 days. `statement` is the SQL that postpones it, and is empty if only a larger heap does."),
    SEQUENCE_OPEN_NUMBERS(
            Type.GAUGE,
            "schema, sequence",
            "Numbers that are neither settled nor void. Of the sequences that this node leads, covers"
                    + " the ten with the oldest open numbers."),
    SEQUENCE_OLDEST_OPEN_SECONDS(
            Type.GAUGE,
            "schema, sequence",
            "Age of the oldest open number. Covers the same sequences as"
                    + " `nextval_sequence_open_numbers`."),
    SEQUENCE_USED_RATIO(
            Type.GAUGE,
            "schema, sequence",
            "Used fraction of the sequence's range. Covers the same sequences"
                    + " as `nextval_sequence_numbers_per_second`."),
    SEQUENCE_END_SECONDS(
            Type.GAUGE,
            "schema, sequence",
            "Time until the sequence is exhausted at the rate of the last day."
                    + " Covers the same sequences as"
                    + " `nextval_sequence_numbers_per_second`, except those that will not"
                    + " be exhausted.");

    /** The Prometheus metric types. */
    enum Type {
        INFO,
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    private final Type type;
    private final String labels;
    private final String help;

    Metric(Type type, String labels, String help) {
        this.type = type;
        this.labels = labels;
        this.help = help;
    }

    /** Returns the metric's name; for a histogram, the common prefix of its series. */
    String exposedName() {
        return "nextval_" + name().toLowerCase(Locale.ROOT);
    }

    Type type() {
        return type;
    }

    List<String> labels() {
        return labels.isEmpty() ? List.of() : List.of(labels.split(", ", -1));
    }

    /** Returns the description, with code in backticks. */
    String help() {
        return help;
    }
}
