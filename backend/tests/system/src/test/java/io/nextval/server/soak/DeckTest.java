package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.Deck.Card;
import io.nextval.server.soak.Deck.Episode;
import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Scale;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

@Timeout(30)
final class DeckTest {
    private static final List<FaultKind> ALL = List.of(FaultKind.values());

    @Test
    void aSeedAndASizeDecideAllEpisodes() {
        assertThat(episodes(ALL, 5, 2, 7, 200))
                .isEqualTo(episodes(ALL, 5, 2, 7, 200))
                .startsWith(episodes(ALL, 5, 2, 7, 10).toArray(Episode[]::new))
                .isNotEqualTo(episodes(ALL, 5, 2, 8, 200));
    }

    @Test
    void fiveNodesOnTwoCoresMeetEveryKindOfFault() {
        for (long seed = 0; seed < 50; seed++) {
            assertThat(episodes(ALL, 5, 2, seed, 60).stream().flatMap(e -> kinds(e).stream()))
                    .as("seed %d", seed)
                    .containsAll(ALL);
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 2, 4, 5", "5, 4, 4, 6", "3, 2, 2, 4", "1, 2, 1, 2"})
    void theClusterStaysWithinWhatTheCoresAllow(int first, int cores, int least, int most) {
        IntSummaryStatistics sizes = new IntSummaryStatistics();
        for (long seed = 0; seed < 20; seed++) {
            int nodes = first;
            for (Episode episode : episodes(ALL, first, cores, seed, 100)) {
                nodes += kinds(episode).stream().mapToInt(FaultKind::growth).sum();
                sizes.accept(nodes);
            }
        }
        assertThat(List.of(sizes.getMin(), sizes.getMax())).containsExactly(least, most);
    }

    @Test
    void nodesRestartDuringASurgeOnlyWithMoreThanTwoCores() {
        List<FaultKind> both = List.of(FaultKind.CALLER_SURGE, FaultKind.ROLLING_RESTART);
        assertThat(episodes(both, 3, 2, 1, 50)).allMatch(episode -> episode.cards().size() == 1);
        assertThat(episodes(both, 3, 4, 1, 50)).anyMatch(episode -> episode.cards().size() == 2);
    }

    @Test
    void aSurgeAlwaysHasMoreCallersThanTheDriverHasSlots() {
        assertThat(Stream.of(1, 2, 64).map(cores -> new Scale(cores).surgeCallers()))
                .isSorted()
                .allMatch(callers -> callers > Scale.DRIVER_SLOTS);
    }

    private static List<Episode> episodes(
            List<FaultKind> kinds, int nodes, int cores, long seed, int count) {
        return Stream.generate(new Deck(kinds, nodes, new Scale(cores), seed)::deal)
                .limit(count)
                .toList();
    }

    private static List<FaultKind> kinds(Episode episode) {
        return episode.cards().stream().map(Card::kind).toList();
    }
}
