package io.nextval.numbering;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The numbering of rows with keys can be read without the inference. */
@Timeout(60)
final class KeyedPathTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ledger",
                "numberer",
                "workers",
                "sql",
                "sql/catalog",
                "sql/columns",
                "sql/database"
            })
    void doesNotDependOnTheInference(String subpackage) throws IOException {
        Path sources =
                Path.of(
                        SourceTree.ROOT.toString(),
                        "jdbc-driver/src/main/java/io/nextval/numbering",
                        subpackage);
        try (Stream<Path> files = Files.list(sources)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(
                            file ->
                                    assertThat(file)
                                            .content()
                                            .doesNotContain("numbering.inferred"));
        }
    }
}
