package io.nextval.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** See "The simulation" in {@code docs/internals/harnesses.md}. */
@Timeout(1_800)
@Tag("thorough")
final class SimulationTest {
    private static final long FIRST = Long.getLong("nextval.seed", 0);
    private static final int RUNS = Integer.getInteger("nextval.simulation.runs", 2_000);

    @Test
    void keepsItsInvariantsAndConvergesAfterRandomFaults() {
        LongStream seeds =
                LongStream.concat(
                        LongStream.range(FIRST, FIRST + RUNS),
                        Seed.thatHaveFailed(SimulationTest.class));

        List<String> failures =
                seeds.parallel()
                        .mapToObj(SimulationTest::failure)
                        .filter(text -> !text.isEmpty())
                        .toList();

        failures.forEach(failure -> System.out.println(failure.lines().findFirst().orElseThrow()));
        assertThat(failures.size())
                .as(
                        "failed runs, the first of which are:%n%s",
                        failures.stream().limit(3).collect(Collectors.joining("\n\n")))
                .isZero();
    }

    private static String failure(long seed) {
        try {
            RandomRun.of(seed);
            return "";
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void aSeedRepeatsItsRunExactly() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(RandomRun.of(seed).trace)
                    .isEqualTo(RandomRun.of(seed).trace)
                    .isNotEqualTo(RandomRun.of(seed + 1).trace);
        }
    }
}
