package io.nextval.compatibility;

import io.nextval.client.EmbeddedNodes;

import java.nio.file.Path;
import java.util.ServiceLoader;

/** A node inside this JVM, which other processes and class loaders can connect to over TCP. */
final class TestNode implements AutoCloseable {
    private final EmbeddedNodes.Handle handle;

    private TestNode(EmbeddedNodes.Handle handle) {
        this.handle = handle;
    }

    static TestNode start(String name) throws Exception {
        return start("mem", name);
    }

    /** Starts a node that stops when it is closed. */
    static TestNode start(Path folder) throws Exception {
        return start("embedded", folder.toString());
    }

    private static TestNode start(String kind, String nameOrFolder) throws Exception {
        EmbeddedNodes nodes = ServiceLoader.load(EmbeddedNodes.class).findFirst().orElseThrow();
        return new TestNode(nodes.open(kind, nameOrFolder));
    }

    String address() {
        return handle.host() + ":" + handle.port();
    }

    String url() {
        return "jdbc:nextval://" + address() + "/public";
    }

    @Override
    public void close() {
        handle.close();
    }
}
