package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;

import java.util.List;

/**
 * What makes a voter a worse leader of a group, the most serious first. This is the one ordering of
 * candidates: a voter is better than another if the other has the most serious flaw in which they
 * differ. A <em>rank</em> is a set of flaws as bits, so that a smaller rank is better.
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

    // A leader with the flaws above hands over at once. The others are routine.
    WARMING_UP("has just started"),
    /** A leader cannot take its own vote away. */
    LOSES_VOTE("is not meant to remain a voter"),
    RECOVERING("has recently had a slow disk or a partial partition"),
    OUTSIDE_ZONE("is outside the leader zone");

    private static final List<Flaw> ALL = List.of(values());

    private final String text;

    Flaw(String text) {
        this.text = text;
    }

    /** The rank that has only this flaw, or none. */
    @SuppressWarnings("EnumOrdinal") // The order of the constants is their meaning.
    int when(boolean present) {
        return present ? 1 << (ALL.size() - 1 - ordinal()) : 0;
    }

    /** The most serious flaw of a rank other than 0. */
    static Flaw worst(int rank) {
        return ALL.get(ALL.size() - Integer.SIZE + Integer.numberOfLeadingZeros(rank));
    }

    static boolean isUrgent(int rank) {
        return rank >= SLOW_DISK.when(true);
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
