package io.nextval.server.cli.spill;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@Timeout(60)
final class SpillFileTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 254, 255, 256, 8_192, 70_000})
    void readsItemsOfAnySizeRepeatedly(int chars) {
        List<List<String>> rows =
                IntStream.range(0, 100)
                        .mapToObj(i -> List.of("é" + i, "x".repeat(i % 2 * chars), ""))
                        .toList();
        try (SpillFile<List<String>> file = new SpillFile<>(Codec.ROW)) {
            rows.forEach(file::add);
            assertThat(file).containsExactlyElementsOf(rows);
            assertThat(file).as("a second pass").containsExactlyElementsOf(rows);
        }
    }
}
