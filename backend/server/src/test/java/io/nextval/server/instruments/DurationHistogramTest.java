package io.nextval.server.instruments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

@Timeout(10)
class DurationHistogramTest {
    private final DurationHistogram durationHistogram = new DurationHistogram();

    @Test
    void boundsRiseByAThirdAtMost() {
        long[] bounds = DurationHistogram.boundsNanos();
        assertThat(bounds[0]).isEqualTo(10_000);
        assertThat(bounds[bounds.length - 1]).isEqualTo(TimeUnit.SECONDS.toNanos(80));
        for (int i = 1; i < bounds.length; i++) {
            assertThat((double) bounds[i] / bounds[i - 1]).isBetween(1.19, 1.34);
        }
    }

    @Test
    void countsEachInTheBucketWhoseBoundItDoesNotExceed() {
        long[] bounds = DurationHistogram.boundsNanos();
        durationHistogram.add(0);
        durationHistogram.add(bounds[0]);
        durationHistogram.add(bounds[0] + 1);
        durationHistogram.add(Long.MAX_VALUE / 2);
        long[] counts = durationHistogram.counts();
        assertThat(counts[0]).isEqualTo(2);
        assertThat(counts[1]).isEqualTo(1);
        assertThat(counts[bounds.length]).isEqualTo(1);
        assertThat(Arrays.stream(counts).sum()).isEqualTo(4);
    }

    @Test
    void estimatesQuantilesWithinBucketPrecision() {
        for (int millis = 1; millis <= 1_000; millis++) {
            durationHistogram.add(TimeUnit.MILLISECONDS.toNanos(millis));
        }
        assertThat(DurationHistogram.quantileNanos(durationHistogram.counts(), 0.5) / 1e6)
                .isCloseTo(500, within(10.0));
        assertThat(DurationHistogram.quantileNanos(durationHistogram.counts(), 0.99) / 1e6)
                .isCloseTo(990, within(20.0));
    }

    @Test
    void hasNoQuantileWhenEmpty() {
        assertThat(DurationHistogram.quantileNanos(durationHistogram.counts(), 0.5)).isEqualTo(-1);
    }
}
