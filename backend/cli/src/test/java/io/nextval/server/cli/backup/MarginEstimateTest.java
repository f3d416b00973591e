package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

final class MarginEstimateTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0, 6000, 1000",
        "5000, 5000, 0, 5000",
        "5000, 5000, 90, 75000",
        "0, 24000, 120, 20000",
        "3, 3, 60, 1000"
    })
    void isTheGreatestOfThreeBounds(long lastHour, long lastDay, long ageMinutes, long margin) {
        assertThat(
                        MarginEstimate.of(
                                        new DumpPositions.Rate(lastHour, lastDay),
                                        Duration.ofMinutes(ageMinutes))
                                .values())
                .isEqualTo(margin);
    }
}
