package io.nextval.server.config;

import io.nextval.sql.SqlState;

/**
 * What one client, or all of them, may take of a node, one row each; {@code docs/security.md} lists
 * them. They hold back clients that mean harm or are broken, so each is far above what a good one
 * needs. The limits of what the log holds are part of its format, and those of the wire protocol of
 * the protocol; they are rows here as well, so that all can be read in one place. {@link HeapPlan}
 * lowers some of them for a small heap.
 */
public enum ServerLimits {
    /**
     * A client that sends a byte now and then holds its place no longer than one that sends
     * nothing.
     */
    HANDSHAKE_MILLIS(
            10_000, "milliseconds from connecting to the end of the login", "Goodbye 08P01"),

    /** A client that has not logged in gets no memory. */
    HANDSHAKE_FRAME_BYTES(1_024, "bytes of a frame before the end of the login", "Goodbye 08P01"),

    /** The length is checked before anything is kept for the frame. */
    FRAME_BYTES(16 << 20, "bytes of a frame after it", "Goodbye 08P01"),

    CONNECTIONS(10_000, "connections; a driver has one for each process", "Goodbye 53300"),

    /**
     * Enough for a machine that starts many programs at once, and one hostile machine keeps no
     * other out.
     */
    LOGINS_PER_ADDRESS(100, "connections of an address that have not logged in", "Goodbye 53300"),

    /** A crowd of strangers leaves room for clients that have logged in. */
    LOGINS(1_000, "connections of all addresses that have not logged in", "Goodbye 53300"),

    /** Closing a connection without a word costs less than telling why. */
    REFUSALS(256, "connections beyond these three limits that are told so", "closed"),

    /** Handshakes of nodes do not wait behind those of clients. */
    TLS_HANDSHAKES_WAITING(
            2_000, "TLS handshakes of clients that wait, and as many of nodes", "closed"),

    /** Shorter than drivers wait for an answer. The right password never waits. */
    LOGIN_DELAY_MILLIS(1_500, "milliseconds until a wrong password is answered", "answered"),

    LOGIN_FAILURES(
            10_000,
            "addresses, and users at them, whose failed logins are remembered",
            "the quietest is forgotten"),
    LOGIN_FAILURE_MILLIS(600_000, "milliseconds for which they are", "forgotten"),
    REFUSED_LOGIN_LINES(
            10,
            "lines a second in the audit log for refused logins of an address",
            "counted in one more"),

    /** As many as PostgreSQL has: fewer make stolen verifiers easier to crack. */
    SCRAM_ITERATIONS_MIN(
            4_096, "iterations of a verifier, at least", SqlState.INVALID_PARAMETER_VALUE),

    /** The client computes them at each login, and no driver takes more. */
    SCRAM_ITERATIONS_MAX(600_000, "iterations of a verifier", SqlState.INVALID_PARAMETER_VALUE),

    PASSWORD_CHARS(1_000, "characters of a password", SqlState.INVALID_PARAMETER_VALUE),

    /** 10,000 threads that share a connection send one each. */
    REQUESTS_PER_CONNECTION(
            20_000, "requests of a connection without an answer", SqlState.INSUFFICIENT_RESOURCES),

    /** Smaller frames are bounded by their number. */
    LARGE_FRAME_BYTES(65_536, "bytes of a frame that does not count as large", "counted"),

    LARGE_FRAMES_BYTES(128 << 20, "bytes of all large frames under way", "Goodbye 53200"),

    /** Nobody holds the memory for large frames for nothing. */
    LARGE_FRAME_MILLIS(30_000, "milliseconds for a large frame to arrive", "Goodbye 08P01"),

    /** Beyond 1 MiB nothing more is read from the client. */
    UNREAD_REPLY_BYTES(64 << 20, "bytes of replies that a client leaves unread", "closed"),

    UNREAD_REPLY_MILLIS(
            30_000, "milliseconds for which it reads nothing of more than 1 MiB", "closed"),

    /** The slowest client has left the most unread for the longest. */
    UNREAD_REPLIES_BYTES(
            96 << 20, "bytes of replies that all clients leave unread", "the slowest is closed"),

    /** Requests are answered soon, so the one that was silent for longest makes none. */
    HTTP_CONNECTIONS(256, "connections at the HTTP port", "the most silent is closed"),

    HTTP_MILLIS(5_000, "milliseconds for a request to arrive there", "closed"),

    /** Longer than clients keep a connection: else the next request may meet its end. */
    HTTP_IDLE_MILLIS(120_000, "milliseconds until the next request of a connection", "closed"),

    HTTP_ANSWER_MILLIS(30_000, "milliseconds for its answer to be made and read", "closed"),
    HTTP_HEADER_BYTES(8_192, "bytes of its first line, and of its headers", "414, 431"),

    HTTP_BODY_BYTES(8_192, "bytes of a call's body there", "413"),

    /** They wait while a leader is elected; health and the page do not wait for them. */
    HTTP_CALLS(256, "calls there that are under way", "503"),

    /** Longer than an election, and over before the connection ends: the caller hears of it. */
    HTTP_CALL_MILLIS(15_000, "milliseconds of a call's statement", "503, 504"),

    HTTP_COUNT(10_000, "numbers of a call", "400"),

