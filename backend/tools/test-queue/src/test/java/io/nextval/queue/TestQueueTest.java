package io.nextval.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

/** Real workers run the sample classes below, and no outcome gets lost on its way to a report. */
@Tag("thorough")
@Timeout(240)
class TestQueueTest {
    private static final String SAMPLE = TestQueueTest.class.getName() + "$";

    @TempDir Path root;

    @Test
    void reportsEveryOutcomeAndGoesOnAfterAJvmHasExited() throws Exception {
        Suite suite =
                new Suite(
                        Path.of(""),
                        List.of("-XX:TieredStopAtLevel=1"),
                        System.getProperty("java.class.path"),
                        "",
                        List.of());
        List<Job> jobs =
                Stream.of("Exits", "Outcomes", "FailsBeforeAll", "Missing")
                        .map(name -> new Job(suite, List.of(SAMPLE + name), "!other", 0, false))
                        .toList();

        new TestQueue(
                        root,
                        List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
                        jobs)
                .run();

        List<String> reported = reported();
        assertThat(reported)
                .filteredOn(line -> line.contains("Missing"))
                .singleElement()
                .asString()
                .contains(" failure ", "Could not load class");
        assertThat(reported)
                .filteredOn(line -> !line.contains("Missing"))
                .containsExactlyInAnyOrder(
                        "Exits  failure java.lang.IllegalStateException: the JVM exited with code 7 while it ran [Exits]",
                        "FailsBeforeAll  failure java.lang.IllegalStateException: no fixture",
                        "Outcomes passes()",
                        "Outcomes fails() failure java.lang.AssertionError: <a> & \"b\"\n?",
                        "Outcomes assumes() skipped no tool",
                        "Outcomes disabled() skipped later");
        assertThat(root.resolve(Report.DIRECTORY).resolve(SAMPLE + "Outcomes-output.txt"))
                .content()
                .contains(Worker.DONE);
    }

    private List<String> reported() throws Exception {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(root.resolve(Report.DIRECTORY))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".xml")).toList()) {
                Element suite =
                        DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(file.toFile())
                                .getDocumentElement();
                NodeList tests = suite.getElementsByTagName("testcase");
                for (int i = 0; i < tests.getLength(); i++) {
                    Element test = (Element) tests.item(i);
                    String line = suite.getAttribute("name") + " " + test.getAttribute("name");
                    if (test.getFirstChild() instanceof Element outcome) {
                        line += " " + outcome.getTagName() + " " + outcome.getAttribute("message");
                    }
                    lines.add(line.replace(SAMPLE, ""));
                }
            }
        }
        return lines;
    }

    static class Outcomes {
        @Test
        void passes() {
            System.out.println(Worker.DONE);
        }

        @Test
        void fails() {
            throw new AssertionError("<a> & \"b\"\n\0");
        }

        @Test
        void assumes() {
            abort("no tool");
        }

        @Test
        @Disabled("later")
        void disabled() {}

        @Test
        @Tag("other")
        void isNotSelected() {}
    }

    static class FailsBeforeAll {
        @BeforeAll
        static void fail() {
            throw new IllegalStateException("no fixture");
        }

        @Test
        void neverRuns() {}
    }

    static class Exits {
        @Test
        void exits() {
            Runtime.getRuntime().halt(7);
        }
    }
}
