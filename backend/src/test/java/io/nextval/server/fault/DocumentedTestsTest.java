package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** CI runs every test that the documents cite as evidence, as {@code Class#method}. */
@Timeout(30)
class DocumentedTestsTest {
    private static final Path ROOT = OperatingPage.DOCS.resolve("..").toAbsolutePath().normalize();
    private static final Pattern NAME =
            Pattern.compile("\\b([A-Z]\\w+(?:Test|IT|Soak|Bench))#(\\w+)");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/internals/guarantee-tests.md",
                "docs/internals/raft.md",
                "backend/src/test/planted-bugs"
            })
    void ciRunsEveryCitedTest(String documents) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(ROOT.resolve(documents))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file)).append('\n');
            }
        }
        assertThat(text).containsPattern(NAME);
        assertThat(notRun(ROOT, text.toString())).isEmpty();
    }

    @Test
    void reportsCitedTestsThatThisBuildLeavesOut() throws IOException {
        String text =
                """
                KubernetesFaultIT#eachCommandDoesWhatThePageSays
                UpgradeFaultIT#upgradesFromOlderReleases
                DocumentedTestsTest#ciRunsEveryCitedTest
                DocumentedTestsTest#renamed
                DocumentedTestsTest#write
                EtcdBench#measures
                """;
        assertThat(notRun(ROOT, text))
                .containsExactly(
                        "eachCommandDoesWhatThePageSays: CI excludes its tag",
                        "upgradesFromOlderReleases: CI excludes its tag",
                        "renamed: no module that CI builds has it",
                        "write: it is not a test",
                        "measures: CI runs no class of this kind");
    }

    @Test
    void reportsDisabledTestsAllowedSkipsAndModulesOfOtherProfiles(@TempDir Path root)
            throws IOException {
        write(
                root.resolve("pom.xml"),
                """
                <profile><id>thorough</id><module>built</module></profile>
                <profile><id>bench</id><module>other</module></profile>
                """);
        write(root.resolve(".ci/run"), "");
        write(root.resolve(".ci/allowed-skips"), "thorough a.*IT#skipped a reason");
        write(root.resolve("other/src/test/java/OtherIT.java"), "@Test void elsewhere() {}");
        write(
                root.resolve("built/src/test/java/a/BuiltIT.java"),
                """
                class BuiltIT {
                    @Test @Disabled void off() {}

                    @Test void runs() {}

                    @Test void skipped() {}
                }
                """);

        assertThat(notRun(root, "BuiltIT#off BuiltIT#runs BuiltIT#skipped OtherIT#elsewhere"))
                .containsExactly(
                        "off: it is disabled",
                        "skipped: CI may skip it",
                        "elsewhere: no module that CI builds has it");
    }

    private static List<String> notRun(Path root, String text) throws IOException {
        TestsOfCi ci = new TestsOfCi(root);
        List<String> problems = new ArrayList<>();
        for (MatchResult name : NAME.matcher(text).results().toList()) {
            ci.whyNotRun(name.group(1), name.group(2))
                    .ifPresent(reason -> problems.add(name.group(2) + ": " + reason));
        }
        return problems;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
