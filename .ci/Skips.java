import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import javax.xml.parsers.DocumentBuilderFactory;

/**
 * Checks skipped tests and steps against .ci/allowed-skips. Run from the repository's root:
 *
 * <pre>
 *   java .ci/Skips.java reports RUN        the paths of XML reports on standard input
 *   java .ci/Skips.java step NAME REASON   a step that a script leaves out
 * </pre>
 *
 * Exits with 1 if a skip is not on the list, or if a report has a failed test. For the record of
 * .ci/run, it appends the lines "ran COUNT", "failed TEST: MESSAGE" and "skipped RUN NAME: REASON" to
 * the file CI_RESULTS.
 */
final class Skips {
    private record Skip(String name, String reason) {}

    private record Allowed(String run, Pattern name, String reason) {}

    private static final int MESSAGE_CHARS_MAX = 800;
    private static final List<String> FAILED = new ArrayList<>();
    private static final List<String> SKIPPED = new ArrayList<>();
    private static int ran;

    public static void main(String[] args) throws Exception {
        Path list =
                Path.of(System.getenv().getOrDefault("NEXTVAL_ALLOWED_SKIPS", ".ci/allowed-skips"));
        List<Allowed> allowed = allowed(list);
        boolean step = args[0].equals("step");
        String run = step ? "script" : args[1];
        int unlisted = 0;
        for (Skip skip : step ? List.of(new Skip(args[1], args[2])) : inReports()) {
            Allowed entry =
                    allowed.stream()
                            .filter(a -> a.run.equals(run) && a.name.matcher(skip.name).matches())
                            .findFirst()
                            .orElse(null);
            String what = run + " " + skip.name + ": " + skip.reason;
            SKIPPED.add(what);
            if (entry == null) {
                unlisted++;
                System.out.println("=== SKIPPED, NOT ALLOWED: " + what);
            } else {
                System.out.println("=== skipped: " + what + " (allowed: " + entry.reason + ")");
            }
        }
        writeResults();
        FAILED.forEach(test -> System.out.println("=== FAILED: " + run + " " + test));
        if (unlisted > 0) {
            fail("Install what is missing, or add each skip to " + list + " with its reason.");
        }
        if (!FAILED.isEmpty()) {
            fail("The output above has the stack traces.");
        }
    }

    private static void writeResults() throws IOException {
        String file = System.getenv("CI_RESULTS");
        if (file != null) {
            List<String> lines = new ArrayList<>(List.of("ran " + ran));
            FAILED.forEach(test -> lines.add("failed " + test));
            SKIPPED.forEach(what -> lines.add("skipped " + what));
            Files.write(Path.of(file), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static List<Allowed> allowed(Path list) throws IOException {
        List<Allowed> allowed = new ArrayList<>();
        for (String line : Files.readAllLines(list)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] fields = line.strip().split("\\s+", 3);
            if (fields.length < 3) {
                fail(list + ": '" + line + "' needs a run, a name and a reason.");
            }
            String name = Pattern.quote(fields[1]).replace("*", "\\E.*\\Q") + "(#.*)?";
            allowed.add(new Allowed(fields[0], Pattern.compile(name), fields[2]));
        }
        return allowed;
    }

    private static List<Skip> inReports() throws Exception {
        List<String> reports =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .sorted()
                        .toList();
        if (reports.isEmpty()) {
            fail("The run wrote no test report; check its profiles and filters.");
        }
        List<Skip> skips = new ArrayList<>();
        for (String report : reports) {
            skips.addAll(inReport(Path.of(report)));
        }
        return skips;
    }

    private static List<Skip> inReport(Path report) throws Exception {
        Element suite =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(report.toFile())
                        .getDocumentElement();
        String testClass = suite.getAttribute("name");
        if (suite.getElementsByTagName("testcase").getLength() == 0) {
            return List.of(new Skip(testClass, "no test ran; see its @BeforeAll"));
        }
        for (String kind : List.of("failure", "error")) {
            NodeList problems = suite.getElementsByTagName(kind);
            for (int i = 0; i < problems.getLength(); i++) {
                FAILED.add(name(testClass, problems.item(i)) + ": " + message(problems.item(i)));
            }
        }
        List<Skip> skips = new ArrayList<>();
        NodeList skipped = suite.getElementsByTagName("skipped");
        ran += suite.getElementsByTagName("testcase").getLength() - skipped.getLength();
        for (int i = 0; i < skipped.getLength(); i++) {
            Element skip = (Element) skipped.item(i);
            String text =
                    skip.getAttribute("message")
                            + "\n"
                            + skip.getTextContent().replace(skip.getAttribute("type") + ": ", "");
            skips.add(
                    new Skip(
                            name(testClass, skip),
                            text.strip().lines().findFirst().orElse("no reason given")));
        }
        return skips;
    }

    /** The failure's message in one line, or its type if it has none. */
    private static String message(Node problem) {
        String message = ((Element) problem).getAttribute("message");
        String line =
                (message.isBlank() ? ((Element) problem).getAttribute("type") : message)
                        .strip()
                        .replaceAll("\\s+", " ");
        if (line.length() <= MESSAGE_CHARS_MAX) {
            return line;
        }
        // An assertion ends with what was expected, after a value that may be a whole log.
        int half = MESSAGE_CHARS_MAX / 2;
        return line.substring(0, half) + " [...] " + line.substring(line.length() - half);
    }

    /** Class#method of the test that has this outcome, or the class if it concerns no method. */
    private static String name(String testClass, Node outcome) {
        String method = ((Element) outcome.getParentNode()).getAttribute("name");
        return method.isEmpty()
                ? testClass
                : testClass + "#" + method.replaceFirst("[(\\[{].*", "");
    }

    private static void fail(String message) {
        System.out.println(message);
        System.exit(1);
    }
}
