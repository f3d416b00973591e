package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.Sample;
import io.nextval.server.status.ActivityRecorder.Moment;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

@Timeout(30)
class ActivityRecorderTest {
    private final ActivityRecorder activityRecorder = new ActivityRecorder(new Meters(), List.of());
    private final long now = System.nanoTime();

    @AfterEach
    void close() {
        activityRecorder.close();
    }

    /** Adds a past sample, with one call per number. */
    private void add(double secondsAgo, long numbers, long committed) {
        long[] calls = new long[DurationHistogram.boundsNanos().length + 1];
        calls[3] = numbers;
        long at = now - (long) (secondsAgo * TimeUnit.SECONDS.toNanos(1));
        activityRecorder.add(
                new Moment(
                        new Sample(at, numbers, calls), Map.of(1, numbers), Map.of(1, committed)));
    }

    private List<Long> numbers() {
        return activityRecorder.seconds().stream().map(ActivitySecond::numbers).toList();
    }

    @Test
    void reportsTheActivityOfEachSecond() {
        add(3, 100, 0);
        add(2, 110, 0);
        add(1.01, 110, 0);
        add(0, 140, 0);

        assertThat(numbers()).containsExactly(30L, 0L, 10L);
        assertThat(activityRecorder.seconds().get(0).calls()).isEqualTo(30);
        assertThat(activityRecorder.numbersPerSecond(1)).isBetween(13.3, 13.4);
        assertThat(activityRecorder.numbersPerSecond(2)).isZero();
    }

    @Test
    void reportsAProcessPauseAsIdleSeconds() {
        add(6, 0, 0);
        add(5, 7, 0);
        add(1, 20, 0);
        add(0.99, 21, 0); // the timer catches up on missed ticks
        add(0, 25, 0);

        assertThat(numbers()).containsExactly(5L, 13L, 0L, 0L, 0L, 7L);
    }

    @Test
    void reportsTheSecondsSinceAnIndexWasPassed() {
        add(90, 0, 10);
        add(60, 0, 20);
        add(0, 0, 30);

        assertThat(activityRecorder.secondsSince(1, 30)).isLessThan(20);
        assertThat(activityRecorder.secondsSince(1, 25)).isBetween(60L, 80L);
        assertThat(activityRecorder.secondsSince(1, 19)).isBetween(90L, 110L);
        assertThat(activityRecorder.secondsSince(1, 5)).isBetween(90L, 110L);
    }

    @Test
    void discardsOldSamples() {
        for (int i = 400; i >= 0; i--) {
            add(i, 400 - i, 0);
        }
        assertThat(numbers()).hasSize(ActivityRecorder.SECONDS).containsOnly(1L);
    }
}
