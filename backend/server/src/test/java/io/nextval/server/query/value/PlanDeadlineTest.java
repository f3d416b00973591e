package io.nextval.server.query.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
