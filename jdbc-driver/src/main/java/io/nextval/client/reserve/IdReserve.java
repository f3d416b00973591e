package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.IdWait;
import io.nextval.client.blocks.Restores;
import io.nextval.client.connection.Checkpoints;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;

/**
 * The values of one sequence that the JVM has drawn ahead. Thread-safe; no call to the cluster is
 * made under the lock.
 *
 * <p><b>Invariant:</b> each value in the stock was drawn once, by this JVM, and after all values
 * that were taken before it. One draw runs at a time, so the runs arrive in their order. A discard
 * starts a new generation, and drops the values of a draw that began in an earlier one, because
 * they may be from before the change that caused the discard.
 *
 * <p>Only a take starts a refill, so an idle JVM draws nothing. A refill is repeated until the
 * cluster answers. Nothing is drawn ahead until the catalog has shown a plain sequence. Other
 * sequences get one allocation at a time, on demand.
 */
public final class IdReserve {
    /** The timeout of a call in the background. A failover takes less. */
    static final long FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * A reserve that is in use draws at least this often, to notice that its sequence went back.
     */
    private static final long DRAW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How long the last generator waits for a running refill when it closes. */
    private static final long RETIRE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final String EXHAUSTED = "2200H";

    /** One draw, for which other threads may wait. */
    private record Refill(
            long count, long generation, long begunNanos, CompletableFuture<Void> done) {}

    private final SequenceHandle sequence;
    private final ReserveSettings settings;
    private final ReserveGroup group;
    private final boolean ofGenerator;
    private final Runnable background = this::refillInBackground;
    private final ReentrantLock lock = new ReentrantLock();

    // The lock guards what follows.
    private final Stock stock;
    private @Nullable Refill refill;
    private SequenceFacts facts = SequenceFacts.UNKNOWN;
    private boolean needsFacts = true;
    private boolean inNextCatalogRead;
    private int allocation = 1;
    private long refilledNanos;
    private long position;
    private long largestIncrement;
    private long generation;
    private long restores = Restores.OF_THE_JVM.count();
    private int changes;
    private String failure = "another thread is drawing";

    /** Whether an active reserve has failed to refill, and no draw has succeeded since. */
    private boolean cannotRefill;

    private volatile boolean retired;

    /** The most values to hold; 0 if the sequence gets no reserve. Written under the lock. */
    private volatile long most;

    /**
     * @param ofGenerator false if any threads may draw at once, which must then not take turns at a
     *     sequence that gets no reserve
     * @param sinceNanos when the client began to use ids
     */
    IdReserve(
            SequenceHandle sequence,
            ReserveSettings settings,
            ReserveGroup group,
            boolean ofGenerator,
            long sinceNanos) {
        this.sequence = sequence;
        this.settings = settings;
        this.group = group;
        this.ofGenerator = ofGenerator;
        this.changes = sequence.cluster().changes(sequence.slot());
        this.refilledNanos = System.nanoTime();
        this.stock = new Stock(settings.timeNanos(), sinceNanos);
    }

    /** Returns whether values are drawn ahead. */
    public boolean isActive() {
        return most > 0;
    }

