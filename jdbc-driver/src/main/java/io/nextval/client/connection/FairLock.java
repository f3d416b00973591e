package io.nextval.client.connection;

import io.nextval.client.Deadline;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * A lock whose waiters take it in arrival order. It is not reentrant. A waiter parks until its
 * turn, its deadline or its cancellation; an interrupt stays pending.
 *
 * <p>The JDK's locks cannot be cancelled without an interrupt, and each wait that times out
 * traverses their whole queue.
 */
public final class FairLock {
    private final AtomicBoolean held = new AtomicBoolean();
    private final Queue<Thread> waiters = new ConcurrentLinkedQueue<>();

    /** Takes the lock if it is free, even ahead of waiters. */
    public boolean tryLock() {
        return held.compareAndSet(false, true);
    }

    /** Returns false if the deadline passes first. */
    public boolean lock(Deadline deadline) {
        if (waiters.isEmpty() && tryLock()) {
            return true;
        }
        Thread self = Thread.currentThread();
        waiters.add(self);
        boolean locked = deadline.await(this, () -> self.equals(waiters.peek()) && tryLock());
        waiters.remove(self);
        if (!locked) {
            LockSupport.unpark(waiters.peek());
        }
        return locked;
    }

    public void unlock() {
        held.set(false);
        LockSupport.unpark(waiters.peek());
    }

    public boolean isLocked() {
        return held.get();
    }
}
