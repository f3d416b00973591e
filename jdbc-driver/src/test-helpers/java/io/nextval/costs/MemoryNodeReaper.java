package io.nextval.costs;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Stops the memory nodes that a test class has left. They would run until the JVM exits, and fifty
 * idle nodes take half a core from the later tests. JUnit finds this class by ServiceLoader.
 */
public final class MemoryNodeReaper implements AfterAllCallback {
    /** Only some modules have the server on their class path. */
    private static final String PROVIDER = "io.nextval.server.embedded.EmbeddedNodeProvider";

    private static final String PROVIDER_FILE = "/" + PROVIDER.replace('.', '/') + ".class";

    @Override
    public void afterAll(ExtensionContext context) throws ReflectiveOperationException {
        if (context.getEnclosingTestClasses().isEmpty()
                && getClass().getResource(PROVIDER_FILE) != null) {
            Class.forName(PROVIDER).getMethod("stopUnused").invoke(null);
        }
    }
}
