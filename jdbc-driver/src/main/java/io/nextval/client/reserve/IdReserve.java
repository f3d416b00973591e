package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.IdWait;
import io.nextval.client.Threads;
import io.nextval.client.blocks.Restores;
import io.nextval.client.calls.Client;
import io.nextval.client.connection.Checkpoints;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The values of one sequence that the JVM has drawn ahead. Thread-safe; no call to the cluster is
 * made under the lock.
 *
 * <p><b>Invariant:</b> each value in the stock was drawn once, by this JVM, and after all values
 * that were taken before it. One draw runs at a time, so the runs arrive in their order. A discard
 * starts a new generation, and drops the values of a draw that began in an earlier one, because
 * they may be from before the change that caused the discard.
 *
 * <p>Only a take starts background work, so an idle JVM draws nothing. That work also reads the
 * catalog, and nothing is drawn ahead until the catalog has shown a plain sequence. Other sequences
 * get one allocation at a time, on demand.
 */
public final class IdReserve {
    /**
     * A reserve that is in use draws at least this often, to notice that its sequence went back.
     */
    private static final long DRAW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** It reads the catalog this often, to notice any other change. */
    private static final long FACTS_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long the last generator waits for a running refill when it closes. */
    private static final long RETIRE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final String EXHAUSTED = "2200H";

    /** One draw, for which other threads may wait. */
    private record Refill(long generation, long begunNanos, CompletableFuture<Void> done) {}

    private final Client client;
    private final SequenceHandle sequence;
    private final ReserveSettings settings;
    private final boolean ofGenerator;
    private final IdWait.Subject subject;
    private final ReentrantLock lock = new ReentrantLock();

    // The lock guards what follows.
    private final Stock stock;
    private final OutageLog log;
    private @Nullable Refill refill;
    private SequenceFacts facts = SequenceFacts.UNKNOWN;
    private long factsDueNanos;
    private long refilledNanos;
    private long position;
    private long generation;
    private long restores = Restores.OF_THE_JVM.count();
    private int changes;
    private boolean retired;
    private String failure = "another thread is drawing";

    /** The most values to hold; 0 if the sequence gets no reserve. Written under the lock. */
    private volatile long most;

