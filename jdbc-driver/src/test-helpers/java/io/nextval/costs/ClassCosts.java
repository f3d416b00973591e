package io.nextval.costs;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/**
 * Records the costs of each test class in {@code target/costs}, as one line: the class, its starts
 * of node processes, and the processor milliseconds of those nodes and of the test's own JVM. JUnit
 * detects this extension on the class path, and runs one class at a time in a JVM.
 */
public final class ClassCosts implements BeforeAllCallback, AfterAllCallback {
    private static final NodeMeter NODES = NodeMeter.start();

    private NodeMeter.Reading nodesBefore = new NodeMeter.Reading(0, Duration.ZERO);
    private Duration ownBefore = Duration.ZERO;

    /** Counts a node that a script has left running in the background. Thread-safe. */
    public static void countDetached(ProcessHandle node) {
        NODES.adopt(node);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (isOutermost(context)) {
            nodesBefore = NODES.read();
            ownBefore = ownProcessorTime();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (!isOutermost(context)) {
            return;
        }
        NodeMeter.Reading nodes = NODES.read();
        String name = context.getRequiredTestClass().getName();
        Path directory = Files.createDirectories(Path.of("target", "costs"));
        Files.writeString(
                directory.resolve(name + "." + UUID.randomUUID() + ".txt"),
                name
                        + " "
                        + (nodes.starts() - nodesBefore.starts())
                        + " "
                        + nodes.processorTime().minus(nodesBefore.processorTime()).toMillis()
                        + " "
                        + ownProcessorTime().minus(ownBefore).toMillis()
                        + "\n");
    }

    /** False for a {@code @Nested} class, which counts as part of the class around it. */
    private static boolean isOutermost(ExtensionContext context) {
        return context.getEnclosingTestClasses().isEmpty();
    }

    private static Duration ownProcessorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
