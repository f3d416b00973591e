package io.nextval.server.consensus.raft;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Target;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Serves linearizable reads of a group's state on this node, whether or not it is the leader.
 * Thread-safe; only the applying thread calls {@link #applied}.
 *
 * <p>A read waits for a {@link BarrierCommand} that was proposed after the read arrived. When this
 * node applies that entry, it has applied everything that was committed, and so everything that was
 * acknowledged, before the read. This relies only on the log, so a deposed leader cannot serve
 * stale state.
 *
 * <p>One barrier is in flight at a time, and reads that arrive meanwhile share the next one. Any
 * number of reads therefore costs at most one entry per round trip. A barrier that was lost, or
 * skipped by a snapshot, is proposed again with the same number: every entry with that number is
 * later than the reads that wait for it.
 *
 * <p>A barrier names the sequences whose exact positions its reads need. The leader returns its
 * blocks of those in the barrier's entry.
 */
final class LinearizableReads {
    /** A read fails if its barrier is not applied within this time. */
    static final long TIMEOUT_MILLIS = 5_000;

    private static final long RESEND_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 100;
    private static final int THREADS_MAX = 4;

    /**
     * Completes reads and resends barriers. The common pool is unsuitable, because on two cores it
     * starts a thread per task.
     */
    private static final ThreadPoolExecutor THREADS = threads();

    /** A read, from its call until it is answered. */
    private record Read<T>(
            @Nullable Collection<SequenceName> positions,
            Function<GroupState, T> reader,
            CompletableFuture<T> result) {
        void run(GroupState state) {
            try {
                T value = reader.apply(state);
                result.completeAsync(() -> value, THREADS); // callers must not block the log
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        }
    }

    private final int group;
    private final Function<Command, CompletableFuture<Answer>> log;
    private final long id;
    private List<Read<?>> queued = new ArrayList<>();
    private List<Read<?>> inFlight = List.of();
    private long number;

    /** The number of the barrier that is awaited, 0 for none. */
    private volatile long awaited;

    LinearizableReads(int group, Function<Command, CompletableFuture<Answer>> log) {
        this(group, UUID.randomUUID().getMostSignificantBits(), log);
    }

    /**
     * @param id the reader of the barriers, which no other instance on any node may have
     */
    LinearizableReads(int group, long id, Function<Command, CompletableFuture<Answer>> log) {
        this.id = id;
        this.group = group;
        this.log = log;
    }

    private static ThreadPoolExecutor threads() {
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(
                        THREADS_MAX,
                        THREADS_MAX,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(), // bounded by READS_WAITING per group
                        DaemonThreads.named("linearizable-reads"));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /**
     * @param positions the sequences whose exact positions the reader needs; null for all
     */
    <T> CompletableFuture<T> read(
            @Nullable Collection<SequenceName> positions, Function<GroupState, T> reader) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!add(new Read<>(positions, reader, result))) {
            return CompletableFuture.failedFuture(
                    new GroupUnavailableException(group, "has too many reads waiting"));
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        var unused =
                result.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .whenComplete(
                                (value, failure) -> {
                                    if (failure instanceof TimeoutException) {
                                        answer.completeExceptionally(timedOut());
                                    } else if (failure != null) {
                                        answer.completeExceptionally(failure);
                                    } else {
                                        answer.complete(value);
                                    }
                                });
        return answer;
    }

    private GroupUnavailableException timedOut() {
        return new GroupUnavailableException(
                group,
                "did not answer within "
                        + TIMEOUT_MILLIS / 1000
                        + " s; check that a quorum of its voters is running");
    }

    private boolean add(Read<?> read) {
        BarrierCommand first;
        synchronized (this) {
            if (queued.size() >= ServerLimits.READS_WAITING.value()) {
                return false;
            }
            queued.add(read);
            if (awaited != 0) {
                return true;
            }
            first = nextBarrier();
        }
        send(first);
        return true;
    }

    /** Assigns all queued reads to a new barrier and returns it. The caller holds the lock. */
    private BarrierCommand nextBarrier() {
        inFlight = queued;
        queued = new ArrayList<>();
        number++;
        awaited = number;
        return new BarrierCommand(id, number, positionsOf(inFlight));
    }

    /** The sequences that these reads name; null for all, also if there are too many to name. */
    private static @Nullable List<Target> positionsOf(List<Read<?>> reads) {
        Set<Target> names = new LinkedHashSet<>();
        for (Read<?> read : reads) {
            Collection<SequenceName> positions = read.positions();
            if (positions == null) {
                return null;
            }
            for (SequenceName name : positions) {
                try {
                    names.add(new Target(name.schema(), name.name()));
                } catch (CommandFormatException e) {
                    // No sequence can have this name.
                }
            }
        }
        return BarrierCommand.bytes(names) > BarrierCommand.NAMES_BYTES_MAX
                ? null
                : List.copyOf(names);
    }

    private void send(BarrierCommand barrier) {
        var unused =
                log.apply(barrier)
                        .orTimeout(RESEND_MILLIS, TimeUnit.MILLISECONDS)
                        .whenComplete((answer, failure) -> checkLater(barrier, failure != null));
    }

    private void checkLater(BarrierCommand barrier, boolean failed) {
        CompletableFuture.delayedExecutor(
                        failed ? RETRY_MILLIS : RESEND_MILLIS, TimeUnit.MILLISECONDS, THREADS)
                .execute(() -> check(barrier));
    }

    private void check(BarrierCommand barrier) {
        BarrierCommand next = barrier;
        synchronized (this) {
            if (awaited != barrier.number()) {
                return;
            }
            inFlight.removeIf(read -> read.result().isDone());
            if (inFlight.isEmpty()) {
                awaited = 0;
                if (queued.isEmpty()) {
                    return;
                }
                next = nextBarrier();
            }
        }
        send(next);
    }

    /** Runs the waiting reads if the applied entry contains their barrier. */
    void applied(Batch batch, GroupState state) {
        long barrier = awaited;
        if (barrier != 0) {
            findBarrier(barrier, batch, state);
        }
    }

    private void findBarrier(long barrier, Batch batch, GroupState state) {
        for (Command command : batch.commands()) {
            if (command instanceof BarrierCommand b && b.reader() == id && b.number() == barrier) {
                barrierApplied(barrier, state);
                return;
            }
        }
    }

    private void barrierApplied(long barrier, GroupState state) {
        List<Read<?>> ready;
        BarrierCommand next = null;
        synchronized (this) {
            if (awaited != barrier) {
                return;
            }
            ready = inFlight;
            inFlight = List.of();
            awaited = 0;
            if (!queued.isEmpty()) {
                next = nextBarrier();
            }
        }
        for (Read<?> read : ready) {
            read.run(state);
        }
        if (next != null) {
            send(next);
        }
    }
}
