package io.nextval.server.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the table in {@code docs/reference/metrics.md} equal to {@link Metric}. With {@code
 * -Dnextval.docs.write=true} among the JVM's options it rewrites the table.
 */
@Timeout(30)
class MetricsDocTest {
    private static final Path PAGE = SourceTree.DOCS.resolve("reference/metrics.md");
    private static final String HEADER =
            "| Name | Type | Labels | Description |\n|---|---|---|---|\n";

    @Test
    void pageListsEveryMetric() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).containsOnlyOnce(HEADER);
        int start = page.indexOf(HEADER);
        int end = page.indexOf("\n\n", start) + 1;
        String rows =
                Stream.of(Metric.values()).map(MetricsDocTest::row).collect(Collectors.joining());
        String expected = page.substring(0, start) + HEADER + rows + page.substring(end);

        if (Boolean.getBoolean("nextval.docs.write")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE))
                .as("written by this test with -Dtest.argLine=-Dnextval.docs.write=true")
                .isEqualTo(expected);
    }

    private static String row(Metric metric) {
        String labels =
                metric.labels().stream()
                        .map(label -> " `" + label + "`")
                        .collect(Collectors.joining(","));
        return "| `%s` | %s |%s | %s |\n"
                .formatted(
                        metric.exposedName(),
                        metric.type().name().toLowerCase(Locale.ROOT),
                        labels,
                        metric.help());
    }
}
