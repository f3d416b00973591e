package io.nextval.client.connection;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Acquires locks with a deadline. An interrupt does not end the wait, and stays pending. */
public final class Locks {
    private Locks() {}

    /** Notices a cancellation after {@link ClientLimits#CANCEL_MILLIS}. */
    public static boolean tryLock(ReentrantLock lock, Deadline deadline) {
        while (!deadline.isOver()) {
            if (tryLock(lock, deadline.slice(deadline.nanos()))) {
                return true;
            }
        }
        return false;
    }

    public static boolean tryLock(ReentrantLock lock, long deadlineNanos) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return lock.tryLock(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
