package io.nextval.queue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The results of one class, in the part of Surefire's XML format that CI reads. Its time counts
 * from its creation. Used by one thread at a time.
 */
final class Report {
    static final String DIRECTORY = "target/queue-reports";

    private final String className;
    private final long startNanos = System.nanoTime();
    private final StringBuilder cases = new StringBuilder();
    private int tests;
    private int failures;
    private int skipped;

    Report(String className) {
        this.className = className;
    }

    void passed(String name, long nanos) {
        add(name, nanos, "");
    }

    void skipped(String name, String reason) {
        skipped++;
        add(name, 0, "<skipped message=\"" + escape(reason) + "\"/>");
    }

    void failed(String name, long nanos, Throwable cause) {
        failures++;
        StringWriter trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        add(
                name,
                nanos,
                "<failure message=\"%s\">%s</failure>"
                        .formatted(escape(cause.toString()), escape(trace.toString())));
    }

    boolean isEmpty() {
        return tests == 0;
    }

    /** In Surefire's words, which tools and people search for. */
    String summary() {
        return "Tests run: %d, Failures: %d, Errors: 0, Skipped: %d, Time elapsed: %s s -- in %s"
                .formatted(
                        tests,
                        failures,
                        skipped,
                        seconds(System.nanoTime() - startNanos),
                        className);
    }

    /** Writes a new file, because a class can be part of several jobs. */
    void write(Path module) throws IOException {
        Path directory = Files.createDirectories(module.resolve(DIRECTORY));
        Files.writeString(
                Files.createTempFile(directory, "TEST-" + className + "-", ".xml"),
                "<testsuite name=\"%s\" time=\"%s\">%n%s</testsuite>%n"
                        .formatted(
                                escape(className), seconds(System.nanoTime() - startNanos), cases));
    }

    private void add(String name, long nanos, String outcome) {
        tests++;
        cases.append(
                "<testcase name=\"%s\" time=\"%s\">%s</testcase>%n"
                        .formatted(escape(name), seconds(nanos), outcome));
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }

    /** XML has no way to write most control characters, or half a surrogate pair. */
    private static String escape(String text) {
        return text.replaceAll("[^\\t\\n\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "?")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("\n", "&#10;");
    }
}
