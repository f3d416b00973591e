package io.nextval.client.sequences;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;

import java.util.List;

/** A caller in a {@link DrawQueue}: a {@link BlockedCaller}, or a {@code PendingDraw}. */
public abstract class WaitingCaller {

    public final Deadline deadline;

    /** A copy, because only the caller may read its deadline, and reuses it after the call. */
    final long endNanos;

    final int count;

    /** Whether it is queued, and not yet part of a request. Guarded by its queue's lock. */
    boolean queued;

    public WaitingCaller(Deadline deadline, int count) {
        this.deadline = deadline;
        this.endNanos = deadline.nanos();
        this.count = count;
    }

    /** False once it has values or an error. Later ones are ignored. */
    protected abstract boolean isWaiting();

    /** How many values it wants. */
    public final int count() {
        return count;
    }

    /** Gives it {@code size} values of a grant. */
    protected abstract void complete(Granted granted, long from, int size, List<Notice> warnings);

    protected abstract void fail(ClientException failure);

    /** Lets it notice its outcome. */
    protected abstract void wake(WakeList wakes);

    /** Makes it call {@link DrawQueue#drive}. */
    protected abstract void wakeToDrive(WakeList wakes);

    /** Signals that it waits for another caller's retries, so it must watch its own deadline. */
    protected void mayWaitLong() {}
}
