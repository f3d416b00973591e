package io.nextval.client.sequences;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.CallWindow;
import io.nextval.client.cluster.Combiner;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.WakeList;
import io.nextval.client.writes.ExactlyOnceCall;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Reserved;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The callers that wait for the next values of one sequence. Those that are queued when the {@link
 * Combiner} sends a round share one request, and get its values in arrival order. Thread-safe;
 * nothing blocks under the lock.
 *
 * <p>The sequence has one request at a time. So an outage leaves the outcome unknown only for the
 * callers of that request, and takes one thread for its retries.
 *
 * <p><b>Invariant:</b> while a caller waits, exactly one of these holds: the queue is {@code
 * submitted} to a window and its combiner, a combiner's worker has {@code sent} the request, or one
 * of its callers is the {@code drivingCaller}, which sends and retries the request on its own
 * thread. Only that worker or that caller touches the call. A caller never joins a request that may
 * have been sent, so its value is drawn after its call began.
 */
public final class DrawQueue implements Combiner.Call {

    /** Far below what a sequence with accounts issues at once. */
    private static final int VALUES_MAX = 10_000;

    private static final String LIMIT_EXCEEDED = "54000";

    /** Not a monitor, which would pin the carriers of virtual threads on Java 21. */
    private final ReentrantLock lock = new ReentrantLock();

    private final SequenceHandle sequence;
    private final Deque<WaitingCaller> queued = new ArrayDeque<>(1);
    private List<WaitingCaller> callers = List.of();
    private @Nullable ExactlyOnceCall call;

    private boolean submitted;

    /** The request's place in its group's window; a lone caller needs none. */
    private CallWindow.@Nullable Place place;

    /** How many of the next callers get a request of their own. */
    private int separately;

    private @Nullable Exchange sent;
    private @Nullable WaitingCaller drivingCaller;

    DrawQueue(SequenceHandle sequence) {
        this.sequence = sequence;
    }

    /** Waits for a grant of one value. */
    Granted next(Deadline deadline) throws ClientException {
        BlockedCaller caller = new BlockedCaller(deadline);
        Combiner combiner = combiner();
        if (combiner == null || !beginAlone(caller, combiner)) {
            add(caller);
            return caller.await(this);
        }
        try {
            return caller.await(this);
        } finally {
            combiner.endBypass();
        }
    }

    private boolean beginAlone(BlockedCaller caller, Combiner combiner) {
        if (!combiner.bypass()) {
            return false;
        }
        lock.lock();
        try {
            if (isIdle()) {
                caller.queued = true;
                queued.add(caller);
                formRequest();
                appoint(caller, new WakeList());
                return true;
            }
        } finally {
            lock.unlock();
        }
        combiner.endBypass();
        return false;
    }

    public void add(WaitingCaller caller) {
        lock.lock();
        try {
            caller.queued = true;
            queued.add(caller);
            if (isIdle()) {
                proceed(new WakeList()); // wakes at most this caller
            } else if (drivingCaller != null || waitsForPlace()) {
                caller.mayWaitLong();
            }
        } finally {
            lock.unlock();
        }
        Combiner combiner = combiner();
        if (combiner != null) {
            combiner.arrived();
        }
    }

    private boolean waitsForPlace() {
        return place != null && !place.isAdmitted();
    }

    private boolean isIdle() {
        return !submitted && call == null;
    }

    private @Nullable Combiner combiner() {
        GroupRoute group = sequence.cluster().groupOf(sequence.slot());
        return group == null ? null : group.combiner();
    }

    /** Ends the request, if there is one, and sees to the queued callers. */
    private void proceed(WakeList wakes) {
        call = null;
        sent = null;
        drivingCaller = null;
        callers = List.of();
        if (place != null) {
            place.close();
            place = null;
        }
        if (queued.isEmpty()) {
            return;
        }
        GroupRoute group = sequence.cluster().groupOf(sequence.slot());
        if (group == null) {
            formRequest();
            appoint(mostUrgent(), wakes);
        } else {
            submitted = true;
            place = group.window().enter(sequence.slot(), () -> group.combiner().submit(this));
            if (waitsForPlace()) {
                queued.forEach(WaitingCaller::mayWaitLong);
            }
        }
    }

    private void formRequest() {
        long requested = 0;
        int most = separately > 0 ? 1 : Math.min(queued.size(), VALUES_MAX);
        separately = Math.max(0, separately - 1);
        callers = new ArrayList<>(most);
        while (callers.size() < most && requested < VALUES_MAX) {
            WaitingCaller caller = queued.remove();
            caller.queued = false;
            callers.add(caller);
            requested += caller.count;
        }
        call = new ExactlyOnceCall(sequence.cluster(), new NextRequest(sequence, requested, false));
    }

