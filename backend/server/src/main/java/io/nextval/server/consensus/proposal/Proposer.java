package io.nextval.server.consensus.proposal;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.threads.DeferredWakeUps;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Batches the requests for one group into log entries, while this node is the group's leader.
 *
 * <p>{@link #offer} is thread-safe and never blocks. The executor {@code turns} collects the queued
 * requests and appends them to the log. It is the event loop of the Raft port, so an entry goes to
 * the followers without another thread switch. It must not be a loop that serves clients, because
 * the log may block it: on a lock, or on a full queue, whose capacity is many times {@link
 * #IN_FLIGHT_MAX}.
 *
 * <p><b>Batching without a timer.</b> While fewer than {@link #IN_FLIGHT_MAX} entries are in
 * flight, queued requests are sent as soon as their event loop has read what has arrived, so a
 * single request never waits for others. At that limit, new requests accumulate, and the next
 * completion sends them as one entry. So the batch size adapts to the load: the slower the log, the
 * larger the entries.
 *
 * <p><b>Order.</b> The queue is first in, first out, one thread drains it and one thread applies
 * the log, so the requests of one connection are applied in order of arrival. That is enough for
 * linearizability: values are assigned when the entry is applied, and only then is an answer sent.
 *
 * <p><b>Blocks.</b> Every command of the group's log passes through here, so {@link LeaderBlocks}
 * can close the blocks that it concerns. The queue pauses at a command that must wait for a block.
 *
 * <p><b>Completion.</b> An entry's {@link PendingBatch} reports one outcome: either this node has
 * applied the entry, or Ratis has failed the request. {@link PendingBatch#claimOutcome} decides the
 * race.
 */
public final class Proposer implements AutoCloseable {
    /**
     * The maximum number of entries in flight. At full load, 1, 2 and 4 performed alike; at low
     * load, 2 is better.
     */
    static final int IN_FLIGHT_MAX = Integer.getInteger("nextval.raft.inFlight", 2);

    /** The maximum number of queued requests. Further ones are refused, and are safe to retry. */
    static final int WAITING_MAX = ServerLimits.REQUESTS_PER_GROUP.asInt();

    /**
     * The maximum number of commands in an entry, which is limited to 1 MB. A typical command has
     * about 300 bytes; an entry with longer ones holds fewer.
     */
    private static final int BATCH_COMMANDS_MAX = 1_024;

    private static final int BATCH_BYTES_MAX = BATCH_COMMANDS_MAX * LargeProposals.USUAL_BYTES;

    /** An entry with this many requests marks the group as busy for {@link #BUSY_NANOS}. */
    static final int BUSY_REQUESTS_MIN = 4;

    static final long BUSY_NANOS = 25_000_000;

    /**
     * Hands an encoded entry to the log. May block; must give the batch an outcome if it cannot.
     */
    public interface Log {
        void append(byte[] entry, PendingBatch batch);
    }

    private final ConcurrentLinkedQueue<Proposal> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final LogClock clock = new LogClock();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable wakeUp = this::wake;
    private final Executor turns;
    private final Log log;
    private final LeaderBlocks blocks;
    private volatile boolean leading;
    private volatile boolean closed;
    private volatile boolean stamps;

    /** Not null while no entry is formed; it completes when none is in flight. */
    private volatile @Nullable CompletableFuture<Void> drained;

    private volatile InstantSource wallClock = InstantSource.system();
    private volatile long busyUntilNanos = System.nanoTime();

    /** {@code turns} must run its tasks one at a time, like an event loop. */
    public Proposer(Executor turns, Log log, LeaderBlocks.Replica replica) {
        this.blocks = new LeaderBlocks(replica, wakeUp);
        this.turns = turns;
        this.log = log;
    }

    /** Starts accepting requests. Called once all entries of earlier terms are applied. */
    public void lead(long stateTimeMillis) {
        clock.start(stateTimeMillis);
        leading = true;
        wake();
    }

    /** Writes the wall-clock time into every entry from now on. All nodes must support that. */
    public void stamp() {
        stamps = true;
    }

    /** Sets the source of the wall-clock time, in place of this node's clock. */
    public void stampWith(InstantSource source) {
        wallClock = source;
    }

    /** Stops accepting requests, and refuses the queued ones. */
    public void follow() {
        leading = false;
        wake();
    }

    public boolean leading() {
        return leading;
    }

    /** Whether many requests have shared an entry shortly before this time. */
    public boolean isBusy(long nowNanos) {
        return busyUntilNanos - nowNanos > 0;
    }

    /** The number of requests that wait for the log, or for a block that it is about to give. */
    public int waiting() {
        return waitingCount.get() + blocks.waiting();
    }

    public LeaderBlocks blocks() {
        return blocks;
    }

    /** The log time by this node's clock; meaningful only on a current or former leader. */
    public long logTimeMillis() {
        return clock.millis();
    }

    /** Queues a request, or refuses it at once. Never blocks. */
    public void offer(Proposal proposal) {
        int count = AdjacentProposals.count(proposal);
        if (!leading || closed) {
            proposal.notLeader();
        } else if (waitingCount.addAndGet(count) > WAITING_MAX) {
            waitingCount.addAndGet(-count);
            proposal.overloaded();
        } else {
            waiting.add(proposal);
            DeferredWakeUps.run(wakeUp);
        }
    }

    /**
     * As {@link #offer}, for requests that must be applied one directly after the other, or not at
     * all. Their commands must be small, so that they fit into one entry.
     */
    public void offerAdjacent(List<? extends Proposal> proposals) {
        offer(new AdjacentProposals(proposals));
    }

    /** Called when a batch has its outcome, so that the next entry can be sent. */
    void batchEnded() {
        inFlight.decrementAndGet();
        checkDrained();
        wake();
    }

    /**
     * Forms no entry until {@link #resume}. The future completes when all entries have their
     * outcome, so that the end of this leadership leaves no request in doubt.
     */
    public CompletableFuture<Void> drain() {
        CompletableFuture<Void> waiter = new CompletableFuture<>();
        drained = waiter;
        checkDrained();
        return waiter;
    }

    /** Checks between two turns, because a turn may be about to send an entry. */
    private void checkDrained() {
        CompletableFuture<Void> waiter = drained;
        try {
            if (waiter != null) {
                turns.execute(
                        () -> {
                            if (inFlight.get() == 0) {
                                waiter.complete(null);
                            }
                        });
            }
        } catch (RejectedExecutionException e) {
            // The node is closing.
        }
    }

    public void resume() {
        drained = null;
        wake();
    }

    private void wake() {
        if (workToDo() && scheduled.compareAndSet(false, true)) {
            try {
                turns.execute(this::turn);
            } catch (RejectedExecutionException e) {
                // The node is closing.
                scheduled.set(false);
                refuseWaiting();
            }
        }
    }

    /**
     * Clears the flag before it checks the queue, so that a later request schedules another turn.
     */
    private void turn() {
        scheduled.set(false);
        while (workToDo()) {
            if (leading && !closed) {
                send();
            } else {
                refuseWaiting();
            }
        }
    }

    private boolean workToDo() {
        if (!leading || closed) {
            return !waiting.isEmpty();
        }
        Proposal next = inFlight.get() < IN_FLIGHT_MAX && drained == null ? waiting.peek() : null;
        return next != null && !blocks.mustWait(next);
    }

    private void send() {
        List<Proposal> requests = nextRequests();
        if (requests.isEmpty()) {
            return; // refused by close()
        }
        waitingCount.addAndGet(-requests.size());
        inFlight.incrementAndGet();
        if (requests.size() >= BUSY_REQUESTS_MIN) {
            busyUntilNanos = System.nanoTime() + BUSY_NANOS;
        }
        LeaderBlocks.Entry entry = blocks.entry(requests);
        List<Command> commands = new ArrayList<>(entry.proposals().size());
        for (Proposal proposal : entry.proposals()) {
            commands.add(proposal.command());
        }
        PendingBatch batch = new PendingBatch(this, entry.proposals(), entry.term());
        long wallMillis = stamps ? Batch.stamp(wallClock.millis()) : 0;
        log.append(BatchCodec.encode(new Batch(clock.millis(), wallMillis, commands)), batch);
    }

    /** Removes the requests of the next entry from the queue. */
    private List<Proposal> nextRequests() {
        List<Proposal> requests = new ArrayList<>();
        int bytes = blocks.returnBytes();
        for (Proposal next = waiting.peek(); next != null; next = waiting.peek()) {
            AdjacentProposals several = next instanceof AdjacentProposals all ? all : null;
            int more = several == null ? LargeProposals.bytes(next.command()) : several.bytes();
            if ((!requests.isEmpty() && bytes + more > BATCH_BYTES_MAX) || blocks.mustWait(next)) {
                break;
            } else if (!waiting.remove(next)) {
                continue; // refused by close()
            } else if (several == null) {
                requests.add(next);
            } else {
                requests.addAll(several.parts());
            }
            bytes += more;
        }
        return requests;
    }

    private void refuseWaiting() {
        for (Proposal p = waiting.poll(); p != null; p = waiting.poll()) {
            waitingCount.addAndGet(-AdjacentProposals.count(p));
            p.notLeader();
        }
    }

    @Override
    public void close() {
        closed = true;
        leading = false;
        refuseWaiting();
    }
}
