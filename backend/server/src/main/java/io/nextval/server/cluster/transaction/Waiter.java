package io.nextval.server.cluster.transaction;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The thread of a coordinator: its clock, its waits and its source of randomness. */
public interface Waiter {
    /** A monotonic time. */
    long nanos();

    long random();

    /** Blocks until the answer is there; empty if it has failed, or takes longer than the limit. */
    <T> Optional<T> waitFor(CompletableFuture<T> answer, long limitMillis);
}
