package io.nextval.hibernate.optimizers;

import io.nextval.client.ClientException;
import io.nextval.client.IdWait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the threads at an optimizer's lock as a part of its holder's {@link IdWait}. They hold
 * database connections too, and cannot be released while they wait there. Thread-safe.
 */
final class LockWaiters {
    private static final String CANCELLED = "57014";

    private record Failure(Object sequence, ClientException error) {}

    private final AtomicInteger count = new AtomicInteger();

    /** The sequence from which the lock's holder is drawing. */
    private volatile @Nullable Object drawing;

    /** Set if the cluster has not answered the last draw. */
    private volatile @Nullable Failure failure;

    /** Counts this thread, or fails if too many are waiting during an outage. */
    Waiter arrive() throws ClientException {
        Object sequence = drawing;
        if (sequence == null) {
            return new Waiter();
        }
        synchronized (this) {
            IdWait.admit(sequence);
            return new Waiter();
        }
    }

    /** The timeout of one statement or transaction says nothing about the other threads. */
    private static boolean isOwnTimeout(@Nullable Throwable error) {
        return error != null
                && ((error instanceof SQLException sql && CANCELLED.equals(sql.getSQLState()))
                        || isOwnTimeout(error.getCause()));
    }

    /** One thread's request for an id. */
    final class Waiter {
        private final @Nullable Failure earlier = failure;
        private boolean counted = true;

        private Waiter() {
            count.incrementAndGet();
        }

        void holdsTheLock() {
            if (counted) {
                counted = false;
                count.decrementAndGet();
            }
        }

        /** Fails like a draw that has timed out meanwhile, so that timeouts do not add up. */
        Object draw(Object sequence, IdWait.Calls<Object, Throwable> draw) throws Throwable {
            Failure last = failure;
            if (last != null && !last.equals(earlier) && last.sequence().equals(sequence)) {
                throw new ClientException(last.error());
            }
            failure = null;
            drawing = sequence;
            try {
                return IdWait.run(sequence, count::get, draw);
            } catch (RuntimeException e) {
                ClientException error = ClientException.unanswered(e);
                if (error != null && !IdWait.isRefusal(error) && !isOwnTimeout(e)) {
                    failure = new Failure(sequence, error);
                }
                throw e;
            } finally {
                drawing = null;
            }
        }
    }
}
