package io.nextval.server.state;

/**
 * The limits of a group's state. All nodes must agree on them: they decide what a log entry does.
 * Together they keep a snapshot below 2 GiB. A {@link io.nextval.server.state.memory.MemoryBudget}
 * sets lower ones for a small heap.
 */
public final class StateLimits {
    /** A client that was idle for longer than this, in log time, is forgotten. */
    public static final long TICKET_RETENTION_MILLIS = 600_000;

    /** Answers that one client has not yet settled; 54000 beyond. */
    public static final int ANSWERS_PER_CLIENT_MAX = 4096;

    /** Answers that all clients together have not yet settled; 54000 beyond. */
    public static final int ANSWERS_PER_GROUP_MAX = 2_097_152;

    /** Memory for the answers that one client has not yet settled; 54000 beyond. */
    public static final long ANSWER_BYTES_PER_CLIENT_MAX = 524_288;

    /**
     * Memory for the answers that all clients together have not yet settled, of which one user has
     * no more than is left; 54000 beyond.
     */
    public static final long ANSWER_BYTES_PER_GROUP_MAX = 67_108_864;

    /** Clients in a group, of which one user has no more than are left; 53300 beyond. */
    public static final int CLIENTS_PER_GROUP_MAX = 100_000;

    /** Sequences in a group; 54000 beyond. */
    public static final int SEQUENCES_PER_GROUP_MAX = 1_000_000;

    /** Keys of all sequences of a group; 54000 beyond. */
    public static final int KEYS_PER_GROUP_MAX = 10_000_000;

    /** Sequencer groups that a cluster may grow to; 22023 beyond. */
    public static final int GROUPS_MAX = 64;

    /** Slot moves that the catalog remembers; the oldest gives way. */
    public static final int MOVES_MAX = 256;

    /** Nodes in the catalog; 54000 beyond. */
    public static final int NODES_MAX = 1024;

    /** Data directories of removed nodes that are remembered; the one removed first gives way. */
    public static final int REMOVED_NODES_MAX = 4096;

    /** Hosts from which nodes are to join; the one announced first gives way. */
    public static final int EXPECTED_HOSTS_MAX = 64;

    /** Bytes of UTF-8 of all comments of a group; 54000 beyond. */
    public static final long COMMENT_BYTES_PER_GROUP_MAX = 67_108_864;

    /**
     * What the accounts of all sequences of a group take: 16 bytes for each number, and its texts;
     * 54000 beyond.
     */
    public static final long ACCOUNT_BYTES_PER_GROUP_MAX = 268_435_456;

    /** The most that {@link io.nextval.server.state.memory.MemoryBudget#reasonReserveBytes} is. */
    public static final long REASON_RESERVE_BYTES_MAX = 16_777_216;

    /** Numbers that one request draws from a sequence with accounts; 54000 beyond. */
    public static final int ACCOUNTS_PER_DRAW_MAX = 100_000;

    /** Schemas in the catalog; 54000 beyond. */
    public static final int SCHEMAS_MAX = 1024;

    /** Users in the catalog; 54000 beyond. */
    public static final int USERS_MAX = 10_000;

    /** Grants on all sequences of a group; 54000 beyond. */
    public static final int GRANTS_PER_GROUP_MAX = 4_194_304;

    /** Tasks that wait for their turn; beyond it a client is told to try again soon. */
    public static final int OPEN_TASKS_MAX = 1024;

    /** Outcomes of tasks that are kept; beyond it as with open tasks. */
    public static final int TASK_OUTCOMES_MAX = 16_384;

    /** Memory that open tasks and outcomes may take, roughly; beyond it as with open tasks. */
    public static final long TASK_BYTES_MAX = 33_554_432;

    /**
     * Names of dropped sequences whose blocks drivers may still have; beyond it whoever drops or
     * creates one waits for the last of them, whatever its name.
     */
    public static final int DROPPED_BLOCKS_MAX = 32_768;

    /** For so long, in log time, a group remembers how far a dropped sequence was. */
    public static final long DROPPED_NUMBERS_RETENTION_MILLIS = 30L * 24 * 60 * 60 * 1000;

    /** Names of dropped sequences for which it does; the one dropped longest ago gives way. */
    public static final int DROPPED_NUMBERS_MAX = 65_536;

    /** After so long without a draw, in log time, a database does not count as one that draws. */
    public static final long DATABASE_RETENTION_MILLIS = 30L * 24 * 60 * 60 * 1000;

    /** Databases that are remembered for a name of a sequence; the longest unseen gives way. */
    public static final int DATABASES_PER_SEQUENCE_MAX = 16;

    /** The same for all names of a group together. */
    public static final int DATABASES_PER_GROUP_MAX = 262_144;

    /** Databases that a notice names. */
    public static final int DATABASES_NAMED_MAX = 4;

    /** Notices of one kind that a client is told of; of more it is told how many there are. */
    public static final int NOTICES_NAMED_MAX = 8;

    /** Sequences that a refused DROP SCHEMA names as those that are in the way. */
    public static final int DEPENDENTS_NAMED_MAX = 8;

    /** Sequences in a group beyond which nobody looks for the nearest name. */
    public static final int NEAREST_NAMES_MAX = 10_000;

    private StateLimits() {}
}
