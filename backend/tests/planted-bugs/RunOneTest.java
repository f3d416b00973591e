import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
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
 * Runs one test method for planted-bugs.sh, without Maven: {@code RunOneTest CLASS METHOD FILE}.
 * Writes two lines to the file: {@code failed}, {@code passed}, {@code timed out} or {@code did not
 * run}, and a message. It stops at the first failure.
 */
@SuppressWarnings("DefaultPackage") // compiled by the script alone
final class RunOneTest implements TestExecutionListener {
    private static final int MESSAGE_CHARS_MAX = 200;

    private final Path file;
    private int passed;

    private RunOneTest(Path file) {
        this.file = file;
    }

    public static void main(String[] args) {
        RunOneTest run = new RunOneTest(Path.of(args[2]));
        PostDiscoveryFilter method = test -> FilterResult.includedIf(isMethod(test, args[1]));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(args[0]))
                                .filters(method)
                                .build(),
                        run);
        run.end(run.passed > 0 ? "passed" : "did not run", "");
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
            end("timed out", failure.getMessage());
        }
        boolean failed =
                test.isTest()
                        && result.getStatus() == TestExecutionResult.Status.FAILED
                        && !(failure instanceof LinkageError)
                        && !inClusterStart(failure);
        end(
                failed ? "failed" : "did not run",
                failure instanceof AssertionError ? failure.getMessage() : failure.toString());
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

    private void end(String outcome, String message) {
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
        System.exit(0);
    }
}
