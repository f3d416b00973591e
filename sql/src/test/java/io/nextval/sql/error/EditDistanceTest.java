package io.nextval.sql.error;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class EditDistanceTest {
    @ParameterizedTest
    @CsvSource({
        "orders, orders, 9, 0",
        "orders, order, 9, 1",
        "orders, borders, 9, 1",
        "orders, ordirs, 9, 1",
        "orders, ordres, 9, 1",
        "ca, abc, 9, 3",
        "kitten, sitting, 9, 3",
        "'', abc, 9, 3",
        "kitten, sitting, 2, 3",
        "kitten, sitting, 0, 1",
        "a, abcdef, 2, 3",
        "abcdef, ghijkl, 2, 3",
    })
    void countsLettersAddedDroppedChangedOrSwapped(String from, String to, int max, int edits) {
        assertThat(EditDistance.between(from, to, max)).isEqualTo(edits);
        assertThat(EditDistance.between(to, from, max)).isEqualTo(edits);
    }
}
