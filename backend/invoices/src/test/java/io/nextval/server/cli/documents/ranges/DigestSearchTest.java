package io.nextval.server.cli.documents.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

@Timeout(30)
final class DigestSearchTest {
    private final Random random = new Random(1);

    private List<long[]> lists(int count, int length) {
        return IntStream.range(0, count).mapToObj(i -> random.longs(length).toArray()).toList();
    }

    @Test
    void findsTheDatesOfSixDocumentsWithinTwoMonths() {
        List<long[]> terms = lists(6, 62);
        int[] choice = {61, 0, 17, 3, 44, 60};
        long digest = IntStream.range(0, 6).mapToLong(i -> terms.get(i)[choice[i]]).sum();

        assertThat(DigestSearch.find(terms, digest)).containsExactly(choice);
        assertThat(DigestSearch.find(terms, digest + 1)).isNull();
    }

    @Test
    void givesUpWhereAWrongChoiceCouldFit() {
        List<long[]> terms = lists(7, 62);

        assertThat(DigestSearch.find(terms, terms.stream().mapToLong(list -> list[0]).sum()))
                .isNull();
    }
}
