package io.nextval.client.sequences;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/** An application's thread that waits for one value. Others change it under its queue's lock. */
public final class BlockedCaller extends WaitingCaller {

    private final Thread thread = Thread.currentThread();
    private volatile @Nullable Granted value;
    private volatile @Nullable ClientException failure;
    private volatile boolean drives;

    BlockedCaller(Deadline deadline) {
        super(deadline, 1);
    }

    /** An interrupt stays pending. */
    Granted await(DrawQueue queue) throws ClientException {
        boolean interrupted = false;
        while (isWaiting()) {
            long nanos = deadline.leftNanos();
            if (drives) {
                drives = false;
                queue.drive(this);
            } else if (nanos > 0) {
                LockSupport.parkNanos(queue, nanos);
                interrupted |= Thread.interrupted();
            } else {
                queue.timedOut(this);
            }
        }
        if (interrupted) {
            thread.interrupt();
        }
        ClientException failed = failure;
        if (failed != null) {
            throw new ClientException(failed);
        }
        return Objects.requireNonNull(value);
    }

    @Override
    protected boolean isWaiting() {
        return value == null && failure == null;
    }

    @Override
    protected void complete(Granted granted, long from, int size, List<Notice> warnings) {
        if (isWaiting()) {
            value =
                    new Granted(
                            granted.sequenceId(),
                            granted.value(from),
                            1,
                            granted.increment(),
                            null,
                            warnings);
        }
    }

    @Override
    protected void fail(ClientException cause) {
        if (isWaiting()) {
            failure = cause;
        }
    }

    @Override
    protected void wake(WakeList wakes) {
        wakes.add(thread);
    }

    @Override
    protected void wakeToDrive(WakeList wakes) {
        drives = true;
        wakes.add(thread);
    }
}
