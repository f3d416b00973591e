package io.nextval.server.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

@Timeout(30)
final class RetryThreadsTest {
    @Test
    void aQueuedCallRunsOnceAtItsDeadlineWhileAllThreadsWait() throws Exception {
        RetryThreads threads = new RetryThreads(1);
        CompletableFuture<Boolean> outage = new CompletableFuture<>();
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        Semaphore runs = new Semaphore(0);
        threads.within(600_000).execute(outage::join);

        threads.within(20).execute(runs::release);

        runs.acquire();
        outage.complete(true);
        threads.within(600_000).execute(() -> drained.complete(true));
        assertThat(drained.get()).isTrue();
        assertThat(runs.availablePermits()).as("further runs").isZero();
        threads.shutdown();
    }
}
