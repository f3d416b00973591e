package io.nextval.server.query.value;

import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;

/** The remaining budget of one query run. Not thread-safe. */
public final class Budget {
    private static final int STEPS_BETWEEN_CHECKS = 1_024;
    private static final int ROW_BYTES = 64;

    private final long endNanos;
    private final long heldBytesMax;
    private long heldBytes;
    private long retainedBytes;
    private int steps;

    public Budget(long millis, long heldBytesMax) {
        this.endNanos = System.nanoTime() + millis * 1_000_000;
        this.heldBytesMax = heldBytesMax;
    }

    /** Counts one step, such as examining a row. */
    public void step() {
        steps(1);
    }

    /** Counts steps, and throws 57014 if the query has timed out. */
    public void steps(int count) {
        steps += count;
        if (steps >= STEPS_BETWEEN_CHECKS) {
            steps = 0;
            if (System.nanoTime() - endNanos > 0) {
                throw new QueryException(
                        SqlState.QUERY_CANCELED,
                        "canceling statement due to statement timeout",
                        "queries over system views may run for "
                                + QueryLimits.RUN_MILLIS_MAX / 1000
                                + " seconds; read fewer rows");
            }
        }
    }

    /** Charges the memory of a row that is kept until the end of the run. */
    public void hold(@Nullable Object[] row) {
        heldBytes += bytes(row);
        checkMemory();
    }

    /** Counts memory that {@link #release} does not free, such as a compiled pattern. */
    public void retain(long bytes) {
        retainedBytes += bytes;
        checkMemory();
    }

    private void checkMemory() {
        if (heldBytes + retainedBytes > heldBytesMax) {
            throw new QueryException(
                    SqlState.PROGRAM_LIMIT,
                    "the query needs more memory than the "
                            + (heldBytesMax >> 20)
                            + " MB allowed per query",
                    "read fewer rows, or join on equal columns");
        }
    }

    /** Releases the memory of a row that is no longer kept. */
    public void drop(@Nullable Object[] row) {
        heldBytes -= bytes(row);
    }

    /** Returns what is held now, for {@link #release}. */
    public long held() {
        return heldBytes;
    }

    /** Releases the memory charged since {@link #held} returned this value. */
    public void release(long heldBefore) {
        heldBytes = heldBefore;
    }

    /** Estimates the memory of a row. */
    public static long bytes(@Nullable Object[] row) {
        long bytes = ROW_BYTES;
        for (Object value : row) {
            bytes += 8;
            if (value instanceof String text) {
                bytes += 40 + text.length();
            } else if (value instanceof BigDecimal number) {
                bytes += 48 + number.precision() / 2;
            } else if (value != null) {
                bytes += 16;
            }
        }
        return bytes;
    }
}
