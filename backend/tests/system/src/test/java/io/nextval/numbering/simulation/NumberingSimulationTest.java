package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** See "The numbering's simulation" in {@code docs/internals/harnesses.md}. */
@Timeout(1800)
@Tag("sized")
final class NumberingSimulationTest {
    private static final long FIRST = Long.getLong("nextval.seed", 0);
    private static final int RUNS =
            Integer.getInteger("nextval.simulation.runs", Size.of(240, 2_400));

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Long> counts = new TreeMap<>();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    @Tag("thorough")
    void documentsKeepTheirGuaranteeThroughAllEvents() {
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            run(seed);
        }
        System.out.println(RUNS + " seeds from " + FIRST + ": " + counts);
        if (RUNS >= 100) {
            assertThat(counts)
                    .containsKeys(
                            "kills",
                            "held",
                            "voided",
                            "given back",
                            "summarized",
                            "held for a summarized number",
                            "released with a new number",
                            "released with the earlier number");
        }
    }

    static LongStream failedSeeds() {
        return Seed.thatHaveFailed(NumberingSimulationTest.class);
    }

    @ParameterizedTest
    @MethodSource("failedSeeds")
    void passesWithASeedThatHasFailed(long seed) {
        run(seed);
    }

    private void run(long seed) {
        World world = new World(seed, events(seed), threads, counts);
        try {
            world.run();
        } catch (AssertionError e) {
            throw new AssertionError(
                    "%s, with %s; repeat with -Dnextval.seed=%d -Dnextval.simulation.runs=1%n%s"
                            .formatted(e.getMessage(), world.events, seed, world.trace()),
                    e);
        }
    }

    /** In turn: each event alone, harmless events together, and any events together. */
    static Set<Event> events(long seed) {
        Event[] all = Event.values();
        SplittableRandom random = new SplittableRandom(~seed);
        Set<Event> events = EnumSet.noneOf(Event.class);
        if (seed % 3 == 0) {
            events.add(all[(int) (seed / 3 % all.length)]);
        } else {
            Stream.of(all)
                    .filter(event -> (event.isHarmless || seed % 3 == 2) && random.nextInt(5) < 2)
                    .forEach(events::add);
        }
        return events;
    }
}
