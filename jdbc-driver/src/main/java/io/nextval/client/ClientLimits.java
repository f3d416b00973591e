package io.nextval.client;

/** The client's fixed limits. */
public final class ClientLimits {
    /**
     * Longest time a call may be retried: half the time for which servers keep an idle client
     * session.
     */
    public static final int RETRY_TIMEOUT_MILLIS_MAX = 300_000;

    /** Longest SQL text or parameter that is sent, in characters; the servers' own cap. */
    public static final int SQL_CHARS_MAX = 65_536;

    /** Longest SQL text whose plan is cached, including the sequence names bound in it. */
    public static final int CACHED_SQL_CHARS_MAX = 8_192;

    /** Plans cached per client, apart from the following. */
    public static final int CACHED_PROGRAMS_MAX = 1_024;

    /** Plans cached per client for plain draws, and short statements with a name as a parameter. */
    public static final int CACHED_BOUND_PROGRAMS_MAX = 8_192;

    /** Longest such statement, including the names. */
    public static final int CACHED_BOUND_CHARS_MAX = 256;

    /**
     * Bytes of each of these two kinds of plans, for all clients of a node's gateway together. It
     * holds at least the plans for draws that one client may cache.
     */
    public static final long GATEWAY_PROGRAM_BYTES_MAX =
            Math.max(10 << 20, Runtime.getRuntime().maxMemory() / 64);

    /** Sequence handles that a client keeps even if no plan or statement uses them. */
    public static final int SEQUENCES_MAX = 100_000;

    /** Outstanding calls of one client session, counted from the lowest unacknowledged one. */
    public static final int OUTSTANDING_CALLS_MAX = 256;

    /** Client sessions that a client uses with one group at a time. */
    public static final int SESSIONS_MAX = 16;

    /** How long a call waits for a free request id before it replaces a client session. */
    public static final int TICKET_PATIENCE_MILLIS = 20;

    /** Requests in flight on one link; a power of two. */
    public static final int EXCHANGES_MAX = 16_384;

    /**
     * Places in the {@code CallWindow} of a group, of which one sequence gets half. They fill the
     * log entries that a leader has in flight, and are fewer than the request ids of all sessions.
     */
    public static final int GROUP_CALLS_MAX = 3_072;

    /** Places for queries, and as many for compilations and pings. One text gets half. */
    public static final int READS_MAX = 512;

    /** The interval between the retries of all calls for a group that gives no response. */
    public static final long RETRY_INTERVAL_NANOS = 20_000_000L;

    /** How long a client outlives its last connection. */
    public static final int LINGER_MILLIS = 1_000;

    /** How long a waiting call may take to notice that it was cancelled. */
    public static final int CANCEL_MILLIS = 100;

    /** Addresses of one host that are tried, and asked for their cluster. */
    public static final int ADDRESSES_MAX = 256;

    /** Fewest SCRAM iterations that a server may request; fewer make a password easy to guess. */
    public static final int SCRAM_ITERATIONS_MIN = 4_096;

    /**
     * Most SCRAM iterations that a server may request, which take about half a second. Servers
     * reject a verifier with more.
     */
    public static final int SCRAM_ITERATIONS_MAX = 600_000;

    /** How long the client waits for one connection attempt before it also tries another host. */
    public static final long CONNECTING_PATIENCE_NANOS = 250_000_000L;

    /** How long a {@code ClusterComparison} takes at most. */
    public static final int COMPARISON_MILLIS = 5_000;

    /** How long calls with a key rely on a sequence's id before they look it up again. */
    public static final long RECENT_ID_NANOS = 60_000_000_000L;

    /** The interval at which the client polls the topology. */
    public static final int TOPOLOGY_MILLIS = 30_000;

    private ClientLimits() {}
}
