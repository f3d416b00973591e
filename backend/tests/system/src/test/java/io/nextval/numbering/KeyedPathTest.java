package io.nextval.numbering;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The numbering of rows with keys can be read, and runs, without the inference. */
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

    /**
     * Other packages only pass the function that creates the inference to {@code Numberer}. The
     * keyed simulation fails if that is called for rows with keys.
     */
    @Test
    void theRestOfTheDriverOnlyPassesTheInferenceOn() throws IOException {
        Path driver = Path.of(SourceTree.ROOT.toString(), "jdbc-driver/src/main/java");
        try (Stream<Path> files = Files.walk(driver)) {
            assertThat(
                            files.filter(
                                    file ->
                                            Files.isRegularFile(file)
                                                    && !file.resolveSibling("")
                                                            .endsWith("inferred")))
                    .isNotEmpty()
                    .allSatisfy(
                            file ->
                                    assertThat(file)
                                            .content()
                                            .doesNotContainPattern(
                                                    "numbering\\.inferred\\.(?!InferredKeys;)|InferredKeys(?!;|\\.of\\()"));
        }
    }
}
