package io.nextval.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes a {@link Report} for each class of a job, and sends the class's output to a file beside
 * it. Prints one line per class, and the stack trace of each failure. JUnit calls it from one
 * thread at a time.
 */
final class Reporter implements TestExecutionListener {
    private static final Path MODULE = Path.of("");

    private final PrintStream console;
    private final Map<TestIdentifier, Long> startNanos = new HashMap<>();
    private @Nullable Report report;
    private @Nullable IOException unreported;

    Reporter(PrintStream console) {
        this.console = console;
    }

    /** JUnit only logs the exceptions of a listener, so a missing report would go unnoticed. */
    void checkReported() throws IOException {
        if (unreported != null) {
            throw unreported;
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
        if (isOutermostClass(test)) {
            report = new Report(className(test));
            redirectOutput(className(test));
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        Report current = reportOf(test);
        current.skipped(name(test), reason);
        finishIfOutermost(test, current);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Report current = reportOf(test);
        long nanos = System.nanoTime() - startNanos.getOrDefault(test, System.nanoTime());
        Throwable cause =
                result.getThrowable().orElseGet(() -> new AssertionError("no reason given"));
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    current.passed(name(test), nanos);
                }
            }
            case ABORTED -> current.skipped(name(test), String.valueOf(cause.getMessage()));
            case FAILED -> {
                current.failed(name(test), nanos, cause);
                console.println("FAILED: " + className(test) + " " + name(test));
                cause.printStackTrace(console);
            }
        }
        finishIfOutermost(test, current);
    }

    /** A failure of an engine, such as one in closing a shared resource, gets its own report. */
    private Report reportOf(TestIdentifier test) {
        return report == null ? new Report(className(test)) : report;
    }

    private void finishIfOutermost(TestIdentifier test, Report current) {
        if (isOutermostClass(test) || (report == null && !current.isEmpty())) {
            report = null;
            try {
                current.write(MODULE);
                console.println(current.summary());
            } catch (IOException e) {
                unreported = e;
            }
        }
    }

    /** The stream stays open, because a logger or a thread of the test may have kept it. */
    private void redirectOutput(String className) {
        try {
            Path file =
                    Files.createDirectories(MODULE.resolve(Report.DIRECTORY))
                            .resolve(className + "-output.txt");
            PrintStream out =
                    new PrintStream(new FileOutputStream(file.toFile(), true), true, UTF_8);
            System.setOut(out);
            System.setErr(out);
        } catch (IOException e) {
            unreported = e;
        }
    }

    /** Whether it is a direct child of an engine. */
    private static boolean isOutermostClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == 2;
    }

    private static String className(TestIdentifier test) {
        Object source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName();
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
    }

    private static String name(TestIdentifier test) {
        return isOutermostClass(test) ? "" : test.getLegacyReportingName();
    }
}
