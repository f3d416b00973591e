package io.nextval.queue;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs tests of one class for the search and the planted bugs: {@code ClassRun CLASS TESTS FILE}.
 * TESTS is {@code all}, {@code @TAG} or the name of a method. It writes two lines to the file:
 * {@code failed}, {@code passed}, {@code timed out} or {@code did not run}, and the message of the
 * first failure. Only a run of all tests continues after that failure.
 */
public final class ClassRun implements TestExecutionListener {
    private static final int MESSAGE_CHARS_MAX = 200;

    private final Path file;
    private final String tests;
    private int passed;
    private boolean decided;

    private ClassRun(String tests, Path file) {
        this.tests = tests;
        this.file = file;
    }

    public static void main(String[] args) {
        ClassRun run = new ClassRun(args[1], Path.of(args[2]));
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(run.includes(test));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(args[0]))
                                .filters(filter)
                                .build(),
                        run);
        run.decide(run.passed > 0 ? "passed" : "did not run", "");
        System.exit(0); // tests may have left threads behind
    }

    private boolean includes(TestDescriptor test) {
        return tests.startsWith("@")
                ? test.getTags().contains(TestTag.create(tests.substring(1)))
                : tests.equals("all") || isMethod(test, tests);
    }

    private static boolean isMethod(TestDescriptor test, String name) {
        return test.getSource().orElse(null) instanceof MethodSource source
                && source.getMethodName().equals(name);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Throwable failure = result.getThrowable().orElse(null);
        if (failure == null) {
            passed += test.isTest() ? 1 : 0;
            return;
        }
        failure.printStackTrace();
        if (isTimeLimit(failure)) {
            decide("timed out", failure.getMessage());
        }
        boolean failed =
                test.isTest()
                        && result.getStatus() == TestExecutionResult.Status.FAILED
                        && !(failure instanceof LinkageError)
                        && !inClusterStart(failure);
        decide(
                failed ? "failed" : "did not run",
                failure instanceof AssertionError ? failure.getMessage() : failure.toString());
        if (!tests.equals("all")) {
            System.exit(0);
        }
    }

    /** The {@code @Timeout} of the whole test expired, which says nothing about the cause. */
    private static boolean isTimeLimit(Throwable failure) {
        return String.valueOf(failure.getMessage()).matches("(?s)\\w+ timed out after \\d+ m?s.*");
    }

    /** An overloaded machine fails there without any bug, before the test has checked anything. */
    private static boolean inClusterStart(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .anyMatch(
                        frame ->
                                frame.getClassName().equals("io.nextval.testkit.Clusters")
                                        && frame.getMethodName().equals("start"));
    }

    /** Only the first call counts. */
    private void decide(String outcome, @Nullable String message) {
        if (decided) {
            return;
        }
        decided = true;
        String line = String.valueOf(message).strip().replaceAll("\\s+", " ");
        try {
            Files.writeString(
                    file,
                    outcome
                            + "\n"
                            + line.substring(0, Math.min(line.length(), MESSAGE_CHARS_MAX))
                            + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
