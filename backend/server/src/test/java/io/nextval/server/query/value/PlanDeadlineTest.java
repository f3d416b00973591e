package io.nextval.server.query.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

@Timeout(60)
final class PlanDeadlineTest {
    private static final long LIMIT_MILLIS = 200;

    @Test
    void timeWithoutAProcessorDoesNotCount() throws InterruptedException {
        PlanDeadline deadline = new PlanDeadline(LIMIT_MILLIS, PlanDeadline::processorNanos);

        assertThat(new CountDownLatch(1).await(2 * LIMIT_MILLIS, TimeUnit.MILLISECONDS)).isFalse();

        assertThatCode(deadline::check).doesNotThrowAnyException();
    }

    /** A node interrupts its query threads when it stops. */
    @Test
    void theDriverMayRetryAtAnotherNodeAfterAnInterrupt() {
        PlanDeadline deadline = new PlanDeadline(60_000, PlanDeadline::processorNanos);

        Thread.currentThread().interrupt();
        QueryException stopped = catchThrowableOfType(QueryException.class, deadline::check);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(FailureFrames.of(stopped.toSqlException("")))
                .extracting(Failure::sqlState, Failure::retry)
                .containsExactly("57P03", Retry.SAFE);
    }

    @Test
    void workCounts() {
        PlanDeadline deadline = new PlanDeadline(LIMIT_MILLIS, PlanDeadline::processorNanos);

        assertThatThrownBy(
                        () -> {
                            while (true) {
                                deadline.check();
                            }
                        })
                .hasMessage("planning the query takes longer than 200 ms");
    }
}
