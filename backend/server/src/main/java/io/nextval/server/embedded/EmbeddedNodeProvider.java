package io.nextval.server.embedded;

import io.nextval.client.EmbeddedNodes;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.node.Node;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs single nodes inside this JVM for {@code jdbc:nextval:embedded:DIR} and {@code
 * jdbc:nextval:mem:NAME}; the driver finds it by ServiceLoader. All connections to one directory or
 * name share one node.
 *
 * <p>A node on a directory stops when its last user closes, so that another process may open the
 * directory. A named one in memory lives as long as the JVM: stopping it earlier would forget which
 * numbers it has issued. Neither keeps the JVM alive.
 */
public final class EmbeddedNodeProvider implements EmbeddedNodes {
    private static final Map<String, SharedNode> OPEN = new HashMap<>();
    private static final Duration START_MAX = Duration.ofSeconds(30);

    /** Called by ServiceLoader. */
    public EmbeddedNodeProvider() {}

    @Override
    public Handle open(String kind, String nameOrDir) {
        boolean memory = kind.equals("mem");
        String key = memory ? "mem:" + nameOrDir : realPath(directory(nameOrDir)).toString();
        synchronized (OPEN) {
            SharedNode shared = OPEN.get(key);
            if (shared == null || shared.stopped()) {
                QuietLog.begin();
                Node node = start(memory ? temporaryDirectory() : directory(nameOrDir));
                shared = new SharedNode(node, memory);
                OPEN.put(key, shared);
            }
            return shared.use();
        }
    }

    /** For tests: stops the memory nodes without users, which forgets their numbers. */
    public static void stopUnused() {
        synchronized (OPEN) {
            for (SharedNode shared : List.copyOf(OPEN.values())) {
                if (shared.users == 0) {
                    shared.node.close();
                    OPEN.values().remove(shared);
                }
            }
        }
    }

    private static Path directory(String dir) {
        return Path.of(dir).toAbsolutePath().normalize();
    }

    /** The path with its symbolic links resolved, as far as it exists. */
    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : realPath(parent).resolve(path.getFileName());
        }
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("nextval-mem-");
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "cannot create a temporary directory: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Starts a node from a daemon thread. The threads that its libraries start inherit the daemon
     * status, so none keeps the JVM alive. They also inherit this class's loader as their context
     * class loader, instead of the caller's.
     */
    private static Node start(Path data) {
        FutureTask<Node> starting = new FutureTask<>(() -> startHere(data));
        Thread starter = new Thread(null, starting, "embedded-start", 0, false);
        starter.setDaemon(true);
        starter.setContextClassLoader(EmbeddedNodeProvider.class.getClassLoader());
        starter.start();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return starting.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                    starter.interrupt();
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StartupException known) {
                throw known;
            }
            throw new IllegalStateException("the node did not start: " + e.getCause(), e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Loads the parser, which the first statement needs, while the node starts. */
    private static void readAhead() {
        try {
            var unused = Parser.parse("CREATE SEQUENCE IF NOT EXISTS a");
            var unused2 = Parser.parse("SELECT nextval('a')");
        } catch (SqlException e) {
            throw new IllegalStateException("cannot parse the warm-up statements", e);
        }
    }

    private static Node startHere(Path data) {
        new Thread(EmbeddedNodeProvider::readAhead, "embedded-parser").start();
        HostPort anyPort = new HostPort("127.0.0.1", 0);
        NodeConfig config =
                new NodeConfig("embedded", data, anyPort, null, anyPort, anyPort, Map.of());
        Node node = startKeepingExceptionHandler(config.asEmbedded());
        boolean ready = false;
        try {
            ready = node.awaitReady(START_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!ready) {
                node.close();
            }
        }
        if (!ready) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the embedded node in "
                            + data
                            + " did not become ready within "
                            + START_MAX.toSeconds()
                            + " s");
        }
        return node;
    }

    /**
     * When Ratis is loaded, it replaces the JVM's default handler of uncaught exceptions with one
     * that would discard those of the application.
     */
    private static Node startKeepingExceptionHandler(NodeConfig config) {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        try {
            return Node.start(config);
        } finally {
            Thread.UncaughtExceptionHandler now = Thread.getDefaultUncaughtExceptionHandler();
            if (now != null && now.getClass().getName().contains("org.apache.ratis.")) {
                Thread.setDefaultUncaughtExceptionHandler(before);
            }
        }
    }

    /** A running node and how many use it; guarded by {@link #OPEN}. */
    private static final class SharedNode {
        private final Node node;
        private final boolean untilExit;
        private int users;

        /** An application that exits with its node running has not failed, and expects no gap. */
        private final Thread returnsBlocks;

        SharedNode(Node node, boolean untilExit) {
            this.node = node;
            this.untilExit = untilExit;
            this.returnsBlocks = new Thread(node::returnBlocks, "embedded-exit");
            if (untilExit) {
                Runtime.getRuntime().addShutdownHook(new Thread(new MemoryCleaner(node)));
                return;
            }
            try {
                Runtime.getRuntime().addShutdownHook(returnsBlocks);
            } catch (IllegalStateException exiting) {
                node.returnBlocks();
            }
        }

        boolean stopped() {
            return node.failure() != null || (users == 0 && !untilExit);
        }

        Handle use() {
            users++;
            return new Use(this);
        }

        void release() {
            synchronized (OPEN) {
                users--;
                if (users == 0 && !untilExit) {
                    node.close();
                    removeHook();
                }
            }
        }

        private void removeHook() {
            try {
                boolean unused = Runtime.getRuntime().removeShutdownHook(returnsBlocks);
            } catch (IllegalStateException exiting) {
                // The hook is running, and finds no block.
            }
        }
    }

    private static final class Use implements Handle {
        private final SharedNode shared;
        private boolean closed;

        Use(SharedNode shared) {
            this.shared = shared;
        }

        @Override
        public String host() {
            return shared.node.clientAddress().host();
        }

        @Override
        public int port() {
            return shared.node.clientAddress().port();
        }

        @Override
        public void close() {
            synchronized (OPEN) {
                if (!closed) {
                    closed = true;
                    shared.release();
                }
            }
        }
    }
}
