package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@Timeout(120)
final class CalibrationIT {
    private static final Calibration FIRST = new Calibration(500, 30, 70, 100, 10_000);

    @Test
    void acceptsOrdinaryNoise() {
        assertThat(judge(new Calibration(700, 40, 75, 200, 20_000))).isEqualTo("undisturbed");
    }

    @Test
    void namesEachKindOfDisturbance() {
        assertThat(judge(new Calibration(2_500, 30, 70, 100, 20_000)))
                .isEqualTo("DISTURBED: the time of an fsync varied by a factor of 5.0");
        assertThat(judge(new Calibration(500, 10, 70, 100, 20_000))).contains("a round trip");
        assertThat(judge(new Calibration(500, 30, 105, 100, 20_000))).contains("the computation");
        assertThat(judge(new Calibration(500, 30, 70, 2_100, 20_000))).contains("withheld 20 %");
    }

    @Test
    void measuresThisMachineAndLeavesNoFile(@TempDir Path directory) throws IOException {
        Calibration sample = Calibration.measure(directory);

        assertThat(List.of(sample.fsyncMicros(), sample.roundTripMicros())).allMatch(t -> t > 0);
        assertThat(sample.computationMillis()).as("a loop that is not removed").isGreaterThan(10);
        assertThat(sample.allTicks()).isGreaterThan(sample.stolenTicks());
        assertThat(directory).isEmptyDirectory();
    }

    private static String judge(Calibration last) {
        return Calibration.judge(List.of(FIRST, last));
    }
}
