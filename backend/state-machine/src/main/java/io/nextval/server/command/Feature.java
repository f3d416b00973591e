package io.nextval.server.command;

/**
 * A set of commands that one {@linkplain ClusterVersion version} introduced. A node stops at a log
 * entry that it cannot read, so a leader proposes a command only if every node has that version.
 */
public enum Feature {
    /** What every released version reads. */
    BASE(ClusterVersion.UNKNOWN),

    /** Commands of the wrapping driver, on behalf of a database. */
    DATABASES(ClusterVersion.SECOND),

    /** Membership changes, and recording the positions of dropped sequences. */
    MEMBERS(ClusterVersion.SECOND),

    /** Idempotency keys, accounts, and their sequence options. */
    KEYS(ClusterVersion.SECOND),

    /** Creating several sequences in one transaction. */
    CREATIONS(ClusterVersion.SECOND),

    /** An explicit {@code SET REPLICAS 3}, which differs from the default. */
    REPLICAS(ClusterVersion.V0_2),

    /** Memory budgets. */
    BUDGETS(ClusterVersion.V0_2),

    /** Log entries with the wall-clock time, and the commands of snapshot versions 9 and 10. */
    STAMPS(ClusterVersion.V0_2),

    /**
     * {@link CheckSequencesCommand} with snapshot version 11, the option LOADING, and {@link
     * EndDocumentsCommand}.
     */
    INVARIANTS(ClusterVersion.V0_3),

    /** The option PROTECTED, with snapshot version 12. */
    PROTECTION(ClusterVersion.V0_4),
    /** Summaries of accounts, and the end of the fixed limits on data, with snapshot version 13. */
    SUMMARIES(ClusterVersion.V0_5),

    /**
     * Blocks that a leader issues from memory, and barriers with names, with snapshot version 14.
     */
    LEADER_BLOCKS(ClusterVersion.V0_10);

    private final int version;

    Feature(int version) {
        this.version = version;
    }

    /** The version that a node needs to read these commands. */
    public int version() {
        return version;
    }
}
