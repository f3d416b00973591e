package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.Peer;
import io.nextval.client.settings.Assurance;
import io.nextval.wire.Granted;
import io.nextval.wire.Reserved;
import io.nextval.wire.Retry;

import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A server-side sequence, with a gate that can block reservations. */
final class ScriptedSequence implements BlockSource {
    private static final BlockServer SERVER =
            new BlockServer(new Peer("n1", new UUID(1, 1), "open"), Assurance.NONE);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition opened = lock.newCondition();
    private final AtomicInteger reservations = new AtomicInteger();
    private final AtomicInteger ahead = new AtomicInteger();
    private final AtomicInteger draws = new AtomicInteger();
    private final AtomicInteger held = new AtomicInteger();
    private final BlockCache shared;
    private final BlockTaker cache;
    private long id = 7;
    private long next;
    private long last;
    private final long increment;
    private long validMillis = 60_000;
    private long size;
    private boolean shut;
    private boolean ended;
    private volatile long largest;

    /** Creates a sequence with its own background threads, as if it were its client's only one. */
    ScriptedSequence(long first, long last, long increment, long size) {
        this(first, last, increment, size, new AheadThreads());
    }

    ScriptedSequence(long first, long last, long increment, long size, AheadThreads threads) {
        this(first, last, increment, size, threads, new BlockCache());
    }

    private ScriptedSequence(
            long first,
            long last,
            long increment,
            long size,
            AheadThreads threads,
            BlockCache shared) {
        this.shared = shared;
        this.cache = new BlockTaker(shared, this, threads);
        this.next = first;
        this.last = last;
        this.increment = increment;
        this.size = size;
        cache.cache(size);
    }

    static ScriptedSequence ascending(long size) {
        return new ScriptedSequence(1, Long.MAX_VALUE, 1, size);
    }

    /**
     * Creates a sequence whose clients wait at most {@code nanos} for each other's reservations.
     */
    static ScriptedSequence ofImpatient(long size, long nanos) {
        BlockCache shared = new BlockCache(nanos);
        return new ScriptedSequence(1, Long.MAX_VALUE, 1, size, new AheadThreads(), shared);
    }

    /** What all clients of this sequence share. */
    BlockCache shared() {
        return shared;
    }

    BlockTaker cache() {
        return cache;
    }

    void validFor(long millis) {
        run(() -> validMillis = millis);
    }

    /** As ALTER … CACHE 1 does: reservations return no values. */
    void turnStrict() {
        run(() -> size = 1);
    }

    void restart(long first) {
        run(() -> next = first);
    }

    /** As DROP and CREATE do. */
    void recreate(long newId, long first) {
        run(
                () -> {
                    id = newId;
                    next = first;
                });
    }

    /** As ALTER … MAXVALUE does. */
    void extend(long value) {
        run(
                () -> {
                    last = value;
                    ended = false;
                });
    }

    /** Closes the gate: reservations block before they are executed. */
    void shut() {
        run(() -> shut = true);
    }

    void open() {
        run(() -> shut = false);
    }

    /** The reservations that are blocked at the gate. */
    int held() {
        return held.get();
    }

    int reservations() {
        return reservations.get();
    }

    /** The reservations that were started in the background. */
    int ahead() {
        return ahead.get();
    }

    int draws() {
        return draws.get();
    }

    /** The most values that one reservation requested. */
    long largest() {
        return largest;
    }

    @Override
    public Reservation reserve(long count, Deadline deadline) throws ClientException {
        long nanos = System.nanoTime();
        long millis = System.currentTimeMillis();
        reservations.incrementAndGet();
        if (Thread.currentThread().getName().equals("nextval-reserve-ahead")) {
            ahead.incrementAndGet();
        }
        lock.lock();
        try {
            held.incrementAndGet();
            while (shut) {
                long left = deadline.leftNanos();
                if (left <= 0) {
                    throw noValue(deadline, "no reply");
                }
                opened.await(Math.min(left, 1_000_000), TimeUnit.NANOSECONDS);
            }
            largest = Math.max(largest, count);
            boolean strict = size == 1;
            return new Reservation(
                    strict ? new Reserved(id, 0, 0, increment, 0, 1) : block(count),
                    nanos,
                    millis,
                    Restores.OF_THE_JVM.count(),
                    SERVER);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted while the driver talks to a server", e);
        } finally {
            held.decrementAndGet();
            lock.unlock();
        }
    }

    @Override
    public long draw(Deadline deadline) throws ClientException {
        return draw(1, deadline).first();
    }

    @Override
    public Granted draw(long count, Deadline deadline) throws ClientException {
        draws.incrementAndGet();
        Granted taken;
        lock.lock();
        try {
            taken = take(count);
        } finally {
            lock.unlock();
        }
        cache.passed();
        return taken;
    }

    @Override
    public boolean trusts(BlockServer server) {
        return true;
    }

    @Override
    public ClientException noValue(Deadline deadline, String reason) {
        return new ClientException(ClientException.NO_ANSWER, Retry.SAFE, reason);
    }

    private Reserved block(long count) throws ClientException {
        Granted taken = take(Math.min(count, left()));
        return new Reserved(id, taken.first(), taken.count(), increment, validMillis, size);
    }

    private long left() {
        long steps = (last - next) / increment;
        return steps < 0 || steps == Long.MAX_VALUE ? Long.MAX_VALUE : steps + 1;
    }

    private Granted take(long count) throws ClientException {
        if (ended || left() < count || count == 0) {
            throw new ClientException("2200H", Retry.NEVER, "reached the last value " + last);
        }
        Granted taken = new Granted(id, next, count, increment, null);
        ended = left() == count;
        next += count * increment;
        return taken;
    }

    private void run(Runnable change) {
        lock.lock();
        try {
            change.run();
            opened.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