    @Override
    public @Nullable Exchange send(WakeList wakes) {
        lock.lock();
        try {
            submitted = false;
            if (queued.isEmpty()) {
                proceed(wakes);
                return null;
            }
            formRequest();
            sent = requireNonNull(call).offer();
            if (sent == null) {
                appoint(mostUrgent(), wakes);
            }
            return sent;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int release(Exchange exchange, WakeList wakes) {
        lock.lock();
        try {
            if (exchange != sent) {
                return 0; // a caller has taken the request at its deadline
            }
            Frame reply = exchange.reply();
            if (reply instanceof Granted || reply instanceof Reserved) {
                int answered = callers.size();
                requireNonNull(call).acknowledge();
                distribute(reply, wakes);
                return answered;
            }
            appoint(mostUrgent(), wakes);
            return 0;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The waiting caller with the earliest deadline, or else any, which then gives the request up.
     */
    private WaitingCaller mostUrgent() {
        WaitingCaller first = callers.get(0);
        for (WaitingCaller caller : callers) {
            first =
                    caller.isWaiting()
                                    && (!first.isWaiting() || caller.endNanos - first.endNanos < 0)
                            ? caller
                            : first;
        }
        return first;
    }

    private void appoint(WaitingCaller caller, WakeList wakes) {
        requireNonNull(call).leave();
        sent = null;
        drivingCaller = caller;
        queued.forEach(WaitingCaller::mayWaitLong);
        caller.wakeToDrive(wakes);
    }

    /** Retries the request on the caller's thread, until it ends or the caller times out. */
    public void drive(WaitingCaller caller) {
        ExactlyOnceCall driven;
        lock.lock();
        try {
            driven = requireNonNull(call);
        } finally {
            lock.unlock();
        }
        Frame reply = null;
        ClientException failure = null;
        try {
            reply = driven.run(caller.deadline);
        } catch (ClientException e) {
            failure = e;
        } catch (RuntimeException | Error e) {
            failure = ClientException.internal(e);
        }
        WakeList wakes = new WakeList();
        lock.lock();
        try {
            if (failure != null) {
                fail(failure, wakes);
            } else if (reply == null) {
                leave(caller, driven, wakes);
            } else {
                distribute(reply, wakes);
            }
        } finally {
            lock.unlock();
        }
        wakes.wakeAll();
    }

    /**
     * Passes on a request that may have been executed. Any other is given up, and loses no value.
     */
    private void leave(WaitingCaller caller, ExactlyOnceCall driven, WakeList wakes) {
        boolean unknown = driven.outcomeUnknown();
        ClientException timeout =
                sequence.noAnswer(caller.deadline.timeoutNanos(), driven, unknown);
        WaitingCaller successor =
                callers.stream()
                        .filter(other -> other != caller && other.isWaiting())
                        .min((a, b) -> Long.signum(a.endNanos - b.endNanos))
                        .orElse(null);
        if (unknown && successor != null) {
            caller.fail(timeout);
            appoint(successor, wakes);
            return;
        }
        Frame late = driven.giveUp();
        if (late instanceof Granted || late instanceof Reserved) {
            distribute(late, wakes);
        } else {
            caller.fail(timeout);
            requeue(0, wakes);
        }
    }

    /**
     * Callers for which the sequence had no value left ask again, and get its definite response.
     */
    private void distribute(Frame reply, WakeList wakes) {
        Granted granted = sequence.granted(reply);
        if (callers.size() > 1
                && reply instanceof Failure failure
                && failure.sqlState().equals(LIMIT_EXCEEDED)) {
            // A quota that refuses all values may still allow some.
            separately = callers.size();
            requeue(0, wakes);
            return;
        } else if (granted == null || granted.count() < 1) {
            fail(ClientException.of(reply), wakes);
            return;
        }
        sequence.drew(granted.sequenceId());
        List<Notice> notices = granted.notices();
        int served = 0;
        for (long from = 0; from < granted.count(); served++) {
            WaitingCaller caller = callers.get(served);
            if (caller.isWaiting()) {
                caller.complete(
                        granted,
                        from,
                        (int) Math.min(caller.count, granted.count() - from),
                        notices);
                caller.wake(wakes);
                notices = List.of(); // only the first caller is warned
            }
            from += caller.count;
        }
        requeue(served, wakes);
    }

    private void requeue(int from, WakeList wakes) {
        for (int i = callers.size() - 1; i >= from; i--) {
            WaitingCaller caller = callers.get(i);
            if (caller.isWaiting()) {
                caller.queued = true;
                queued.addFirst(caller);
            }
        }
        proceed(wakes);
    }

    private void fail(ClientException failure, WakeList wakes) {
        for (WaitingCaller caller : callers) {
            caller.fail(failure);
            caller.wake(wakes);
        }
        proceed(wakes);
    }

    /** Removes a caller for which no request has been made; returns false for any other. */
    public boolean withdraw(WaitingCaller caller) {
        lock.lock();
        try {
            boolean unsent = caller.queued && queued.remove(caller);
            caller.queued = false;
            return unsent;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Fails a caller at its deadline. If no other caller drives its request, it drives it for a
     * last moment instead, so that the client notices an unresponsive node even with short
     * timeouts.
     */
    public void timedOut(WaitingCaller caller) {
        lock.lock();
        try {
            long timeout = caller.deadline.timeoutNanos();
            if (!caller.isWaiting() || caller == drivingCaller) {
                return;
            } else if (withdraw(caller)) {
                caller.fail(
                        sequence.noAnswer(
                                timeout,
                                "earlier requests for this sequence are still in flight",
                                false));
            } else if (drivingCaller == null) {
                appoint(caller, new WakeList());
            } else {
                caller.fail(sequence.noAnswer(timeout, "no reply yet", true));
            }
        } finally {
            lock.unlock();
        }
    }
}
