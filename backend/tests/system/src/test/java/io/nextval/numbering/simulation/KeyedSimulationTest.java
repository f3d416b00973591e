package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.simulation.KeyedWorld.Happening;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** See "The numbering's simulation" in {@code docs/internals/harnesses.md}. */
@Timeout(1800)
@Tag("sized")
final class KeyedSimulationTest {
    private static final long FIRST = Long.getLong("nextval.seed", 0);
    private static final int RUNS =
            Integer.getInteger("nextval.simulation.runs", Size.of(240, 5_000));

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Long> counts = new TreeMap<>();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    @Tag("thorough")
    void rowsWithKeysKeepTheirGuaranteeThroughAllEvents() {
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            run(seed, happenings(seed), table -> table);
        }
        System.out.println(RUNS + " seeds from " + FIRST + ": " + counts);
        if (RUNS >= 200) {
            assertThat(counts)
                    .containsKeys(
                            "kills",
                            "given back",
                            "summarized",
                            "held: a clone",
                            "held: another date",
                            "voided by the operator",
                            "gap: reported",
                            "gap: its document was lost or changed");
        }
    }

    static LongStream failedSeeds() {
        return Seed.thatHaveFailed(KeyedSimulationTest.class);
    }

    @ParameterizedTest
    @MethodSource("failedSeeds")
    void passesWithASeedThatHasFailed(long seed) {
        run(seed, happenings(seed), table -> table);
    }

    @Test
    void theCheckerNoticesANumberingThatOverlooksAClone() {
        assertThatThrownBy(() -> runWith(Happening.CLONE, "otherTablesWith", Map.of()))
                .hasMessageContaining("is on two documents");
    }

    @Test
    void theCheckerNoticesANumberingThatDoesNotSearch() {
        assertThatThrownBy(() -> runWith(Happening.TWIN, "due", List.of()))
                .hasMessageMatching("(?s)[45]: .*");
    }

    /** Runs with a table of which one method always gives the same answer. */
    private void runWith(Happening happening, String broken, Object answer) {
        UnaryOperator<DocumentTable> bug =
                table ->
                        (DocumentTable)
                                Proxy.newProxyInstance(
                                        getClass().getClassLoader(),
                                        new Class<?>[] {DocumentTable.class},
                                        (proxy, method, args) -> {
                                            try {
                                                return method.getName().equals(broken)
                                                        ? answer
                                                        : method.invoke(table, args);
                                            } catch (InvocationTargetException e) {
                                                throw e.getCause();
                                            }
                                        });
        for (long seed = 0; seed < 10; seed++) {
            run(seed, EnumSet.of(happening), bug);
        }
    }

    private void run(long seed, Set<Happening> happenings, UnaryOperator<DocumentTable> tables) {
        KeyedWorld world = new KeyedWorld(seed, happenings, threads, counts, tables);
        try {
            world.run();
        } catch (AssertionError e) {
            throw new AssertionError(
                    "%s, with %s; repeat with -Dnextval.seed=%d -Dnextval.simulation.runs=1%n%s"
                            .formatted(e.getMessage(), happenings, seed, world.trace()),
                    e);
        }
    }

    /** In turn: each event alone, harmless events together, and any events together. */
    private static Set<Happening> happenings(long seed) {
        Happening[] all = Happening.values();
        SplittableRandom random = new SplittableRandom(~seed);
        Set<Happening> chosen = EnumSet.noneOf(Happening.class);
        if (seed % 3 == 0) {
            chosen.add(all[(int) (seed / 3 % all.length)]);
        } else {
            Stream.of(all)
                    .filter(each -> (each.isHarmless || seed % 3 == 2) && random.nextInt(5) < 2)
                    .forEach(chosen::add);
        }
        return chosen;
    }
}
