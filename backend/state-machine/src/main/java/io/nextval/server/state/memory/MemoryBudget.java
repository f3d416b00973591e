package io.nextval.server.state.memory;

import io.nextval.server.state.value.StateLimits;

/**
 * The memory that a group may use, as its log last set it. Part of the replicated state, so the
 * fractions here are part of the log format.
 *
 * @param heapBytes the smallest heap in the cluster, from which the leader derived the rest
 * @param dataBytes limit on the data that users keep, see {@link MemoryUsage#dataBytes}
 * @param sideBytes limit on bookkeeping, such as sessions and recorded answers; data never uses
 *     this memory, so clients can always draw numbers
 * @param ceilingBytes what {@code dataBytes} can grow to while the other groups stay as they are
 */
public record MemoryBudget(long heapBytes, long dataBytes, long sideBytes, long ceilingBytes) {
    /** Before the log has set one: only the fixed {@link StateLimits} apply. */
    public static final MemoryBudget NONE =
            new MemoryBudget(0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** Whether the log has set a budget. */
    public boolean isSet() {
        return heapBytes != 0;
    }

    /** How many clients may be registered. */
    public int clientsMax() {
        long fitting = sideBytes / 8 * 3 / HeapBytes.CLIENT;
        return (int) Math.min(fitting, StateLimits.CLIENTS_PER_GROUP_MAX);
    }

    /** Limit on the recorded answers of all clients. */
    public long answerBytesMax() {
        return Math.min(sideBytes / 4, StateLimits.ANSWER_BYTES_PER_GROUP_MAX);
    }

    /**
     * Limit on the catalog's tasks. They use the three shares below, which a catalog does not need.
     */
    public long taskBytesMax() {
        return Math.min(sideBytes / 8 * 3, StateLimits.TASK_BYTES_MAX);
    }

    /** Beyond this, each newly dropped sequence displaces the oldest remembered ones. */
    public long droppedBytesMax() {
        return sideBytes / 8;
    }

    /** Beyond this, each new database of a sequence displaces the oldest remembered ones. */
    public long databaseBytesMax() {
        return sideBytes / 8;
    }

    /** How far long reasons of void numbers may exceed the limits on data and on accounts. */
    public long reasonReserveBytes() {
        return Math.min(sideBytes / 8, StateLimits.REASON_RESERVE_BYTES_MAX);
    }
}
