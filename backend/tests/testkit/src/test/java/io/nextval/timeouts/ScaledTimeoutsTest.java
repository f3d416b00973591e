package io.nextval.timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;

/** The build registers the extension, and the factor reaches timeouts but not bounds. */
@Timeout(30)
final class ScaledTimeoutsTest {
    private static final Duration SHORT = Duration.ofMillis(1);

    @Test
    void theExtensionEnforcesTheTimeoutOfTheClassInPlaceOfJUnit() {
        assertThat(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("runInThisThread"))
                .noneMatch(frame -> frame.getClassName().endsWith("TimeoutInvocation"));
    }

    @Test
    void interruptsATestThatHangs() {
        assertThatThrownBy(
                        () ->
                                ScaledTimeouts.runInThisThread(
                                        () -> {
                                            new CountDownLatch(1).await();
                                            return null;
                                        },
                                        "hangs",
                                        Duration.ofMillis(50)))
                .isInstanceOf(TimeoutException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void scalesAwaitility() {
        assertThatThrownBy(
                        () ->
                                await().pollInterval(SHORT)
                                        .atMost(Duration.ofMillis(7))
                                        .until(() -> false))
                .hasMessageContaining("within " + 7 * Timeouts.FACTOR + " milliseconds");
    }

    @Test
    void doesNotScaleABound() {
        long millis = 7L * Timeouts.FACTOR;
        assertThatThrownBy(
                        () ->
                                Timeouts.awaitWithin(Duration.ofMillis(millis), "nothing")
                                        .pollInterval(SHORT)
                                        .until(() -> false))
                .hasMessageContaining("within " + millis + " milliseconds");
    }

    @Test
    void refusesAFactorThatIsNotAPositiveWholeNumber() {
        assertThat(Timeouts.parse("5")).isEqualTo(5);
        assertThatThrownBy(() -> Timeouts.parse("0")).hasMessageContaining("from 1 to 99");
        assertThatThrownBy(() -> Timeouts.parse("1.5")).hasMessageContaining("from 1 to 99");
    }
}
