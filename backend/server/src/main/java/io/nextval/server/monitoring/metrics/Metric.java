package io.nextval.server.monitoring.metrics;

import java.util.List;
import java.util.Locale;

/**
 * The figures of a node, one row each; {@code docs/metrics.md} lists them. Names follow Prometheus'
 * conventions.
 */
enum Metric {
    NODE_INFO(Type.INFO, "cluster, node, version", "which node this is; always 1"),
    NUMBERS_TOTAL(Type.COUNTER, "group", "numbers that this node handed out as the leader"),
    CALLS_TOTAL(
            Type.COUNTER,
            "kind, outcome",
            "answered calls: `next`, `reserve` (a block of a sequence with CACHE), `setval`, `sql`,"
                    + " `register`, `other`; `ok`, `refused` (an error), `redirected` (to another"
                    + " node), `unknown` (the ticket tells), `overloaded`, `unavailable` (no"
                    + " leader)"),
    CALL_DURATION_SECONDS(
            Type.HISTOGRAM,
            "kind",
            "from the request that was read to the reply that is written: what clients see, less"
                    + " the network"),
    SLOW_CALLS_TOTAL(Type.COUNTER, "", "calls that took longer than `slow_call`"),
    CONNECTIONS(Type.GAUGE, "", "clients that are connected"),
    LOGINS_TOTAL(Type.COUNTER, "outcome", "logins of clients: `ok`, `refused`"),
    QUEUE_CALLS(Type.GAUGE, "group", "calls that wait for the log"),
    BATCH_CALLS(Type.HISTOGRAM, "group", "calls that this node put into one entry of the log"),
    COMMIT_DURATION_SECONDS(
            Type.HISTOGRAM,
            "group",
            "from an entry that this node hands to the log until it is in the state"),
    FSYNC_DURATION_SECONDS(Type.HISTOGRAM, "", "forcing the logs to the disk"),
    GROUP_LEADER(Type.GAUGE, "group", "1 if this node leads the group"),
    GROUP_HAS_LEADER(Type.GAUGE, "group", "1 if this node has heard of a leader lately"),
    GROUP_TERM(Type.GAUGE, "group", "Raft's term, which rises with each election"),
    GROUP_APPLIED_ENTRIES(Type.GAUGE, "group", "entries of the log that are in the state"),
    LEADER_CHANGES_TOTAL(Type.COUNTER, "group", "how often the group got a leader"),
    MEMBER_LAG_ENTRIES(
            Type.GAUGE, "group, node", "entries that another node lacks; from the leader"),
    MEMBER_UP(Type.GAUGE, "group, node", "1 if the leader has heard of the node; from the leader"),
    SNAPSHOTS_TOTAL(Type.COUNTER, "group", "snapshots that this node has saved"),
    SNAPSHOT_SIZE_BYTES(Type.GAUGE, "group", "of the last one; 0 before the first since the start"),
    SNAPSHOT_DURATION_SECONDS(Type.GAUGE, "group", "until it was on the disk"),
    SNAPSHOT_PAUSE_SECONDS(Type.GAUGE, "group", "for how long it held up the log"),
    SEQUENCES(Type.GAUGE, "group", "sequences"),
    CLIENTS(Type.GAUGE, "group", "programs that are registered"),
    ANSWERS_KEPT(Type.GAUGE, "group", "answers that are kept for their tickets"),
    MEMORY_BUDGET_BYTES(Type.GAUGE, "", "limit on the data of all groups, from the smallest heap"),
    MEMORY_USED_BYTES(
            Type.GAUGE,
            "kind",
            "heap that the state counts; toward the budget: `sequences`, `keys`, `accounts`, `comments`,"
                    + " `grants`, `catalog`, `blocks`; beside it: `clients`, `answers`, `tasks`,"
                    + " `dropped`, `databases`"),
    MEMORY_USED_RATIO(
            Type.GAUGE,
            "limit",
            "used part of the budget (`data`), and of the limits on `clients`, `answers`, `accounts`,"
                    + " `keys` and `sequences`"),
    LOG_SIZE_BYTES(Type.GAUGE, "group", "files of the log"),
    DISK_FREE_BYTES(Type.GAUGE, "", "left for the data directory"),
    DISK_SIZE_BYTES(Type.GAUGE, "", "its file system"),
    CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS(
            Type.GAUGE, "", "when the first of the node's certificates ends; only with TLS"),
    SEQUENCE_NUMBERS_PER_SECOND(
            Type.GAUGE,
            "schema, sequence",
            "over the last hour; the ten busiest and the ten fullest sequences that this node"
                    + " leads"),
    SEQUENCE_MEMORY_BYTES(
            Type.GAUGE,
            "schema, sequence",
            "heap that the three largest sequences count; only while 80 % of a limit is used"),
    SEQUENCE_USED_RATIO(Type.GAUGE, "schema, sequence", "part of its numbers that is used"),
    SEQUENCE_END_SECONDS(
            Type.GAUGE,
            "schema, sequence",
            "time until it has none left, at the rate of the last day; only where it ends");

    /** What Prometheus calls them. */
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

    /** As Prometheus shows it; a histogram has several, which begin like this. */
    String exposedName() {
        return "nextval_" + name().toLowerCase(Locale.ROOT);
    }

    Type type() {
        return type;
    }

    List<String> labels() {
        return labels.isEmpty() ? List.of() : List.of(labels.split(", ", -1));
    }

    /** What it is, with code in backticks. */
    String help() {
        return help;
    }
}
