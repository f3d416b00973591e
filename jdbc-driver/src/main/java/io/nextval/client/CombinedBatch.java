package io.nextval.client;

import static java.util.Objects.requireNonNull;

import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;
import io.nextval.wire.WireException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The callers that share one request for values, in arrival order. One thread fills the batch; then
 * the {@link WaitingCaller} that leads it drives its {@link ExactlyOnceCall}. The thread that reads
 * the reply from the link distributes the values. That thread also sends the sequence's next batch,
 * which saves waiting for another thread to wake up.
 */
final class CombinedBatch implements Exchange.Receiver {
    private final Combiner combiner;
    private final SequenceHandle sequence;
    private final ExactlyOnceCall call;
    private @Nullable WaitingCaller first;
    private @Nullable WaitingCaller last;
    private int size;

    CombinedBatch(Combiner combiner, SequenceHandle sequence) {
        this.combiner = combiner;
        this.sequence = sequence;
        this.call = new ExactlyOnceCall(sequence.cluster(), new NextRequest(sequence, this), this);
    }

    int size() {
        return size;
    }

    void add(WaitingCaller waiter) {
        if (!waiter.join(this)) {
            return;
        }
        waiter.next = null;
        if (last == null) {
            first = waiter;
        } else {
            last.next = waiter;
        }
        last = waiter;
        size++;
    }

    /**
     * Sends the request if that is possible without blocking; otherwise wakes the batch's leader.
     */
    void start(@Nullable Link reading, WakeList wakes) {
        WaitingCaller leader = requireNonNull(first);
        Exchange offered = call.offer(leader.thread);
        leader.lead();
        // The leader may be driving the call from here on, so touch only the offered exchange.
        if (offered == null || !offered.link.start(offered, null) || offered.link != reading) {
            wakes.add(leader.thread);
        }
        handOverIfAbandoned(leader);
    }

    /**
     * Covers the race in which a caller times out just before it is made the leader. Without this
     * check, no thread would lead the batch or pass on the combiner's turn.
     */
    private void handOverIfAbandoned(WaitingCaller leader) {
        if (leader.isAbandoned() && leader.takeLead()) {
            ClientException unused = leaderTimedOut(leader);
        }
    }

    /**
     * Drives the request on the leader's thread. Returns true if the batch has ended, and false if
     * the leader timed out first.
     */
    boolean drive(WaitingCaller leader) {
        Frame reply;
        try {
            reply = call.run(leader.deadline);
        } catch (ClientException e) {
            fail(e);
            return true;
        } catch (RuntimeException | Error e) {
            fail(new ClientException("XX000", Retry.UNKNOWN, "internal driver error: " + e, e));
            return true;
        }
        if (reply != null && !(reply instanceof Granted)) {
            fail(RetryingCall.failure(reply));
        }
        return reply != null;
    }

    @Override
    public @Nullable Granted granted(Frame answer) {
        return sequence.granted(answer);
    }

    @Override
    public void granted(Link link, Granted granted, WakeList wakes) {
        if (granted.count() > size) {
            throw new WireException(
                    granted.count() + " values granted, but only " + size + " requested");
        }
        call.settle();
        sequence.drew(granted.sequenceId());
        int count = (int) granted.count();
        if (count == size) {
            combiner.passOn(size, link, wakes);
        }
        WaitingCaller waiter = requireNonNull(first);
        List<Notice> notices = granted.notices();
        for (int i = 0; i < count; i++) {
            WaitingCaller after = waiter.next;
            if (waiter.complete(granted.sequenceId(), granted.value(i), notices)) {
                notices = List.of(); // only the first caller that is still waiting is warned
            }
            wakes.add(waiter.thread);
            if (after == null) {
                return;
            }
            waiter = after;
        }
        retryRemaining(waiter, wakes);
    }

    /**
     * Makes another caller the leader, or abandons the request if no caller is left. Called by the
     * thread that has taken the lead of the timed-out {@code leader}. Returns the error for that
     * caller.
     */
    ClientException leaderTimedOut(WaitingCaller leader) {
        for (WaitingCaller waiter = first; waiter != null; waiter = waiter.next) {
            if (waiter.isSent()) {
                call.handTo(waiter.thread);
                waiter.lead();
                LockSupport.unpark(waiter.thread);
                if (waiter.isSent() || !waiter.takeLead()) {
                    return sequence.noAnswer(leader.timeoutNanos, call.reason(), true);
                }
            }
        }
        boolean unknown = call.outcomeUnknown();
        Frame late = call.giveUp();
        if (!(late instanceof Granted)) {
            WakeList wakes = new WakeList();
            combiner.passOn(size, null, wakes);
            wakes.wakeAll();
        }
        return sequence.noAnswer(leader.timeoutNanos, call, unknown);
    }

    /**
     * Retries for the callers that got no value because the sequence had fewer values left than
     * requested. The retry gives them the sequence's definite response.
     */
    private void retryRemaining(WaitingCaller rest, WakeList wakes) {
        CombinedBatch again = new CombinedBatch(combiner, sequence);
        for (WaitingCaller waiter = rest; waiter != null; ) {
            WaitingCaller after = waiter.next;
            again.add(waiter);
            waiter = after;
        }
        if (again.first == null) {
            combiner.passOn(size, null, wakes);
        } else {
            WaitingCaller leader = again.first;
            leader.lead();
            wakes.add(leader.thread);
            again.handOverIfAbandoned(leader);
        }
    }

    private void fail(ClientException failure) {
        WakeList wakes = new WakeList();
        combiner.passOn(size, null, wakes);
        for (WaitingCaller waiter = first; waiter != null; waiter = waiter.next) {
            waiter.fail(failure);
            wakes.add(waiter.thread);
        }
        wakes.wakeAll();
    }
}
