package io.nextval.client.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The signs by which a JVM notices that it was restored from an image. */
@Timeout(30)
class RestoresTest {
    private long nanos;
    private long millis = 1_000_000;
    private String process = "7";
    private final Restores restores = new Restores(() -> nanos, () -> millis, () -> process);

    @Test
    void timeThatPassesOnBothClocksIsNoRestore() {
        nanos += 3_600_000_000_000L;
        millis += 3_600_100;

        assertThat(restores.count()).isZero();
    }

    @Test
    void aStepOfTheWallClockCountsOnce() {
        millis += 5_000;
        assertThat(restores.count()).isOne();

        nanos += 1_000_000_000;
        millis += 1_000;
        assertThat(restores.count()).isOne();
    }

    @Test
    void anotherProcessIdCounts() {
        nanos += 20_000_000;
        millis += 20;
        process = "8";

        assertThat(restores.count()).isOne();
    }
}
