package io.nextval.server.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(60)
final class WakingTaskTest {
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void manyWakeUpsCauseOneSeriesOfRunsAndThenNone() throws Exception {
        WakingTask task = new WakingTask(thread, "test", 0, runs::incrementAndGet);
        for (int series = 1; series <= 2; series++) {
            thread.execute(
                    () -> {
                        task.wake();
                        task.wake();
                    });
            drain();
            assertThat(runs).hasValue(series * WakingTask.RUNS);
        }
    }

    @Test
    void aFailureDoesNotEndTheSeries() throws Exception {
        Runnable failsOnce =
                () -> {
                    if (runs.incrementAndGet() == 1) {
                        throw new IllegalStateException("expected by the test");
                    }
                };
        new WakingTask(thread, "test", 0, failsOnce).wake();
        drain();
        assertThat(runs).hasValue(WakingTask.RUNS);
    }

    @Test
    void aRestingTaskStillRuns() {
        new WakingTask(thread, "test", 0, runs::incrementAndGet).start();
        await().atMost(Duration.ofSeconds(30)).until(() -> runs.get() > WakingTask.RUNS);
    }

    private void drain() throws InterruptedException, ExecutionException {
        boolean empty = false;
        while (!empty) {
            empty = thread.submit(() -> thread.getQueue().isEmpty()).get();
        }
    }
}
