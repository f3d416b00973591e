package io.nextval.server.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The page about the figures lists all of them, with their labels, and no others. */
@Timeout(30)
class MetricsDocTest {
    private static final Path PAGE =
            Path.of(System.getProperty("basedir", ".")).resolve("../docs/metrics.md");

    @Test
    void thePageListsEveryFigure() throws IOException {
        List<String> figures = Stream.of(Metric.values()).map(MetricsDocTest::row).toList();
        assertThat(Files.readAllLines(PAGE).stream().filter(l -> l.startsWith("| `nextval_")))
                .containsExactlyElementsOf(figures);
    }

    private static String row(Metric metric) {
        String labels = String.join(", ", metric.labels());
        return "| `" + metric.exposedName() + "` |" + (labels.isEmpty() ? "" : " " + labels) + " |";
    }
}
