package io.nextval.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.Deadline;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

@Timeout(60)
class RetryQueueTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    @Test
    void aResponseReleasesAllCallsThatWaitForTheirTurn() throws Exception {
        RetryQueue queue = new RetryQueue(HOUR);
        assertThat(queue.awaitTurn(Deadline.after(HOUR))).isTrue();
        List<FutureTask<Boolean>> calls =
                List.of(parked(queue, new Deadline()), parked(queue, new Deadline()));
        assertThat(calls).noneMatch(FutureTask::isDone);

        queue.releaseAll();

        for (FutureTask<Boolean> call : calls) {
            assertThat(call.get()).isTrue();
        }
    }

    @Test
    void aCallEndsAtItsDeadlineWhereverItIsInTheQueue() throws Exception {
        RetryQueue queue = new RetryQueue(HOUR);
        assertThat(queue.awaitTurn(Deadline.after(HOUR))).isTrue();
        assertThat(queue.awaitTurn(Deadline.after(1_000_000))).isFalse();
        Deadline ofFirst = new Deadline();
        FutureTask<Boolean> first = parked(queue, ofFirst);

        assertThat(queue.awaitTurn(Deadline.after(1_000_000))).isFalse();
        ofFirst.cancel();
        assertThat(first.get()).isFalse();
    }

    @Test
    void theNextCallGetsTheTurnOfOneThatWasCancelled() throws Exception {
        RetryQueue queue = new RetryQueue(TimeUnit.MILLISECONDS.toNanos(500));
        assertThat(queue.awaitTurn(Deadline.after(HOUR))).isTrue();
        Deadline ofFirst = new Deadline();
        FutureTask<Boolean> unused = parked(queue, ofFirst);
        FutureTask<Boolean> second = parked(queue, new Deadline());

        ofFirst.cancel();

        assertThat(second.get()).isTrue();
    }

    private static FutureTask<Boolean> parked(RetryQueue queue, Deadline deadline) {
        FutureTask<Boolean> call =
                new FutureTask<>(
                        () -> {
                            deadline.start(HOUR);
                            return queue.awaitTurn(deadline);
                        });
        Thread thread = new Thread(call);
        thread.setDaemon(true);
        thread.start();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> call.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return call;
    }
}
