package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.blocks.Waiters.Waiter;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The blocks of one sequence that this JVM has reserved. All clients of the cluster share them,
 * each through its own {@link BlockTaker}. Thread-safe.
 *
 * <p>It guarantees that no value is issued twice; that a call which returned before another call in
 * this JVM began has the earlier value; and that a call which began after a block's lease expired
 * gets no value from that block. The reasons:
 *
 * <ul>
 *   <li><b>Uniqueness.</b> A caller claims an index of a block atomically, and the reservations of
 *       a sequence do not overlap.
 *   <li><b>Lease.</b> A caller checks the lease after its claim. If the thread or the whole process
 *       pauses past the expiry before that check, the caller discards the value. If it pauses after
 *       the check, its call began during the lease. The lease is counted from before the request
 *       was first sent, so it expires no later than the server assumes. The caller that reserved a
 *       block skips the check, because its call began before the reservation.
 *   <li><b>Order.</b> {@code current} only advances to a block that was reserved later: one
 *       reservation is in flight at a time, and {@code following} is in reservation order. A value
 *       that was drawn directly from a server may be later than some reserved values and earlier
 *       than others, and the driver cannot tell which. So before such a value is returned, {@link
 *       #passed} discards all blocks and invalidates the reservation in flight; any later
 *       reservation has later values. A call that still claims from a discarded block began before
 *       the discard. A reservation that was overtaken, because another client stopped waiting for
 *       it, is treated like a direct draw.
 *   <li><b>Trust.</b> A client takes values only from blocks that it {@linkplain BlockTaker#trusts
 *       trusts}. A new block is not added while an earlier block still has enough values and the
 *       client that reserved the earlier one does not trust the new one.
 * </ul>
 *
 * <p>A definite error of a reservation is shared only with the callers of the same client that were
 * already waiting when the request began. It may not apply to the user of another client, or to a
 * later caller, which may have seen its cause removed.
 */
public final class BlockCache {
    /** One reservation request; {@code passes} is the value of that counter when it began. */
    private record Attempt(long number, BlockTaker by, long values, long passes, long beganNanos) {}

    private final long patienceNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Block current = Block.NONE;
    private volatile long cache = 1;

    /** Whether a reservation was ever requested; set before the first request is sent. */
    private volatile boolean reserves;

    // The lock guards the following fields and every write of current.
    private final Pace pace = new Pace();
    private final Deque<Block> following = new ArrayDeque<>(2);
    private @Nullable ClientException failure;
    private @Nullable Attempt failed;
    private @Nullable Attempt inFlight;
    private long attempts;
    private long passes;
    private long usedBefore;
    private final Waiters waiters = new Waiters();

    public BlockCache() {
        this(BlockLimits.PATIENCE_NANOS);
    }

    /**
     * @param patienceNanos how long a caller waits for another client's reservation
     */
    BlockCache(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    Block current() {
        return current;
    }

    /** False for a strict sequence, whose values are only drawn directly. */
    boolean hasCache() {
        return cache > 1;
    }

    void cache(long values) {
        cache = Math.max(1, values);
    }

    /**
     * Discards all reserved values, because values were drawn directly. Needs no lock if nothing
     * was ever reserved: a reservation that begins from now on has later values than that draw.
     */
    void passed() {
        if (!reserves) {
            return;
        }
        lock.lock();
        try {
            pass();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes values from a block, after reserving one or waiting for one if necessary. Returns null
     * if the caller must draw them directly.
     */
    @Nullable Granted takeOrReserve(BlockTaker taker, long count, Deadline deadline)
            throws ClientException {
        return takeOrReserve(taker, count, deadline, true);
    }

    /**
     * With {@code mayDelegate}, the first reservation is made through the {@linkplain
     * BlockTaker#successor successor}, which may be a client with stricter server verification.
     */
    private @Nullable Granted takeOrReserve(
            BlockTaker taker, long count, Deadline deadline, boolean mayDelegate)
            throws ClientException {
        if (cache == 1 || count > cache) {
            return null;
        }
        Attempt attempt;
        lock.lock();
        Waiter waiter = new Waiter(taker, count, deadline, attempts);
        try {
            while (true) {
                Granted taken = cache == 1 || count > cache ? null : takeFor(waiter);
                if (taken != null || cache == 1 || count > cache) {
                    return taken;
                }
                ClientException shared = failureOf(waiter);
                if (shared != null) {
                    throw shared.at(String.valueOf(shared.getMessage()), shared.position());
                }
                if (inFlight == null) {
                    boolean permitted = mayDelegate && taker.isPermitted();
                    BlockTaker by = permitted ? taker.successor(current) : taker;
                    attempt = begin(by, current.has(count) || follows(count));
                    break;
                }
                await(inFlight, waiter);
                if (waiter.granted != null) {
                    return waiter.granted;
                }
            }
        } finally {
            if (lock.isHeldByCurrentThread()) {
                waiters.remove(waiter);
                lock.unlock();
            }
        }
        if (attempt.by() == taker) {
            return reserve(attempt, count, deadline);
        }
        try {
            long patience = Math.min(patienceNanos, deadline.leftNanos());
            Granted unused = reserve(attempt, 0, Deadline.after(patience));
        } catch (ClientException e) {
            // The other client's error need not apply to this client, which tries for itself below.
        }
        return takeOrReserve(taker, count, deadline, false);
    }

    /**
     * Reserves the next block, unless one is already queued and the client's own lease is not about
     * to expire.
     */
    void reserveAhead(BlockTaker taker) throws ClientException {
        Deadline deadline = Deadline.after(BlockLimits.AHEAD_TIMEOUT_NANOS);
        Attempt attempt;
        lock.lock();
        Waiter waiter = new Waiter(taker, 0, deadline, attempts);
        try {
            if (waiters.has(taker)) {
                return; // the first of them reserves
            }
            while (inFlight != null && inFlight.by() != taker) {
                await(inFlight, waiter);
            }
            boolean enough = follows(1);
            if (inFlight != null || cache == 1 || (enough && !taker.needsPermission())) {
                return;
            }
            attempt = begin(taker, enough || taker.successor(current) != taker);
        } finally {
            waiters.remove(waiter);
            lock.unlock();
        }
        Granted unused = reserve(attempt, 0, deadline);
    }

    /**
     * Waits, without the lock, until the waiter is woken. A waiter that was handed its values may
     * return without the lock. Overtakes another client's reservation after {@code patienceNanos},
     * because that client may be unable to reach the cluster.
     */
    private void await(Attempt awaited, Waiter waiter) throws ClientException {
        Deadline deadline = waiter.deadline;
        boolean foreign = awaited.by() != waiter.taker;
        long overdue = awaited.beganNanos() + patienceNanos;
        if (foreign && System.nanoTime() - overdue >= 0) {
            passes++;
            inFlight = null;
            waiters.serve(this::getsOutcome).wakeAll();
            return;
        } else if (deadline.isOver()) {
            throw waiter.taker.source().noValue(deadline, "a block is still being reserved");
        }
        long until = waiters.add(waiter) && foreign ? overdue : deadline.nanos();
        waiter.woken = false;
        lock.unlock();
        try {
            boolean unused = deadline.await(this, () -> waiter.woken, until);
        } finally {
            if (waiter.granted == null) {
                lock.lock();
            }
        }
    }

    private @Nullable Granted takeFor(Waiter waiter) {
        Granted taken = waiter.taker.mayTakeFrom(current) ? take(waiter.count, null) : null;
        return waiter.taker.mayTakeFrom(current) ? taken : null;
    }

    private @Nullable ClientException failureOf(Waiter waiter) {
        return failed != null && failed.by() == waiter.taker && failed.number() > waiter.arrived
                ? failure
                : null;
    }

    /** Gives the waiter its values if there are any. Returns false if it must wait on. */
    private boolean getsOutcome(Waiter waiter) {
        if (waiter.count == 0
                || cache == 1
                || waiter.count > cache
                || waiter.deadline.isCancelled()) {
            return true;
        }
        waiter.granted = takeFor(waiter);
        return waiter.granted != null || failureOf(waiter) != null;
    }

    /**
     * Starts a reservation. If it serves only to obtain the client's permission, it requests one
     * block, or a single value if another client is the successor and would not trust the block.
     */
    private Attempt begin(BlockTaker taker, boolean permissionOnly) {
        long now = System.nanoTime();
        long least = taker.successor(current) == taker ? cache : 1;
        long values =
                permissionOnly
                        ? least
                        : pace.values(cache, waiters.size() + 1L, usedBefore + current.used(), now);
        reserves = true;
        Attempt attempt = new Attempt(++attempts, taker, values, passes, now);
        inFlight = attempt;
        return attempt;
    }

    /**
     * Executes the attempt and returns {@code count} values for the caller. With 0, it only adds
     * the block to the cache.
     */
    private @Nullable Granted reserve(Attempt attempt, long count, Deadline deadline)
            throws ClientException {
        Reservation got;
        try {
            got = attempt.by().source().reserve(attempt.values(), deadline);
        } catch (ClientException e) {
            failed(attempt, e.retry() == Retry.NEVER ? e : null);
            throw e;
        } catch (RuntimeException | Error e) {
            failed(attempt, null);
            throw e;
        }
        lock.lock();
        try {
            pace.answeredAfter(System.nanoTime() - attempt.beganNanos());
            return got.values().validMillis() > 0 ? keep(attempt, got, count) : keepNothing();
        } finally {
            endAndUnlock(attempt);
        }
    }

    private void failed(Attempt attempt, @Nullable ClientException definite) {
        lock.lock();
        try {
            if (definite != null) {
                failure = definite;
                failed = attempt;
            }
        } finally {
            endAndUnlock(attempt);
        }
    }

    /** Wakes the waiters after it has unlocked, so that they do not queue for the lock. */
    private void endAndUnlock(Attempt attempt) {
        WakeList wakes;
        try {
            if (attempt.equals(inFlight)) {
                inFlight = null;
            }
            wakes = waiters.serve(this::getsOutcome);
        } finally {
            lock.unlock();
        }
        wakes.wakeAll();
    }

    /**
     * Adds a newly reserved block to the cache, and returns the earliest {@code count} values that
     * are left, from this block or an earlier one. There are three exceptions:
     *
     * <ul>
     *   <li>If a direct draw or another reservation has overtaken this one, the block is not added.
     *       Only the caller gets values from it.
     *   <li>If the caller's client does not trust an earlier block, all earlier blocks are
     *       discarded.
     *   <li>Otherwise, if an earlier block has enough values and the client that reserved it does
     *       not trust the new block, the new block is not added.
     * </ul>
     */
    private @Nullable Granted keep(Attempt attempt, Reservation got, long count) {
        cache(got.values().cache());
        BlockTaker taker = attempt.by();
        Block block = new Block(got, taker);
        taker.reserved(block);
        if (!attempt.equals(inFlight)) {
            pass();
        }
        if (passes != attempt.passes()) {
            return count > 0 && block.claim(count) == 0 ? block.granted(0, count) : null;
        }
        block.aheadAt(pace.aheadAt(block.count()));
        if (!current.isOfSequenceOf(block) || !left().allMatch(taker::trusts)) {
            drop(); // they are from another sequence of this name, or not trusted
        } else if (left().anyMatch(
                        other ->
                                other.has(Math.max(1, count))
                                        && !isTrustedByReserver(block, other))) {
            return count > 0 ? take(count, null) : null;
        }
        following.add(block);
        if (!current.has(1)) {
            move(following.remove());
        }
        return count > 0 ? take(count, block) : null;
    }

    /**
     * Takes consecutive values from the first block that has enough. A block with too few is
     * discarded only if a later one has enough. {@code fresh} was reserved for this caller, so its
     * lease is not checked.
     */
    private @Nullable Granted take(long count, @Nullable Block fresh) {
        while (true) {
            Block block = current;
            long index = block.claim(count);
            if (index >= 0 && (block == fresh || block.leftNanos() > 0)) {
                return block.granted(index, count);
            }
            boolean enough = follows(count) || (fresh != null && fresh.count() >= count);
            if (following.isEmpty() || (block.has(1) && !enough)) {
                return null;
            }
            move(following.remove());
        }
    }

    /** Returns the unexpired blocks that have values left. */
    private Stream<Block> left() {
        return Stream.concat(Stream.of(current), following.stream()).filter(block -> block.has(1));
    }

    /** Returns whether the client that reserved {@code before} trusts {@code block}. */
    private static boolean isTrustedByReserver(Block block, Block before) {
        BlockTaker other = before.reservedBy();
        return other == null || other.trusts(block);
    }

    private boolean follows(long count) {
        return following.stream().anyMatch(block -> block.has(count));
    }

    /**
     * Handles the response that the sequence has become strict. Callers draw directly from now on,
     * so the remaining blocks are discarded: their values are earlier than those draws.
     */
    private @Nullable Granted keepNothing() {
        cache(1);
        pass();
        return null;
    }

    private void pass() {
        passes++;
        drop();
    }

    private void drop() {
        following.clear();
        move(Block.NONE);
    }

    private void move(Block next) {
        usedBefore += current.used();
        current = next;
    }
}
