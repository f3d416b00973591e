package io.nextval.server.state.value;

/**
 * The limits of a group's state. All nodes must agree on them: they decide what a log entry does. A
 * {@link io.nextval.server.state.memory.MemoryBudget} sets lower ones for a small heap. The limits
 * on sequences, keys, accounts, comments and grants hold only until a cluster runs release 0.5.0,
 * see {@link io.nextval.server.state.memory.FixedLimits}.
 */
public final class StateLimits {
    /** A client session expires after this much idle log time. */
    public static final long TICKET_RETENTION_MILLIS = 600_000;

    /** Unacknowledged answers of one client; 54000 beyond. */
    public static final int ANSWERS_PER_CLIENT_MAX = 4096;

    /** Unacknowledged answers of all clients together; 54000 beyond. */
    public static final int ANSWERS_PER_GROUP_MAX = 2_097_152;

    /** Memory for the unacknowledged answers of one client; 54000 beyond. */
    public static final long ANSWER_BYTES_PER_CLIENT_MAX = 524_288;

    /**
     * Memory for the unacknowledged answers of all clients; 54000 beyond. One user may take only as
     * much as remains free.
     */
    public static final long ANSWER_BYTES_PER_GROUP_MAX = 67_108_864;

    /** Client sessions in a group; 53300 beyond. One user may take only as many as remain free. */
    public static final int CLIENTS_PER_GROUP_MAX = 100_000;

    /** Sequences in a group; 54000 beyond. */
    public static final int SEQUENCES_PER_GROUP_MAX = 1_000_000;

    /** Idempotency keys of all sequences of a group; 54000 beyond. */
    public static final int KEYS_PER_GROUP_MAX = 10_000_000;

    /** Sequencer groups that a cluster may grow to; 22023 beyond. */
    public static final int GROUPS_MAX = 64;

    /** Slot moves that the catalog remembers; the oldest is evicted. */
    public static final int MOVES_MAX = 256;

    /** Nodes in the catalog; 54000 beyond. */
    public static final int NODES_MAX = 1024;

    /** Data directories of removed nodes that the catalog remembers; the oldest is evicted. */
    public static final int REMOVED_NODES_MAX = 4096;

    /** Announced hosts from which nodes may join; the oldest is evicted. */
    public static final int EXPECTED_HOSTS_MAX = 64;

    /** Bytes of UTF-8 of all comments of a group; 54000 beyond. */
    public static final long COMMENT_BYTES_PER_GROUP_MAX = 67_108_864;

    /** Bytes of all accounts of a group, at 16 per number plus its strings; 54000 beyond. */
    public static final long ACCOUNT_BYTES_PER_GROUP_MAX = 268_435_456;

    /**
     * The upper limit of {@link io.nextval.server.state.memory.MemoryBudget#reasonReserveBytes}.
     */
    public static final long REASON_RESERVE_BYTES_MAX = 16_777_216;

    /** Numbers that one request draws from a sequence with accounts; 54000 beyond. */
    public static final int ACCOUNTS_PER_DRAW_MAX = 100_000;

    /** Schemas in the catalog; 54000 beyond. */
    public static final int SCHEMAS_MAX = 1024;

    /** Users in the catalog; 54000 beyond. */
    public static final int USERS_MAX = 10_000;

    /** Grants on all sequences of a group; 54000 beyond. */
    public static final int GRANTS_PER_GROUP_MAX = 4_194_304;

    /** Queued tasks; beyond it a client is told to retry. */
    public static final int OPEN_TASKS_MAX = 1024;

    /** Open tasks and stored outcomes together; beyond it a client is told to retry. */
    public static final int TASK_OUTCOMES_MAX = 16_384;

    /** Estimated memory of open tasks and outcomes; beyond it a client is told to retry. */
    public static final long TASK_BYTES_MAX = 33_554_432;

    /**
     * Names of dropped sequences with unexpired leases. Beyond it, a CREATE or DROP of any name
     * waits for the leases of the names that did not fit.
     */
    public static final int DROPPED_BLOCKS_MAX = 32_768;

    /** How long a group remembers the position of a dropped sequence, in log time. */
    public static final long DROPPED_NUMBERS_RETENTION_MILLIS = 30L * 24 * 60 * 60 * 1000;

    /** Dropped sequences whose positions a group remembers; the oldest is evicted. */
    public static final int DROPPED_NUMBERS_MAX = 65_536;

    /** A database stops counting as a user of a sequence after this much idle log time. */
    public static final long DATABASE_RETENTION_MILLIS = 30L * 24 * 60 * 60 * 1000;

    /** Databases remembered per sequence name; the least recently seen is evicted. */
    public static final int DATABASES_PER_SEQUENCE_MAX = 16;

    /** The same for all names of a group together. */
    public static final int DATABASES_PER_GROUP_MAX = 262_144;

    /** Databases that a notice names. */
    public static final int DATABASES_NAMED_MAX = 4;

    /** Notices of one kind that an answer lists; further ones are only counted. */
    public static final int NOTICES_NAMED_MAX = 8;

    /** Dependent sequences that a refused DROP SCHEMA lists. */
    public static final int DEPENDENTS_NAMED_MAX = 8;

    /** A group with more sequences does not search for a similar name to suggest. */
    public static final int NEAREST_NAMES_MAX = 10_000;

    private StateLimits() {}
}
