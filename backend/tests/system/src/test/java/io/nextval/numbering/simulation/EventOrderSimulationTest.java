package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.simulation.EventWorld.Happening;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** See "The numbering's simulation" in {@code docs/internals/harnesses.md}. */
@Timeout(1800)
@Tag("sized")
final class EventOrderSimulationTest {
    private static final long FIRST = Long.getLong("nextval.seed", 0);
    private static final int RUNS =
            Integer.getInteger("nextval.simulation.runs", Size.of(54, 1_000));

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    @Tag("thorough")
    void noEventOvertakesOneThatPrecedesIt() {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            Set<Happening> happenings = happenings(seed);
            EventWorld world = new EventWorld(seed, happenings, threads, counts);
            try {
                world.run();
            } catch (AssertionError e) {
                throw new AssertionError(
                        "%s, with %s; repeat with -Dnextval.seed=%d -Dnextval.simulation.runs=1%n%s"
                                .formatted(e.getMessage(), happenings, seed, world.trace()),
                        e);
            }
        }
        System.out.println(RUNS + " seeds from " + FIRST + ": " + counts);
        if (RUNS >= 50) {
            assertThat(counts).containsKeys("kills", "events");
        }
    }

    /** Every third run has one happening, and the others about half of them. */
    private static Set<Happening> happenings(long seed) {
        Happening[] all = Happening.values();
        SplittableRandom random = new SplittableRandom(~seed);
        Set<Happening> chosen = EnumSet.noneOf(Happening.class);
        if (seed % 3 == 0) {
            chosen.add(all[(int) (seed / 3 % all.length)]);
        } else {
            Stream.of(all).filter(each -> random.nextBoolean()).forEach(chosen::add);
        }
        return chosen;
    }
}
