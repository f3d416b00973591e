package io.nextval.server.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Every test belongs to a part of CI, and the first part has a test for each guarantee and each
 * planted bug. The documents cite a test as {@code Class#method}.
 */
@Timeout(30)
class PartsTest {
    private static final Path ROOT = SourceTree.ROOT;
    private static final Pattern NAME =
            Pattern.compile("\\b([A-Z]\\w+(?:Test|IT|Soak|Bench))#(\\w+)");

    private static final Pattern GUARANTEE = Pattern.compile("(?m)^## (\\d+)\\. ");

    @Test
    void everyTestClassBelongsToAPart() throws IOException {
        assertThat(new TestsOfCi(ROOT).classesWithoutAPart()).isEmpty();
    }

    @Test
    void everyNightlySystemTestIsThorough() throws IOException {
        assertThat(new TestsOfCi(ROOT).nightlyButNotThorough()).isEmpty();
    }

    @Test
    void reportsANightlySystemTestThatIsNotThorough(@TempDir Path root) throws IOException {
        for (String file : List.of("pom.xml", ".ci/run", ".ci/allowed-skips")) {
            write(root.resolve(file), "");
        }
        Path tests = root.resolve("backend/tests/system/src/test/java");
        String nightly = "@Tag(\"nightly\")\n";
        String thorough = "@Tag(\"thorough\")\n";
        write(tests.resolve("BothIT.java"), nightly + thorough + "class BothIT {\n}");
        write(tests.resolve("ClassIT.java"), nightly + "class ClassIT {\n}");
        write(
                tests.resolve("MethodIT.java"),
                "class MethodIT {\n" + thorough + "void a() {\n}\n\n" + nightly + "void b() {\n}}");

        assertThat(new TestsOfCi(root).nightlyButNotThorough())
                .containsExactlyInAnyOrder("ClassIT", "MethodIT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/internals/guarantee-tests.md", "docs/internals/raft.md"})
    void aPartRunsEveryCitedTest(String page) throws IOException {
        assertThat(outsideTheFirstPart(ROOT, read(page)))
                .allMatch(problem -> problem.endsWith(TestsOfCi.LATER_PART));
    }

    @Test
    void theFirstPartRunsTheTestOfEveryPlantedBug() throws IOException {
        assertThat(outsideTheFirstPart(ROOT, read("backend/tests/planted-bugs"))).isEmpty();
    }

    @Test
    void theFirstPartTestsEveryGuarantee() throws IOException {
        TestsOfCi ci = new TestsOfCi(ROOT);
        List<String> tested = new ArrayList<>();
        for (String row : read("docs/internals/guarantee-tests.md").lines().toList()) {
            Matcher name = NAME.matcher(row);
            if (row.startsWith("| ")
                    && name.find()
                    && ci.whyNotInTheFirstPart(name.group(1), name.group(2)).isEmpty()) {
                tested.addAll(List.of(row.substring(2, row.indexOf(" |")).split(", ", -1)));
            }
        }

        String guarantees = Files.readString(ROOT.resolve("docs/concepts/guarantees.md"));
        assertThat(GUARANTEE.matcher(guarantees).results().map(match -> match.group(1)))
                .isNotEmpty()
                .isSubsetOf(tested);
    }

    private static String read(String documents) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(ROOT.resolve(documents))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file)).append('\n');
            }
        }
        assertThat(text).containsPattern(NAME);
        return text.toString();
    }

    @Test
    void reportsCitedTestsThatTheFirstPartLeavesOut() throws IOException {
        String text =
                """
                KubernetesFaultIT#eachCommandDoesWhatThePageSays
                UpgradeFaultIT#renamesWhileOnlyTheLeaderOfTheCatalogIsUpgraded
                RandomFaultSoak#theGuaranteesHold
                PartsTest#aPartRunsEveryCitedTest
                PartsTest#renamed
                PartsTest#write
                EtcdBench#measures
                """;
        assertThat(outsideTheFirstPart(ROOT, text))
                .containsExactly(
                        "eachCommandDoesWhatThePageSays: it is in a later part",
                        "renamesWhileOnlyTheLeaderOfTheCatalogIsUpgraded: it is in a later part",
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
        write(root.resolve("built/src/test/java/MisnamedTests.java"), "@Test void never() {}");
        write(
                root.resolve("built/src/test/java/a/BuiltIT.java"),
                """
                class BuiltIT {
                    @Test @Disabled void off() {}

                    @Test void runs() {}

                    @Test void skipped() {}
                }
                """);

        assertThat(
                        outsideTheFirstPart(
                                root, "BuiltIT#off BuiltIT#runs BuiltIT#skipped OtherIT#elsewhere"))
                .containsExactly(
                        "off: it is disabled",
                        "skipped: CI may skip it",
                        "elsewhere: no module that CI builds has it");
        assertThat(new TestsOfCi(root).classesWithoutAPart())
                .containsExactlyInAnyOrder("OtherIT", "MisnamedTests");
    }

    private static List<String> outsideTheFirstPart(Path root, String text) throws IOException {
        TestsOfCi ci = new TestsOfCi(root);
        List<String> problems = new ArrayList<>();
        for (MatchResult name : NAME.matcher(text).results().toList()) {
            ci.whyNotInTheFirstPart(name.group(1), name.group(2))
                    .ifPresent(reason -> problems.add(name.group(2) + ": " + reason));
        }
        return problems;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
