package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.status.ClusterStatus.Problem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

@Timeout(30)
class ScreenTextTest {
    private static final String CLOCK = "14:03:22";

    @ParameterizedTest
    @CsvSource({"80,24", "200,50", "40,10", "20,5", "1,1", "300,8"})
    void fitsTheScreenAndKeepsTheProblems(int width, int height) {
        List<String> lines = ScreenText.of(Examples.limping(), CLOCK, width, height);

        assertThat(lines)
                .hasSizeLessThanOrEqualTo(height)
                .allMatch(line -> line.codePointCount(0, line.length()) <= width);
        if (height >= 5) {
            assertThat(lines.get(0)).startsWith("action needed");
        }
    }

    @Test
    void showsAPlotIfItFits() {
        List<String> lines = ScreenText.of(Examples.limping(), CLOCK, 80, 24);

        assertThat(lines.get(4)).startsWith("12,346 numbers/s").endsWith(CLOCK).hasSize(80);
        assertThat(lines).contains("          numbers/s in the last 5 minutes");
        assertThat(ScreenText.of(Examples.limping(), CLOCK, 80, 16))
                .noneMatch(line -> line.contains("5 minutes"));
    }

    @Test
    void explainsTheGroupsIfTheScreenIsTall() {
        assertThat(ScreenText.of(Examples.limping(), CLOCK, 80, 50))
                .anyMatch(line -> line.startsWith("The catalog is"));
    }

    @Test
    void countsTheProblemsThatDoNotFit() {
        ClusterStatus one = Examples.limping();
        List<Problem> many = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            many.add(new Problem("node_behind", "node n" + i, "node n" + i + " is slow", "look"));
        }
        ClusterStatus ill =
                Examples.withoutMoves(
                        one.cluster(),
                        "n1",
                        one.nodes(),
                        one.groups(),
                        one.history(),
                        List.of(),
                        List.of(),
                        many);

        List<String> lines = ScreenText.of(ill, CLOCK, 80, 24);

        assertThat(lines.get(11)).isEqualTo("action needed: 19 more");
        assertThat(lines).contains("action needed: node n10 is slow").hasSize(24);
    }

    @Test
    void reportsAHealthyAndAnUnreachableCluster() {
        ClusterStatus one = Examples.limping();
        ClusterStatus well =
                Examples.withoutMoves(
                        one.cluster(),
                        "n1",
                        one.nodes(),
                        one.groups(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        assertThat(ScreenText.of(well, CLOCK, 80, 24)).startsWith("healthy: no action is needed");

        Problem silence = new Problem("no_answer", "the cluster", "no node answers", "");
        ClusterStatus gone =
                Examples.withoutMoves(
                        "",
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(silence));
        assertThat(ScreenText.of(gone, CLOCK, 80, 24))
                .first()
                .isEqualTo("action needed: no node answers");
    }
}