    /** Returns the next value without waiting; null if none is left. */
    @Nullable Granted poll(int allocation) {
        lock.lock();
        try {
            noticeChanges();
            this.allocation = Math.max(this.allocation, allocation);
            long now = System.nanoTime();
            Granted value = stock.take(now);
            if (value != null) {
                if (group.log().isReported() && stock.isLow(most)) {
                    group.log().runsLow(this, () -> level(now));
                }
                used(now);
            }
            return value;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the next value, and waits for it if none is left.
     *
     * @param allocation how many values to draw at least
     */
    public Granted take(int allocation, Deadline deadline) throws ClientException {
        Granted value = poll(allocation);
        return value != null ? value : IdWait.run(this, () -> await(allocation, deadline));
    }

    private Granted await(int allocation, Deadline deadline) throws ClientException {
        IdWait.needs(sequence.cluster().groupOf(sequence.slot()));
        while (allocation > 1 || isActive() || (ofGenerator && settings.timeNanos() > 0)) {
            refillNow(true, deadline);
            Granted value = poll(allocation);
            if (value != null) {
                return value;
            }
        }
        Granted value = sequence.nextOne(deadline);
        drewDirectly(value);
        return value;
    }

    /** Counts values that were drawn past the reserve. Later ones must not be lower than these. */
    public void drewDirectly(Granted values) {
        lock.lock();
        try {
            long now = System.nanoTime();
            if (cannotRefill && most == 0) { // the cause of a refusal has gone
                drawsAgain();
                needsFacts = true;
            }
            if (most > 0 || stock.size() > 0) {
                generation++;
            }
            if (stock.size() > 0) {
                stock.discard(now);
            }
            stock.countUse(values.count(), now);
            moveTo(values);
            used(now);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Draws once for a new generator, to find out whether the sequence has changed. A reserve that
     * outlasts an outage does that in the background.
     */
    void verify(Deadline deadline) throws ClientException {
        if (!isActive()) {
            refillNow(false, deadline);
            return;
        }
        lock.lock();
        try {
            refilledNanos = System.nanoTime() - DRAW_NANOS;
        } finally {
            lock.unlock();
        }
    }

    /** Draws on this thread, or waits for the draw that is running. */
    private void refillNow(boolean ifEmpty, Deadline deadline) throws ClientException {
        Refill running;
        boolean own;
        String reason;
        lock.lock();
        try {
            noticeChanges();
            if (ifEmpty == (stock.size() > 0)) {
                return;
            }
            long now = System.nanoTime();
            group.log().tellWaiter(now);
            own = refill == null;
            running = refill == null ? begin(now) : refill;
            reason = failure;
        } finally {
            lock.unlock();
        }
        if (own) {
            run(running, deadline);
        } else if (!deadline.await(running.done())) {
            throw sequence.noValue(deadline, reason);
        }
    }

    /** Starts the background work that is due after a take. */
    private void used(long now) {
        if (retired || settings.timeNanos() == 0) {
            return;
        }
        if (!inNextCatalogRead) {
            inNextCatalogRead = true;
            group.catalog().include(this);
        }
        if (needsFacts) {
            needsFacts = false;
            group.catalog().readSoon(now);
        }
        group.catalog().readIfDue(now);
        refillIfDue(now);
    }

    private void refillIfDue(long now) {
        if (isDue(now)) {
            group.refills().add(this, background);
        }
    }

    private boolean isDue(long now) {
        long since = now - refilledNanos;
        return refill == null
                && (stock.isDue(most, since) || (most > 0 && since >= DRAW_NANOS))
                && !isRetired();
    }

    private void refillInBackground() {
        if (isRetired()) {
            return;
        }
        group.log().pauseIfFailing();
        if (!Checkpoints.tryBeginWork()) {
            return; // a later take tries again
        }
        try {
            Refill due = beginIfDue();
            if (due != null) {
                run(due, Deadline.after(FAILOVER_NANOS));
            }
        } catch (ClientException e) {
            // OutageLog has recorded it. A caller gets the error once the stock is empty.
        } finally {
            Checkpoints.endWork();
        }
    }

    private @Nullable Refill beginIfDue() {
        lock.lock();
        try {
            noticeChanges();
            long now = System.nanoTime();
            return isDue(now) ? begin(now) : null;
        } finally {
            lock.unlock();
        }
    }

    private Refill begin(long now) {
        long count = stock.missing(most, allocation);
        Refill next = new Refill(count, generation, now, new CompletableFuture<>());
        refill = next;
        return next;
    }

    private void run(Refill running, Deadline deadline) throws ClientException {
        try {
            store(running, draw(running.count(), deadline));
        } catch (ClientException e) {
            failed(running, e, deadline.isCancelled());
            throw e;
        } finally {
            lock.lock();
            try {
                refill = null;
                refillIfDue(System.nanoTime());
            } finally {
                lock.unlock();
            }
            running.done().complete(null);
        }
    }

    /** A draw gives all values or none, so it asks for fewer and fewer at a sequence's end. */
    private Granted draw(long count, Deadline deadline) throws ClientException {
        if (deadline.isOver()) {
            throw sequence.noValue(deadline, "the cluster has not answered earlier calls");
        }
        try {
            // A reserve replaces the blocks of a CACHE, whose leases would waste values.
            return settings.timeNanos() > 0
                    ? sequence.draw(count, deadline)
                    : sequence.next(count, deadline);
        } catch (ClientException e) {
            if (count == 1 || !e.sqlState().equals(EXHAUSTED)) {
                throw e;
            }
            return draw(count / 2, deadline);
        }
    }

    private void store(Refill running, Granted run) {
        lock.lock();
        try {
            noticeChanges();
            long now = System.nanoTime();
            refilledNanos = now;
            group.log().answered(now);
            drawsAgain();
            if (running.generation() == generation) {
                if (!stock.isContinuedBy(run)) {
                    discardLocked("it was replaced, altered or moved back");
                }
                stock.add(run);
                stock.dropSurplus(allocation, now);
                moveTo(run);
            }
        } finally {
            lock.unlock();
        }
    }

    private void drawsAgain() {
        if (cannotRefill) {
            cannotRefill = false;
            group.log().forgetRefusals();
        }
    }

    private void moveTo(Granted run) {
        position = run.value(run.count() - 1);
        largestIncrement = Math.max(largestIncrement, Math.abs(run.increment()));
        most = facts.valuesMax(settings.distanceMax(), position);
    }

    private void failed(Refill running, ClientException e, boolean cancelled) {
        lock.lock();
        try {
            long now = System.nanoTime();
            failure = String.valueOf(e.getMessage());
            boolean wasActive = isActive();
            cannotRefill |= wasActive;
            if (sequence.cluster().wasReplacedSince(running.begunNanos())) {
                discardLocked("another cluster answers at its address");
            } else if (e.sqlState().matches("42P01|3F000|42501")) {
                discardLocked(failure);
                cannotRefill &= e.sqlState().equals("42501"); // a dropped sequence needs no reserve
            }
            if (!ClientException.isNoAnswer(e.sqlState())) {
                if (wasActive && cannotRefill && !isRetired()) {
                    group.log().refused(e.sqlState(), failure, level(now));
                }
                forgetFacts(); // which ends the refills until the next periodic read of the catalog
                needsFacts = false;
            } else if (!cancelled) {
                group.log().failed(running.begunNanos(), now, failure, level(now));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Notes that a read of the catalog begins, and returns the reserve's current generation. */
    long beginCatalogRead() {
        lock.lock();
        try {
            noticeChanges();
            inNextCatalogRead = false;
            return generation;
        } finally {
            lock.unlock();
        }
    }

    /** Applies what the catalog has shown, unless the reserve was discarded during the read. */
    void learn(SequenceFacts read, long ofGeneration) {
        lock.lock();
        try {
            noticeChanges();
            if (ofGeneration != generation) {
                return;
            }
            if (facts.plain() && (!read.plain() || read.epoch() != facts.epoch())) {
                discardLocked("it was altered or moved");
            }
            facts = read;
            needsFacts = false;
            most = facts.valuesMax(settings.distanceMax(), position);
            refillIfDue(System.nanoTime());
        } finally {
            lock.unlock();
        }
    }

    private void noticeChanges() {
        long restoresNow = Restores.OF_THE_JVM.count();
        if (restoresNow != restores) {
            restores = restoresNow;
            discardLocked("a copy of this JVM may have them too");
        }
        int changesNow = sequence.cluster().changes(sequence.slot());
        if (changesNow != changes) {
            changes = changesNow;
            discardLocked("this JVM may have changed it");
        }
    }

    /** Ends the background draws, which could otherwise reach a sequence that replaces this one. */
    void retire() {
        Refill running;
        lock.lock();
        try {
            retired = true;
            group.catalog().exclude(this);
            running = refill;
        } finally {
            lock.unlock();
        }
        if (running != null) {
            boolean unused = Deadline.after(RETIRE_NANOS).await(running.done());
        }
    }

    void discard(String reason) {
        lock.lock();
        try {
            discardLocked(reason);
        } finally {
            lock.unlock();
        }
    }

    private void discardLocked(String reason) {
        generation++;
        long count = stock.discard(System.nanoTime());
        if (count > 0) {
            OutageLog.write(
                    Level.INFO,
                    "discarded %d reserved values of the Nextval sequence %s, because %s"
                            .formatted(count, sequence, reason));
        }
        forgetFacts();
    }

    private void forgetFacts() {
        facts = SequenceFacts.UNKNOWN;
        needsFacts = true;
        most = 0;
    }

    /**
     * Returns the largest increment with which values were drawn, without its sign; 0 unless the
     * reserve is active and has a value.
     */
    long reservedIncrement() {
        lock.lock();
        try {
            noticeChanges();
            return most > 0 && stock.size() > 0 ? largestIncrement : 0;
        } finally {
            lock.unlock();
        }
    }

    /** Returns how long the values last at the recent rate; infinity if none are needed. */
    double seconds() {
        lock.lock();
        try {
            if (cannotRefill && stock.size() == 0) {
                return 0;
            }
            return isActive() || cannotRefill
                    ? stock.seconds(System.nanoTime())
                    : Double.POSITIVE_INFINITY;
        } finally {
            lock.unlock();
        }
    }

    private String level(long now) {
        double seconds = stock.seconds(now);
        return "the reserve of sequence "
                + sequence
                + (stock.size() == 0
                        ? " is empty"
                        : Double.isInfinite(seconds)
                                ? " has " + stock.size() + " values"
                                : " lasts about " + (long) Math.ceil(seconds) + " s");
    }

    SequenceHandle sequence() {
        return sequence;
    }

    /** Returns whether its last generator or its client has closed. */
    boolean isRetired() {
        return retired || sequence.cluster().isClosed();
    }
}
