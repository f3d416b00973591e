package io.nextval.server.cli.local;

import io.nextval.server.cli.connect.NodeProbe;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.Topology;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A cluster of server processes on this machine, for {@code demo} and {@code bench}. The servers
 * stop when this process exits, even if it is killed; a temporary directory is deleted only on an
 * orderly exit. A server that exits after the start is not restarted.
 */
public final class LocalCluster implements AutoCloseable {
    private static final long READY_MILLIS_MAX = 180_000;
    private static final long POLL_MILLIS = 50;
    private static final long STOP_MILLIS_MAX = 10_000;
    private static final int PORT_TRIES = 3;

    private final ClusterDirectory directory;
    private final ClusterLayout layout;
    private final List<ServerProcess> servers = new ArrayList<>();
    private final Thread closeAtExit = new Thread(this::stop, "stop-cluster");
    private boolean stopped;

    private LocalCluster(ClusterDirectory directory, ClusterLayout layout) {
        this.directory = directory;
        this.layout = layout;
    }

    /**
     * Starts the nodes and waits until all of them respond and every group has a leader.
     *
     * @param firstPort the first of the fixed ports, see {@link ClusterLayout#onFixedPorts}; null
     *     for the ports stored in the directory, or free ones if it is new
     * @param jvmOptions added to those in {@code conf/server.jvm.options}
     * @throws StartupException if the arguments conflict with the stored layout, a port is in use,
     *     a node exits, or the start times out
     */
    public static LocalCluster start(
            ClusterDirectory directory,
            int nodes,
            @Nullable Integer firstPort,
            List<String> jvmOptions)
            throws IOException {
        Path path = directory.path();
        ClusterLayout stored = ClusterLayout.isIn(path) ? ClusterLayout.read(path) : null;
        if (stored != null && stored.members().size() != nodes) {
            throw StartupException.usage(
                    "the cluster in "
                            + path
                            + " has "
                            + stored.members().size()
                            + " nodes, not "
                            + nodes
                            + "; use the same --nodes or another --data");
        }
        if (firstPort != null) {
            ClusterLayout layout = ClusterLayout.onFixedPorts(nodes, firstPort);
            if (stored != null && !stored.equals(layout)) {
                throw StartupException.usage(
                        "--port "
                                + firstPort
                                + " conflicts with the cluster in "
                                + path
                                + ", which was created at "
                                + stored.url()
                                + "; omit --port to keep its ports, or use another --data");
            }
            // Check first, so that a failed start does not tie the directory to these ports.
            checkPortsFree(layout, stored == null);
            if (stored == null) {
                layout.write(path);
            }
            return started(directory, layout, true, jvmOptions);
        }
        if (stored != null) {
            return started(directory, stored, false, jvmOptions);
        }
        for (int i = 1; ; i++) {
            ClusterLayout layout = ClusterLayout.onFreePorts(nodes);
            layout.write(path);
            try {
                return started(directory, layout, false, jvmOptions);
            } catch (StartupException e) {
                // Another process took a port before the server bound it: pick new ports.
                if (e.exitCode() != StartupException.EXIT_ADDRESS
                        || i == PORT_TRIES
                        || !directory.temporary()) {
                    throw e;
                }
                directory.clear();
            }
        }
    }

    private static void checkPortsFree(ClusterLayout layout, boolean newCluster) {
        for (ClusterLayout.Member member : layout.members()) {
            for (HostPort address :
                    List.of(
                            member.client(),
                            member.raft(),
                            member.http(),
                            member.fixedPostgres())) {
                try {
                    FreePorts.probe(address.port());
                } catch (IOException e) {
                    throw new StartupException(
                            StartupException.EXIT_ADDRESS,
                            "node "
                                    + member.id()
                                    + " cannot listen on "
                                    + address
                                    + ": "
                                    + e.getMessage()
                                    + "; free that port, or use another --port"
                                    + (newCluster ? "" : " with another --data"),
                            e);
                }
            }
        }
    }

    private static LocalCluster started(
            ClusterDirectory directory,
            ClusterLayout layout,
            boolean fixedPorts,
            List<String> jvmOptions)
            throws IOException {
        LocalCluster cluster = new LocalCluster(directory, layout);
        Runtime.getRuntime().addShutdownHook(cluster.closeAtExit);
        try {
            cluster.startServers(fixedPorts, jvmOptions);
            cluster.awaitReady();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.failed();
            throw e;
        }
    }

    private void failed() {
        synchronized (this) {
            if (!stopped) {
                stopServers();
                withdrawHook();
                return;
            }
        }
        // Ctrl-C stopped the servers and this process is exiting, so do not report the failure.
        while (true) {
            LockSupport.park();
        }
    }

    private synchronized void startServers(boolean fixedPorts, List<String> jvmOptions)
            throws IOException {
        for (ClusterLayout.Member member : layout.members()) {
            if (stopped) {
                return;
            }
            HostPort postgres = null;
            if (fixedPorts) {
                postgres = member.fixedPostgres();
            } else if (servers.isEmpty()) {
                postgres = ClusterLayout.anotherAddress();
            }
            servers.add(
                    ServerProcess.start(layout, member, directory.path(), postgres, jvmOptions));
        }
    }

    private void awaitReady() throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(READY_MILLIS_MAX);
        for (ServerProcess server : servers) {
            while (!isReady(server)) {
                checkAlive();
                if (System.nanoTime() > deadline) {
                    throw new StartupException(
                            StartupException.EXIT_FAILURE,
                            "node "
                                    + server.member().id()
                                    + " was not ready after "
                                    + TimeUnit.MILLISECONDS.toSeconds(READY_MILLIS_MAX)
                                    + " s; its log is "
                                    + server.log());
                }
                pause();
            }
        }
    }

    private static boolean isReady(ServerProcess server) {
        try {
            Topology topology = NodeProbe.topology(server.member().client());
            return !topology.slots().isEmpty()
                    && !topology.groups().isEmpty()
                    && topology.groups().stream()
                            .map(GroupInfo::leaderNodeId)
                            .noneMatch(String::isEmpty);
        } catch (IOException e) {
            return false;
        }
    }

    /** Throws if a server has exited, with its exit code and the end of its log. */
    private void checkAlive() throws IOException {
        for (ServerProcess server : servers) {
            if (!server.isAlive()) {
                throw new StartupException(
                        server.exitCode() == 0 ? StartupException.EXIT_FAILURE : server.exitCode(),
                        "node "
                                + server.member().id()
                                + " exited with code "
                                + server.exitCode()
                                + ":"
                                + System.lineSeparator()
                                + server.lastLines());
            }
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the cluster started", e);
        }
    }

    public String url() {
        return layout.url();
    }

    /** The processes, in the order of their nodes' names. */
    public synchronized List<ServerProcess> servers() {
        return List.copyOf(servers);
    }

    /** Stops every server and deletes a temporary directory. Idempotent. */
    @Override
    public void close() {
        stop();
        withdrawHook();
    }

    private synchronized void stop() {
        if (!stopped) {
            stopped = true;
            stopServers();
            directory.deleteIfTemporary();
        }
    }

    private synchronized void stopServers() {
        servers.forEach(ServerProcess::terminate);
        servers.forEach(server -> server.awaitEnd(STOP_MILLIS_MAX));
    }

    private void withdrawHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(closeAtExit);
        } catch (IllegalStateException e) {
            // This process is ending, and the hook has run or is running.
        }
    }
}
