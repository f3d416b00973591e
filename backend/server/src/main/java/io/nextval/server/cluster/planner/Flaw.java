package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;

/**
 * What makes a voter a worse leader of a group, the most serious first. {@link Rank} orders the
 * voters by their flaws.
 */
enum Flaw {
    DOWN("does not answer"),
    BEHIND("does not follow the log"),
    FAILED("has recently failed to take over"),
    STOPPING("is shutting down"),
    UNABLE("is not ready to lead"),
    LEAVING("is leaving the cluster"),
    CUT_OFF("cannot reach the catalog's leader"),
    PARTIAL("cannot reach every node"),
    SLOW_DISK("has a slow disk"),

    // The flaws above are urgent, and those below are routine.
    WARMING_UP("has just started"),
    /** A leader cannot take its own vote away. */
    LOSES_VOTE("is not meant to remain a voter"),
    RECOVERING("has recently had a slow disk or a partial partition"),
    OUTSIDE_ZONE("is outside the leader zone");

    private final String text;

    Flaw(String text) {
        this.text = text;
    }

    /** Whether a leader with this flaw transfers its groups at once. */
    boolean isUrgent() {
        return compareTo(SLOW_DISK) <= 0;
    }

    /** Names a node that does not answer; empty if all do. */
    static String firstSilent(ClusterHealth health) {
        return health.nodes().keySet().stream()
                .filter(id -> !health.node(id).responsive())
                .map(DOWN::of)
                .findFirst()
                .orElse("");
    }

    /** As in {@code node n2 has a slow disk}. */
    String of(String node) {
        return "node " + node + " " + text;
    }
}
