package io.nextval.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.ServerVersion;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the manual's links, its index, and the versions and class names that it quotes. */
@Timeout(60)
final class ManualTest {
    private static final Path ROOT = SourceTree.ROOT;
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+[A-Za-z]*)[`.]");
    private static final Pattern VERSION =
            Pattern.compile("nextval(?:-[a-z]+)*[-:](\\d+\\.\\d+\\.\\d+)");

    private static final Pattern CITATION = Pattern.compile("(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");
    private static final Pattern NAMED_ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"></a>");

    /** Where the source continues a string literal on the next line. */
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    private static final List<String> MODULES =
            List.of(
                    "sql",
                    "jdbc-driver/protocol",
                    "jdbc-driver",
                    "backend/tests/system",
                    "backend/distribution",
                    "backend/state-machine",
                    "backend/server",
                    "backend/invoices",
                    "backend/cli",
                    "backend/tests/testkit",
                    "backend/tests/interop",
                    "backend/tests/invoices",
                    "jdbc-driver/tests/hibernate",
                    "jdbc-driver/tests/frameworks");

    private static final Pattern ALERT = Pattern.compile("(?m)- alert: (\\w+\\n(?: {8}.*\\n)+)");
    private static final Path RULES =
            ROOT.resolve(
                    "backend/distribution/src/main/assembly/conf/prometheus/nextval.rules.yml");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        assertThat(brokenLinks(ROOT, pages())).isEmpty();
    }

    /** The links of these pages whose file is not under {@code root}, or lacks the heading. */
    static List<String> brokenLinks(Path root, List<Path> pages) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (String link : matches(LINK, prose(page))) {
                String[] parts = link.split("#", -1);
                Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
                if (!Files.exists(target)
                        || !target.normalize().startsWith(root)
                        || (parts.length > 1 && !anchors(target).contains(parts[1]))) {
                    broken.add(root.relativize(page) + ": " + link);
                }
            }
        }
        return broken;
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        List<Path> listed = new ArrayList<>();
        for (Path index : List.of(DOCS.resolve("README.md"), DOCS.resolve("internals/README.md"))) {
            listed.add(index);
            matches(LINK, prose(index)).forEach(link -> listed.add(index.resolveSibling(link)));
        }

        assertThat(files(DOCS, ".md")).isSubsetOf(listed);
    }

    @Test
    void eachAlertCitesAPageAndIsInTheIndexOfIncidents() throws IOException {
        String index = Files.readString(DOCS.resolve("incidents/README.md"));
        assertThat(matches(ALERT, Files.readString(RULES)))
                .hasSizeGreaterThan(20)
                .allSatisfy(
                        alert -> {
                            assertThat(citations(alert)).as(alert).isNotEmpty();
                            assertThat(index)
                                    .contains("`" + alert.lines().findFirst().orElseThrow() + "`");
                        });
    }

    @Test
    void theProductCitesOnlyCurrentPagesAndTheirHeadings() throws IOException {
        List<String> cited = new ArrayList<>();
        for (String module : MODULES) {
            for (Path file : files(ROOT.resolve(module).resolve("src"), "")) {
                if (Files.isRegularFile(file)
                        && ROOT.resolve(module).relativize(file).startsWith("src/main")) {
                    cited.addAll(citations(Files.readString(file, StandardCharsets.ISO_8859_1)));
                }
            }
        }

        assertThat(cited).isNotEmpty();
        assertThat(outdated(cited)).isEmpty();
    }

    @Test
    void theCheckOfCitationsFindsAMissingPageAndAMissingHeading() throws IOException {
        String source =
                """
                "see docs/none.md and docs/changelog.md#releases. See docs/"
                        + "changelog.md#none."
                """;

        assertThat(outdated(citations(source)))
                .containsExactly("docs/none.md", "docs/changelog.md#none");
    }

    private static List<String> citations(String source) {
        return matches(CITATION, CONCATENATION.matcher(source).replaceAll(""));
    }

    /** The citations whose page is missing, or lacks the heading. */
    private static List<String> outdated(List<String> citations) throws IOException {
        List<String> outdated = new ArrayList<>();
        for (String citation : citations) {
            String[] parts = citation.split("#", -1);
            Path page = ROOT.resolve(parts[0]);
            if (!Files.exists(page) || (parts.length > 1 && !anchors(page).contains(parts[1]))) {

                outdated.add(citation);
            }
        }
        return outdated;
    }

    @Test
    void everyQuotedVersionIsThisOne() throws IOException {
        List<String> quoted = new ArrayList<>();
        for (Path page : pages()) {
            if (!page.endsWith("changelog.md")) {
                quoted.addAll(matches(VERSION, Files.readString(page)));
            }
        }
        assertThat(quoted).containsOnly(ServerVersion.current());
    }

    @Test
    void theClassesThatTheDesignPagesNameExist() throws IOException {
        List<String> classes = new ArrayList<>();
        for (String module : MODULES) {
            files(ROOT.resolve(module).resolve("src"), ".java")
                    .forEach(
                            file ->
                                    classes.add(
                                            file.getFileName().toString().replace(".java", "")));
        }
        for (String page :
                List.of(
                        "internals/glossary.md",
                        "internals/architecture.md",
                        "internals/control-plane.md",
                        "../.github/CONTRIBUTING.md",
                        "internals/tests.md",
                        "internals/harnesses.md",
                        "internals/numbering.md",
                        "internals/raft.md")) {
            assertThat(matches(CLASS, prose(DOCS.resolve(page))))
                    .as(page)
                    .isNotEmpty()
                    .isSubsetOf(classes);
        }
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(files(DOCS, ".md"));
        pages.add(ROOT.resolve("README.md"));
        pages.addAll(files(ROOT.resolve(".github"), ".md"));
        try (Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
            examples.map(each -> Files.isDirectory(each) ? each.resolve("README.md") : each)
                    .filter(Files::exists)
                    .forEach(pages::add);
        }
        return pages;
    }

    private static List<String> anchors(Path page) throws IOException {
        String prose = prose(page);
        List<String> anchors = new ArrayList<>(matches(NAMED_ANCHOR, prose));
        for (String title : matches(HEADING, NAMED_ANCHOR.matcher(prose).replaceAll(""))) {
            anchors.add(
                    title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'));
        }
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
