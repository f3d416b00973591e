package io.nextval.client.blocks;

import io.nextval.client.connection.Peer;
import io.nextval.client.settings.Assurance;
import io.nextval.wire.Granted;
import io.nextval.wire.Reserved;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.UUID;

/** A run of reserved values, which are issued in order. Thread-safe. */
final class Block {
    /** A block without values. */
    static final Block NONE =
            new Block(
                    new Reservation(
                            new Reserved(0, 0, 0, 0, 0, 1),
                            0,
                            0,
                            0,
                            new BlockServer(new Peer("", new UUID(0, 0), ""), Assurance.NONE)),
                    null);

    private static final VarHandle TAKEN = MethodHandles.arrayElementVarHandle(long[].class);

    /**
     * The index of the counter in {@link #taken}. The other elements give it a cache line of its
     * own.
     */
    private static final int AT = 8;

    private final long sequenceId;
    private final long first;
    private final long count;
    private final long increment;
    private final long endNanos;
    private final long endMillis;
    private final long restores;
    private final BlockServer server;
    private final @Nullable BlockTaker reservedBy;

    /**
     * The next reservation is due when less than this remains of the lease. Unsynchronized, like
     * the next two fields.
     */
    private long lateNanos;

    /** The index at which the next reservation is due. First set before the block is published. */
    private long aheadAt = Long.MAX_VALUE;

    /** Whether the next reservation was requested. A race is harmless: it is requested twice. */
    private boolean asked;

    private final long[] taken = new long[2 * AT];

    /**
     * @param reservedBy the taker of the client that reserved the block
     */
    Block(Reservation reservation, @Nullable BlockTaker reservedBy) {
        Reserved values = reservation.values();
        this.sequenceId = values.sequenceId();
        this.first = values.first();
        this.count = values.count();
        this.increment = values.increment();
        this.restores = reservation.restores();
        this.server = reservation.server();
        this.reservedBy = reservedBy;
        long validNanos = values.validMillis() * 1_000_000L;
        this.endNanos = reservation.begunNanos() + validNanos;
        this.endMillis = reservation.begunMillis() + values.validMillis();
        this.lateNanos = validNanos / BlockLimits.VALIDITY_PARTS;
    }

    /** Claims one value for the caller and returns its index; negative if none is left. */
    long claim() {
        if (count == 0) {
            return -1;
        }
        long index = (long) TAKEN.getAndAdd(taken, AT, 1L);
        return index < count ? index : -1;
    }

    /**
     * Claims {@code wanted} consecutive values and returns the first index; negative if fewer are
     * left.
     */
    long claim(long wanted) {
        while (true) {
            long index = taken();
            if (count - index < wanted) {
                return -1;
            }
            if (TAKEN.compareAndSet(taken, AT, index, index + wanted)) {
                return index;
            }
        }
    }

    /**
     * Returns the remaining time of the lease; zero or negative if it has expired. Call this after
     * the claim.
     *
     * <p>The wall clock is checked too, because the monotonic clock stops while the machine is
     * suspended. Setting the wall clock forward expires leases early, which only loses numbers. A
     * {@linkplain Restores restore from an image} ends the lease too.
     */
    long leftNanos() {
        return leftNanos(System.nanoTime(), System.currentTimeMillis());
    }

    /** The same, by clocks that were read after the claim. */
    long leftNanos(long nowNanos, long nowMillis) {
        return nowMillis < endMillis && Restores.OF_THE_JVM.count(nowNanos, nowMillis) == restores
                ? endNanos - nowNanos
                : -1;
    }

    boolean isOfSequenceOf(Block other) {
        return sequenceId == other.sequenceId;
    }

    BlockServer server() {
        return server;
    }

    /** Null only for {@link #NONE}. */
    @Nullable BlockTaker reservedBy() {
        return reservedBy;
    }

    long value(long index) {
        return first + index * increment;
    }

    Granted granted(long index, long wanted) {
        return new Granted(sequenceId, value(index), wanted, increment, null);
    }

    /** Returns whether the caller that claimed {@code index} should request the next block. */
    boolean wantsNext(long index, long leftNanos) {
        return (index >= aheadAt || leftNanos < lateNanos) && !asked;
    }

    /** Returns whether so little of the lease remains that the next reservation is due. */
    boolean isLate(long leftNanos) {
        return leftNanos < lateNanos;
    }

    void nextIsAsked() {
        asked = true;
    }

    /**
     * Postpones the next reservation, which the caller that claimed {@code index} could not start.
     * The next attempt is due halfway through the remainder, because an attempt costs more than
     * taking a value.
     */
    void askLater(long index) {
        aheadAt = index + (count - index + 1) / 2;
        lateNanos /= 2;
        asked = false;
    }

    void aheadAt(long index) {
        aheadAt = index;
    }

    long count() {
        return count;
    }

    private long taken() {
        return (long) TAKEN.getVolatile(taken, AT);
    }

    long used() {
        return Math.min(taken(), count);
    }

    boolean has(long wanted) {
        return count - taken() >= wanted && leftNanos() > 0;
    }
}
