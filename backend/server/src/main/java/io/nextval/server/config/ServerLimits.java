package io.nextval.server.config;

import io.nextval.sql.error.SqlState;

/**
 * The limits on the resources that one client, or all clients, may use on a node; {@code
 * docs/reference/limits.md} lists them. They guard against malicious or broken clients, so each is
 * far above normal use. The limits of the log format and of the wire protocol are defined there,
 * and repeated here so that all are in one place. {@link HeapPlan} lowers some limits for a small
 * heap.
 */
public enum ServerLimits {
    /** A client that trickles bytes keeps its connection no longer than one that sends nothing. */
    HANDSHAKE_MILLIS(
            10_000, "milliseconds to complete the login after connecting", "Goodbye 08P01"),

    /** A client that has not logged in gets no memory. */
    HANDSHAKE_FRAME_BYTES(1_024, "bytes per frame before login", "Goodbye 08P01"),

    /** The length is checked before memory is allocated for the frame. */
    FRAME_BYTES(16 << 20, "bytes per frame after login", "Goodbye 08P01"),

    CONNECTIONS(10_000, "connections; the driver opens one per process", "Goodbye 53300"),

    /**
     * Enough for a machine that starts many programs at once, yet one hostile machine cannot lock
     * out the others.
     */
    LOGINS_PER_ADDRESS(100, "unauthenticated connections per address", "Goodbye 53300"),

    /** Unauthenticated connections must leave capacity for authenticated clients. */
    LOGINS(1_000, "unauthenticated connections in total", "Goodbye 53300"),

    /** Closing a connection silently costs less than sending an error. */
    REFUSALS(256, "connections over the three limits above that are being sent an error", "closed"),

    /** Each has a second socket, and buffers for both directions. */
    FORWARDED_CONNECTIONS(2_500, "connections that are forwarded to other nodes", "Goodbye 08001"),

    FORWARD_CONNECT_MILLIS(
            2_000,
            "milliseconds to connect to one address of the node that a client is forwarded to",
            "Goodbye 08001"),

    FORWARDED_STALL_MILLIS(
            30_000,
            "milliseconds for which one end of a forwarded connection does not read",
            "closed"),

    /** Handshakes of nodes do not wait for those of clients. */
    TLS_HANDSHAKES_WAITING(
            2_000, "queued TLS handshakes of clients, and separately of nodes", "closed"),

    /** Shorter than a driver's timeout. A correct password is never delayed. */
    LOGIN_DELAY_MILLIS(
            1_500, "milliseconds of delay before a wrong password is rejected", "answered"),

    LOGIN_FAILURES(
            10_000,
            "addresses and address-user pairs whose failed logins are tracked",
            "the least recently active is evicted"),
    LOGIN_FAILURE_MILLIS(600_000, "milliseconds for which a failed login is tracked", "forgotten"),
    REFUSED_LOGIN_LINES(
            10,
            "audit log lines per second for refused logins from one address",
            "summarized in one line"),

    /** PostgreSQL's default; fewer iterations make stolen verifiers easier to crack. */
    SCRAM_ITERATIONS_MIN(
            4_096, "iterations of a SCRAM verifier (minimum)", SqlState.INVALID_PARAMETER_VALUE),

    /** The client computes them at each login, and no driver accepts more. */
    SCRAM_ITERATIONS_MAX(
            600_000, "iterations of a SCRAM verifier", SqlState.INVALID_PARAMETER_VALUE),

    PASSWORD_CHARS(1_000, "characters of a password", SqlState.PROGRAM_LIMIT),

    /** 10,000 threads that share a connection send one each. */
    REQUESTS_PER_CONNECTION(
            20_000, "outstanding requests per connection", SqlState.INSUFFICIENT_RESOURCES),

    /** Smaller frames are bounded by their number. */
    LARGE_FRAME_BYTES(65_536, "bytes per frame before it counts as large", "counts as large"),

