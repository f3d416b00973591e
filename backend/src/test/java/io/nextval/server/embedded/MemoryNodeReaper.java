package io.nextval.server.embedded;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Stops the memory nodes that a test class has left. They would run until the JVM exits, and fifty
 * idle nodes take half a core from the later tests. JUnit finds this class by ServiceLoader.
 */
public final class MemoryNodeReaper implements AfterAllCallback {
    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getRequiredTestClass().getEnclosingClass() == null) {
            EmbeddedNodeProvider.stopUnused();
        }
    }
}
