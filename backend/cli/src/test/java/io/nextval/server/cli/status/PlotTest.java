package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(30)
class PlotTest {

    @Test
    void timeGoesToTheRightAndTheGreatestValueFillsTheHeight() {
        List<Long> newestFirst = List.of(16L, 12L, 8L, 4L, 1L, 0L, 0L, 0L, 0L, 0L);

        assertThat(Plot.lines(newestFirst, 10, 20, 2))
                .containsExactly("       16         ▄█", "        0      ▁▄███");
    }

    @Test
    void eachBarIsTheMeanOfSeveralSeconds() {
        List<Long> newestFirst = List.of(30L, 10L, 5L, 5L);

        assertThat(Plot.lines(newestFirst, 20, 20, 1)).containsExactly("       20         ▂█");
    }

    @Test
    void needsAMinimumSizeButNoValues() {
        assertThat(Plot.lines(List.of(1L), 300, 19, 5)).isEmpty();
        assertThat(Plot.lines(List.of(1L), 300, 80, 0)).isEmpty();
        assertThat(Plot.lines(List.of(), 300, 80, 2)).containsExactly("", "        0");
    }
}
