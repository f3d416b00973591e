package io.nextval.server.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a private copy of quoting in the product's sources. */
@Timeout(60)
final class QuotingHomesTest {
    private static final List<String> MODULES =
            List.of("sql", "jdbc-driver", "backend/state-machine", "backend/server", "backend/cli");

    /** A call that doubles a quote character, which is either a constant or a variable. */
    private static final Pattern DOUBLING =
            Pattern.compile(
                    "\\.replace(?:All)?\\(\\s*"
                            + "(?:\"('|`|\\\\\")\",\\s*\"\\1\\1\"|(\\w+),\\s*\\2\\s*\\+\\s*\\2)\\)");

    @Test
    void onlySqlQuotesAndCsvStyleDoubleQuoteCharacters() throws IOException {
        List<String> doubling = new ArrayList<>();
        for (String module : MODULES) {
            Path sources = SourceTree.ROOT.resolve(module).resolve("src/main/java");
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    if (DOUBLING.matcher(Files.readString(file)).find()) {
                        doubling.add(String.valueOf(file.getFileName()));
                    }
                }
            }
        }
        assertThat(doubling)
                .as("the files that quote text; call SqlQuotes or CsvStyle instead")
                .containsExactlyInAnyOrder("SqlQuotes.java", "CsvStyle.java");
    }
}
