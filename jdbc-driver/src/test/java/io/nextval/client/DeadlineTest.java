package io.nextval.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** A call of several steps, each of which starts the deadline for itself. */
@Timeout(30)
class DeadlineTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final Deadline deadline = new Deadline();

    @Test
    void keepsTheOuterTimeoutInNestedSteps() {
        deadline.start(HOUR);
        deadline.start(2 * HOUR);
        assertThat(deadline.leftNanos()).isLessThanOrEqualTo(HOUR);
        deadline.end();
        deadline.end();
        deadline.start(2 * HOUR);
        assertThat(deadline.leftNanos()).isGreaterThan(HOUR);
    }

    @Test
    void startsTheTimeoutAtTheFirstRead() {
        deadline.start(HOUR);
        long asked = System.nanoTime();
        assertThat(deadline.nanos() - asked).isGreaterThanOrEqualTo(HOUR);
        assertThat(deadline.nanos()).isEqualTo(deadline.nanos());
    }

    @Test
    void remembersACancellationBetweenTwoSteps() {
        deadline.start(HOUR);
        deadline.start(HOUR);
        deadline.end();
        deadline.cancel();
        deadline.start(HOUR);
        assertThat(deadline.isCancelled()).isTrue();
        assertThat(deadline.isOver()).isTrue();
        deadline.end();
        deadline.end();
        deadline.start(HOUR);
        assertThat(deadline.isCancelled()).isFalse();
    }

    @Test
    void ignoresACancellationWhenNoCallIsRunning() {
        deadline.start(HOUR);
        deadline.end();
        deadline.cancel();
        assertThat(deadline.isCancelled()).isFalse();
    }

    @Test
    void restartsForAnotherThread() throws InterruptedException {
        Thread left = new Thread(() -> deadline.start(HOUR));
        left.start();
        left.join();
        deadline.start(2 * HOUR);
        assertThat(deadline.leftNanos()).isGreaterThan(HOUR);
        deadline.end();
        deadline.cancel();
        assertThat(deadline.isCancelled()).isFalse();
    }
}