    LARGE_FRAMES_BYTES(128 << 20, "bytes of all large frames in flight", "Goodbye 53200"),

    /** Keeps a stalled client from holding the memory for large frames. */
    LARGE_FRAME_MILLIS(30_000, "milliseconds for a large frame to arrive", "Goodbye 08P01"),

    /** Beyond 1 MiB nothing more is read from the client. */
    UNREAD_REPLY_BYTES(64 << 20, "bytes of unread replies per client", "closed"),

    UNREAD_REPLY_MILLIS(
            30_000,
            "milliseconds without reading, for a client with over 1 MiB of unread replies",
            "closed"),

    /** The slowest client has left the most unread for the longest. */
    UNREAD_REPLIES_BYTES(96 << 20, "bytes of unread replies in total", "the slowest is closed"),

    /** A small heap lowers it, as at the other ports. */
    HTTP_CONNECTIONS(
            CONNECTIONS.value,
            "HTTP connections without a request in progress",
            "the longest idle gets 503, and is closed"),

    /** Each may hold a large reply that its client does not read. */
    HTTP_PAGES(256, "requests in progress for pages, metrics and health", "the oldest gets 503"),

    /** Small enough that every connection can hold a request of this size at once. */
    HTTP_SMALL_REQUEST_BYTES(
            8_192,
            "bytes of an HTTP request, with 128 for each line, before it counts as large",
            "counts as large"),

    HTTP_LARGE_REQUESTS(256, "large HTTP requests in progress", "503"),

    HTTP_MILLIS(5_000, "milliseconds for an HTTP request to arrive", "closed"),

    /** Longer than clients keep an idle connection, so that no request races with the close. */
    HTTP_IDLE_MILLIS(120_000, "milliseconds of idle time between HTTP requests", "closed"),

    HTTP_ANSWER_MILLIS(
            30_000, "milliseconds for an HTTP response to be produced and read", "closed"),
    HTTP_HEADER_BYTES(8_192, "bytes of an HTTP request line, and of the headers", "414, 431"),

    HTTP_BODY_BYTES(8_192, "bytes of an HTTP request body", "413"),

    /** Calls wait during an election, but do not delay health checks. A small heap lowers it. */
    HTTP_CALLS(CONNECTIONS.value, "HTTP API calls in progress", "503"),

    /** Longer than an election, but short enough that the client still gets the error. */
    HTTP_CALL_MILLIS(15_000, "milliseconds for the statement of an HTTP API call", "503, 504"),

    HTTP_COUNT(10_000, "values per HTTP API call", "400"),

    /**
     * Browsers send the password, and the server computes its hash, which drivers do themselves.
     */
    PASSWORDS_WAITING(100, "queued HTTP password checks", "503"),

    PASSWORDS_PER_ADDRESS(10, "queued HTTP password checks per address", "503"),

    /** Enough for the longest statement and its parameters. */
    POSTGRES_MESSAGE_BYTES(
            1 << 20,
            "bytes per PostgreSQL protocol message after login",
            SqlState.PROTOCOL_VIOLATION),

    POSTGRES_STATEMENT_CHARS(
            4 << 20,
            "characters of prepared statements per PostgreSQL connection",
            SqlState.PROGRAM_LIMIT),

    /** Each occupies a thread; draws that are batched share one. */
    GATEWAY_CALLS(128, "running statements from the HTTP and PostgreSQL ports", "queued"),

    GATEWAY_CALLS_WAITING(
            10_000,
            "queued statements from the HTTP and PostgreSQL ports",
            SqlState.INSUFFICIENT_RESOURCES),
    STATEMENTS_WAITING(1_000, "statements queued for parsing", SqlState.INSUFFICIENT_RESOURCES),
    STATEMENT_CHARS(65_536, "characters of a statement", SqlState.PROGRAM_LIMIT),
    REQUESTS_PER_GROUP(
            20_000, "requests queued for a group's log", SqlState.INSUFFICIENT_RESOURCES),
    READS_WAITING(
            10_000,
            "logins and queries waiting for a linearizable read of a group",
            SqlState.CANNOT_CONNECT_NOW),
    HELD_ANSWERS(
            10_000, "responses delayed until CACHE leases expire", "the client is told to retry"),

