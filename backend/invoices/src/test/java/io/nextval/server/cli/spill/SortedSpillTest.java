package io.nextval.server.cli.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

final class SortedSpillTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 5, 36, 37, 1_000})
    void sortsAsAStableSortInMemoryDoes(int count) {
        Random random = new Random(Seed.next("SortedSpillTest"));
        Comparator<List<String>> byFirstLetter = Comparator.comparing(row -> row.get(0).charAt(0));
        List<List<String>> expected = new ArrayList<>();
        try (SortedSpill<List<String>> spill = new SortedSpill<>(Codec.ROW, byFirstLetter, 4, 3)) {
            for (int i = 0; i < count; i++) {
                expected.add(List.of((char) ('a' + random.nextInt(9)) + "🙂" + i));
                spill.add(expected.get(i));
            }
            expected.sort(byFirstLetter);
            assertThat(spill).containsExactlyElementsOf(expected);
            assertThat(spill).as("a second pass").containsExactlyElementsOf(expected);
        }
    }
}
