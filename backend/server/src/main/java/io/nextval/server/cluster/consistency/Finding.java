package io.nextval.server.cluster.consistency;

import java.util.Locale;

/**
 * A problem that one node's consistency check has found.
 *
 * @param group the group that it concerns; -1 for none
 * @param text one line that names the nodes and the group
 */
public record Finding(Kind kind, int group, String text) {
    private static final String MANUAL = "see docs/incidents/consistency.md";

    /** The labels appear in metrics and in {@code nextval status}, and do not change. */
    public enum Kind {
        REPLICAS_DIFFER(
                "numbers may be issued twice; stop the applications, keep all data directories, and "
                        + MANUAL),
        TWO_LEADERS(
                "numbers may have been issued twice; stop the applications, keep all data directories, and "
                        + MANUAL),
        GROUP_UNREACHABLE(
                "check the node's log, and the Raft port in both directions between it and the group's voters; "
                        + MANUAL),
        WRONG_NODE(
                "the node that owns the address counts as down; either move one of the two nodes, or remove the owner if it is gone for good; "
                        + MANUAL);

        private final String advice;

        Kind(String advice) {
            this.advice = advice;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** What the operator should do. */
        public String advice() {
            return advice;
        }
    }
}