    /**
     * @param ofGenerator false if any threads may draw at once, which must then not take turns at a
     *     sequence that gets no reserve
     */
    IdReserve(
            Client client, SequenceHandle sequence, ReserveSettings settings, boolean ofGenerator) {
        this.ofGenerator = ofGenerator;
        this.client = client;
        this.sequence = sequence;
        this.settings = settings;
        this.subject = new IdWait.Subject(OutageLog.oneLine("sequence " + sequence));
        this.log = new OutageLog(sequence.toString());
        this.changes = sequence.cluster().changes(sequence.slot());
        this.refilledNanos = System.nanoTime();
        this.factsDueNanos = refilledNanos;
        this.stock = new Stock(settings.timeNanos(), refilledNanos);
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
            long now = System.nanoTime();
            Granted value = stock.take(now);
            if (value != null) {
                log.taken(stock, now);
                refillIfDue(allocation, now);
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
        return value != null ? value : IdWait.run(subject, () -> await(allocation, deadline));
    }

    private Granted await(int allocation, Deadline deadline) throws ClientException {
        while (allocation > 1 || isActive() || (ofGenerator && settings.timeNanos() > 0)) {
            refillNow(allocation, true, deadline);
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
            if (most > 0 || stock.size() > 0) {
                generation++;
                stock.clear();
            }
            long now = System.nanoTime();
            stock.countUse(values.count(), now);
            moveTo(values);
            refillIfDue(1, now);
        } finally {
            lock.unlock();
        }
    }

    /** Draws once, so that a new generator gets no value of a sequence that has changed since. */
    void verify(int allocation, Deadline deadline) throws ClientException {
        refillNow(allocation, false, deadline);
    }

    /** Draws on this thread, or waits for the draw that is running. */
    private void refillNow(int allocation, boolean ifEmpty, Deadline deadline)
            throws ClientException {
        Refill running;
        long count = 0;
        String reason;
        lock.lock();
        try {
            noticeChanges();
            if (ifEmpty == (stock.size() > 0)) {
                return;
            }
            long now = System.nanoTime();
            log.warnWaiter(now);
            running = refill;
            if (running == null) {
                count = stock.missing(most, allocation);
                running = begin(now);
            }
            reason = failure;
        } finally {
            lock.unlock();
        }
        if (count > 0) {
            try {
                draw(running, count, deadline);
            } catch (ClientException e) {
                failed(running, e);
                throw e;
            } finally {
                end(running);
            }
        } else if (!deadline.await(running.done())) {
            throw sequence.noValue(deadline, reason);
        }
    }

    private Refill begin(long now) {
        Refill next = new Refill(generation, now, new CompletableFuture<>());
        refill = next;
        return next;
    }

    private void end(Refill ended) {
        lock.lock();
        try {
            refill = null;
        } finally {
            lock.unlock();
        }
        ended.done().complete(null);
    }

    private void refillIfDue(int allocation, long now) {
        if (retired || settings.timeNanos() == 0 || log.hasJustFailed(now)) {
            return;
        }
        if (now - factsDueNanos >= 0) {
            factsDueNanos = now + DRAW_NANOS; // in case the read fails
            boolean unused = inBackground(() -> readFacts(allocation));
        }
        long since = now - refilledNanos;
        if (refill == null && (stock.isDue(most, since) || (most > 0 && since > DRAW_NANOS))) {
            long count = stock.missing(most, allocation);
            Refill next = begin(now);
            if (!inBackground(() -> refill(next, count))) {
                refill = null;
            }
        }
    }

    /** Returns false if the work cannot start now. A later take then tries again. */
    private boolean inBackground(Runnable work) {
        if (isClosed() || !Checkpoints.tryBeginWork()) {
            return false;
        }
        try {
            Threads.execute(
                    "nextval-reserve",
                    () -> {
                        try {
                            work.run();
                        } finally {
                            Checkpoints.endWork();
                        }
                    });
            return true;
        } catch (OutOfMemoryError noThread) {
            Checkpoints.endWork();
            return false;
        }
    }

    private void refill(Refill running, long count) {
        try {
            draw(running, count, Deadline.after(IdWait.FAILOVER_NANOS));
        } catch (ClientException e) {
            failed(running, e);
        } finally {
            end(running);
        }
    }

    /**
     * Runs beside the draws, which need only the sequence's group, and must not wait for others.
     */
    private void readFacts(int allocation) {
        SequenceFacts read;
        try {
            read = SequenceFacts.read(client, sequence, Deadline.after(IdWait.FAILOVER_NANOS));
        } catch (ClientException e) {
            if (!IdWait.isOutage(e)) { // the draws report an outage
                log.noFacts(String.valueOf(e.getMessage()));
            }
            return;
        }
        lock.lock();
        try {
            if (facts.plain() && (!read.plain() || read.epoch() != facts.epoch())) {
                discardLocked("it was altered or moved");
            }
            long now = System.nanoTime();
            facts = read;
            factsDueNanos = now + FACTS_NANOS;
            most = facts.valuesMax(settings.distanceMax(), position);
            refillIfDue(allocation, now);
        } finally {
            lock.unlock();
        }
    }

    /** A draw gives all values or none, so it asks for fewer and fewer at a sequence's end. */
    private void draw(Refill running, long count, Deadline deadline) throws ClientException {
        if (deadline.isOver()) {
            throw sequence.noValue(deadline, "the cluster has not answered earlier calls");
        }
        Granted run;
        try {
            // A reserve replaces the blocks of a CACHE, whose leases would waste values.
            run =
                    settings.timeNanos() > 0
                            ? sequence.draw(count, deadline)
                            : sequence.next(count, deadline);
        } catch (ClientException e) {
            if (count == 1 || !e.sqlState().equals(EXHAUSTED)) {
                throw e;
            }
            draw(running, count / 2, deadline);
            return;
        }
        lock.lock();
        try {
            noticeChanges();
            refilledNanos = System.nanoTime();
            log.answered(refilledNanos);
            if (running.generation() == generation) {
                long dropped = stock.add(run);
                log.discarded(dropped, "it was replaced, altered or moved back");
                if (dropped > 0) {
                    forgetFacts();
                }
                moveTo(run);
            }
        } finally {
            lock.unlock();
        }
    }

    private void moveTo(Granted run) {
        position = run.value(run.count() - 1);
        most = facts.valuesMax(settings.distanceMax(), position);
    }

    private void failed(Refill running, ClientException e) {
        lock.lock();
        try {
            long now = System.nanoTime();
            failure = String.valueOf(e.getMessage());
            if (sequence.cluster().wasReplacedSince(running.begunNanos())) {
                discardLocked("another cluster answers at its address");
            } else if (e.sqlState().matches("42P01|3F000|42501")) {
                discardLocked(failure);
            }
            if (IdWait.isOutage(e)) {
                log.failed(running.begunNanos(), now, failure, stock);
            } else {
                forgetFacts(); // which ends the background draws until the catalog is read again
                factsDueNanos = now + DRAW_NANOS;
            }
        } finally {
            lock.unlock();
        }
    }

    private void noticeChanges() {
        long restoresNow = Restores.OF_THE_JVM.count();
        if (restoresNow != restores) {
            restores = restoresNow;
            discardLocked("a copy of this JVM may have them too");
            stock.forgetUse(System.nanoTime());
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
        log.discarded(stock.clear(), reason);
        forgetFacts();
    }

    private void forgetFacts() {
        facts = SequenceFacts.UNKNOWN;
        factsDueNanos = System.nanoTime();
        most = 0;
    }

    /** Returns how long the values last at the recent rate; infinity if none was used. */
    double seconds() {
        lock.lock();
        try {
            return stock.seconds(System.nanoTime());
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        return sequence.cluster().isClosed();
    }
}