    /**
     * Keeps a user from exhausting a sequence in one request. A statement with generate_series is
     * one request; blocks of a sequence with CACHE are shorter.
     */
    VALUES_PER_REQUEST(
            1_000_000_000, "values per request, except for superusers", SqlState.PROGRAM_LIMIT),

    RESULT_ROWS(100_000, "rows of a query's result", SqlState.PROGRAM_LIMIT),

    /** A result must fit into a frame. */
    RESULT_BYTES(12 << 20, "bytes of a query's result", SqlState.PROGRAM_LIMIT),

    QUERY_BYTES(64 << 20, "bytes of rows that a query sorts or joins", SqlState.PROGRAM_LIMIT),
    PLAN_MILLIS(5_000, "milliseconds of processor time to plan a query", SqlState.TOO_COMPLEX),

    /** Catalog queries never delay draws. */
    QUERIES_RUNNING(64, "running or queued queries", SqlState.INSUFFICIENT_RESOURCES),

    QUERIES_WAITING(256, "queries queued for planning", SqlState.INSUFFICIENT_RESOURCES),
    QUERY_MILLIS(10_000, "milliseconds to run a query", SqlState.QUERY_CANCELED),
    NAME_BYTES(255, "bytes of a name in UTF-8", SqlState.NAME_TOO_LONG),
    COMMENT_BYTES(1_024, "bytes of a comment in UTF-8", SqlState.PROGRAM_LIMIT),

    KEY_BYTES(1_024, "bytes of an idempotency key in UTF-8", SqlState.INVALID_PARAMETER_VALUE),

    /** This and the next two end with an upgrade; then only the memory budget applies. */
    KEYS(
            10_000_000,
            "idempotency keys per group, during an upgrade from an old release",
            SqlState.PROGRAM_LIMIT),

    ACCOUNT_BYTES_PER_GROUP(
            256 << 20,
            "bytes of accounts per group, during an upgrade from an old release",
            SqlState.PROGRAM_LIMIT),
    SEQUENCES_PER_GROUP(
            1_000_000,
            "sequences per group, during an upgrade from an old release",
            SqlState.PROGRAM_LIMIT),

    SCHEMAS(1_024, "schemas", SqlState.PROGRAM_LIMIT),

    /** Every node keeps them in memory. */
    USERS(10_000, "users", SqlState.PROGRAM_LIMIT),

    /**
     * A session that was idle for ten minutes can be evicted. One user may hold no more sessions
     * than remain free, so that no user takes them all.
     */
    CLIENTS_PER_GROUP(100_000, "client sessions per group", SqlState.TOO_MANY_CONNECTIONS),

    /** Responses are kept until the client acknowledges them; a driver awaits at most 256. */
    ANSWER_BYTES_PER_CLIENT(
            512 << 10,
            "bytes of responses that a group records per client session",
            SqlState.PROGRAM_LIMIT),

    /** One user's responses may take no more bytes than remain free. */
    ANSWER_BYTES_PER_GROUP(
            64 << 20, "bytes of responses that a group records in total", SqlState.PROGRAM_LIMIT);

    private final long value;
    private final String meaning;
    private final String beyond;

    ServerLimits(long value, String meaning, String beyond) {
        this.value = value;
        this.meaning = meaning;
        this.beyond = beyond;
    }

    /** The largest accepted value, or the smallest for a limit named MIN. */
    public long value() {
        return value;
    }

    /** The limit as an int. */
    public int asInt() {
        return Math.toIntExact(value);
    }

    /** What is limited, with its unit; worded to follow the value. */
    public String meaning() {
        return meaning;
    }

    /** What happens when the limit is exceeded, such as a SQLSTATE or a closed connection. */
    public String beyond() {
        return beyond;
    }
}
