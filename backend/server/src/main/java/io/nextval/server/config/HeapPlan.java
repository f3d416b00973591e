package io.nextval.server.config;

/**
 * How a node divides a heap; {@code docs/operate/sizing.md} shows the result. After a fixed part
 * for the JVM and the Raft logs, the rest goes to:
 *
 * <pre>
 *   40 %  data: sequences, keys, accounts, comments, grants, users
 *   10 %  bookkeeping: clients, recorded answers, tasks, dropped names
 *   20 %  the two queries that run at a time
 *   15 %  requests under way and unread replies
 *   15 %  copies of what changes while a snapshot is saved, and the garbage collector
 * </pre>
 *
 * <p>The users of the gateway may take another 15 %. That overcommits the three transient shares,
 * which are rarely full at the same time.
 *
 * <p>The first two reach the replicated state only through the log, so this plan can change between
 * versions.
 *
 * @param heapBytes as {@link Runtime#maxMemory} reports it
 */
public record HeapPlan(long heapBytes) {
    /** The plan for this JVM's whole heap. */
    public static final HeapPlan OF_JVM = new HeapPlan(Runtime.getRuntime().maxMemory());

    private static final long FIXED_BYTES = 32 << 20;

    /** Ratis' cache of log segments, and unpacked pages of accounts. */
    private static final long FIXED_BYTES_PER_GROUP = 8 << 20;

    /** The limits on requests are set before the groups are known; three nodes have four. */
    private static final int USUAL_GROUPS = 4;

    /** A connection may buffer a frame of 64 KiB outside the heap, where the JVM allows as much. */
    private static final long BYTES_PER_CONNECTION = 96 << 10;

    /** A gateway's client without its links. */
    private static final long BYTES_PER_GATEWAY_USER = 12 << 10;

    /** Both ends of a link from a gateway to a node. */
    private static final long BYTES_PER_LINK = 12 << 10;

    private static final long BYTES_PER_TLS_LINK = 32 << 10;

    /** Enough for a few of the longest statements. */
    private static final long STATEMENT_BYTES_MIN = 8 << 20;

    /** Returns a node's plan; an embedded node leaves half of the heap to its application. */
    public static HeapPlan ofNode(boolean embedded) {
        return embedded ? new HeapPlan(OF_JVM.heapBytes / 2) : OF_JVM;
    }

    /** The limit on the data of all groups together; the catalog counts as a group. */
    public long dataBytes(int groups) {
        return percent(40, groups);
    }

    /** The limit on the bookkeeping of each group. */
    public long sideBytes(int groups) {
        return percent(10, groups) / groups;
    }

    /** The limit on the rows that one query holds. */
    public long queryBytes() {
        return Math.min(percent(10, USUAL_GROUPS), ServerLimits.QUERY_BYTES.value());
    }

    /** The limit on large requests under way; the largest frame always fits. */
    public long largeRequestBytes() {
        long least = ServerLimits.FRAME_BYTES.value() * 5 / 4;
        return within(least, percent(6, USUAL_GROUPS), ServerLimits.LARGE_FRAMES_BYTES);
    }

    /**
     * The limit on statements under way at the client port; and, each by itself, on what the
     * sessions of the PostgreSQL port keep and on the results that they have not sent yet.
     */
    public long statementBytes() {
        return Math.max(STATEMENT_BYTES_MIN, percent(4, USUAL_GROUPS));
    }

    /** How many characters of SQL a cache may hold parsed or planned, at some 50 bytes each. */
    public long cachedSqlChars() {
        return heapBytes / 4_096;
    }

    /** The limit on replies that clients leave unread; the largest reply always fits. */
    public long unreadReplyBytes() {
        long least = ServerLimits.FRAME_BYTES.value();
        return within(least, percent(5, USUAL_GROUPS), ServerLimits.UNREAD_REPLIES_BYTES);
    }

    /** The limit on the connections of one port. */
    public int connections() {
        return (int) Math.min(heapBytes / BYTES_PER_CONNECTION, ServerLimits.CONNECTIONS.value());
    }

    /** The limit on the connections that the client port forwards: a quarter of all. */
    public int forwardedConnections() {
        return (int) Math.min(connections() / 4, ServerLimits.FORWARDED_CONNECTIONS.value());
    }

    /**
     * The limit on the users that the PostgreSQL and HTTP ports serve at a time. A user may have a
     * link to each node, and all gateways together leave a quarter of a client port's connections
     * free.
     */
    public int gatewayUsers(int nodes, boolean tls) {
        long bytes = BYTES_PER_GATEWAY_USER + nodes * (tls ? BYTES_PER_TLS_LINK : BYTES_PER_LINK);
        return (int) Math.min(percent(15, USUAL_GROUPS) / bytes, connections() * 3 / 4 / nodes);
    }

    private static long within(long least, long bytes, ServerLimits most) {
        return Math.min(Math.max(least, bytes), most.value());
    }

    private long percent(int percent, int groups) {
        long rest = heapBytes - FIXED_BYTES - groups * FIXED_BYTES_PER_GROUP;
        return Math.max(rest, heapBytes / 4) / 100 * percent;
    }
}