    /**
     * Browsers send the password, and the server computes its hash, which drivers do themselves.
     */
    PASSWORDS_WAITING(100, "passwords at the HTTP port that wait to be checked", "503"),

    PASSWORDS_PER_ADDRESS(10, "of them from one address", "503"),

    /** Room for the longest statement and its parameters. */
    POSTGRES_MESSAGE_BYTES(
            1 << 20,
            "bytes of a message of PostgreSQL's protocol after the login",
            SqlState.PROTOCOL_VIOLATION),

    POSTGRES_STATEMENT_CHARS(
            4 << 20,
            "characters of the statements that such a connection prepares",
            SqlState.PROGRAM_LIMIT),

    /** Each keeps a thread of the node; numbers that are drawn together keep one for all. */
    GATEWAY_CALLS(128, "statements by other doors than the client port that run", "wait"),

    GATEWAY_CALLS_WAITING(10_000, "of them that wait", SqlState.INSUFFICIENT_RESOURCES),
    STATEMENTS_WAITING(1_000, "statements that wait to be parsed", SqlState.INSUFFICIENT_RESOURCES),
    STATEMENT_CHARS(65_536, "characters of a statement", SqlState.PROGRAM_LIMIT),
    REQUESTS_PER_GROUP(
            20_000, "requests that wait for a group's log", SqlState.INSUFFICIENT_RESOURCES),
    READS_WAITING(
            10_000, "logins and queries that wait for a group's log", SqlState.CANNOT_CONNECT_NOW),
    HELD_ANSWERS(10_000, "answers that wait until blocks of CACHE have ended", "told to ask again"),

    /**
     * Whoever may draw one cannot take all at once. A statement with generate_series is one
     * request; blocks of a sequence with CACHE are shorter.
     */
    VALUES_PER_REQUEST(
            1_000_000_000,
            "values that one request draws; superusers may draw more",
            SqlState.PROGRAM_LIMIT),

    RESULT_ROWS(100_000, "rows of a query's result", SqlState.PROGRAM_LIMIT),

    /** A result must fit into a frame. */
    RESULT_BYTES(12 << 20, "bytes of a query's result", SqlState.PROGRAM_LIMIT),

    QUERY_BYTES(64 << 20, "bytes of rows that a query sorts or joins", SqlState.PROGRAM_LIMIT),
    PLAN_MILLIS(5_000, "milliseconds to plan a query", SqlState.TOO_COMPLEX),

    /** Queries about the catalog never keep numbers waiting. */
    QUERIES_RUNNING(64, "queries that run or wait to", SqlState.INSUFFICIENT_RESOURCES),

    QUERIES_WAITING(256, "queries that wait to be planned", SqlState.INSUFFICIENT_RESOURCES),
    QUERY_MILLIS(10_000, "milliseconds of a query", SqlState.QUERY_CANCELED),
    NAME_BYTES(255, "bytes of a name in UTF-8", SqlState.NAME_TOO_LONG),
    COMMENT_BYTES(1_024, "bytes of a comment in UTF-8", SqlState.PROGRAM_LIMIT),

    KEY_BYTES(1_024, "bytes of a key in UTF-8", SqlState.INVALID_PARAMETER_VALUE),

    /** They take 400 MB of its heap. */
    KEYS(10_000_000, "keys of a node that have numbers", SqlState.PROGRAM_LIMIT),

    /** Memory, and the length of a snapshot. */
    ACCOUNT_BYTES_PER_GROUP(256 << 20, "bytes of the accounts of a group", SqlState.PROGRAM_LIMIT),

    /** A node keeps them in memory. */
    SEQUENCES_PER_GROUP(1_000_000, "sequences of a group", SqlState.PROGRAM_LIMIT),

    SCHEMAS(1_024, "schemas", SqlState.PROGRAM_LIMIT),

    /** Every node keeps them in memory. */
    USERS(10_000, "users", SqlState.PROGRAM_LIMIT),

    /**
     * A program that was idle for ten minutes makes room. The programs of one user have no more
     * places than are left, so that nobody takes all.
     */
    CLIENTS_PER_GROUP(
            100_000, "programs that a group keeps answers for", SqlState.TOO_MANY_CONNECTIONS),

    /** Answers are kept until the program says that it has them; a driver lacks 256 at most. */
    ANSWER_BYTES_PER_CLIENT(
            512 << 10, "bytes of the answers that it keeps for a program", SqlState.PROGRAM_LIMIT),

    /** The answers of one user have no more room than is left. */
    ANSWER_BYTES_PER_GROUP(
            64 << 20, "bytes of the answers that it keeps for all", SqlState.PROGRAM_LIMIT);

    private final long value;
    private final String meaning;
    private final String beyond;

    ServerLimits(long value, String meaning, String beyond) {
        this.value = value;
        this.meaning = meaning;
        this.beyond = beyond;
    }

    /** The limit; the largest, or with MIN the smallest, value that is still taken. */
    public long value() {
        return value;
    }

    /** The limit as an int. */
    public int asInt() {
        return Math.toIntExact(value);
    }

    /** What is limited, in which unit; reads behind the value. */
    public String meaning() {
        return meaning;
    }

    /** What happens beyond it: an SQLSTATE, how the connection ends. */
    public String beyond() {
        return beyond;
    }
}
