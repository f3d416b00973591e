package io.nextval.client.calls;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.EmbeddedNodes;
import io.nextval.client.IdWait;
import io.nextval.client.StartupProbe;
import io.nextval.client.cluster.CircuitBreaker;
import io.nextval.client.connection.FairLock;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Future;

/** A client, its lease count, which {@link Clients} guards, and its embedded node, if any. */
final class SharedClient {
    int leases;
    long endedNanos;

    /** The timer that closes the client after its last lease. */
    @Nullable Future<?> linger;

    final Runnable leaveQuota;

    private final ClientSettings settings;
    private final FairLock opening = new FairLock();
    private volatile @Nullable Client client;

    /** The client of the latest attempt to connect. */
    private volatile @Nullable Client attempted;

    private EmbeddedNodes.@Nullable Handle node;
    private @Nullable ClientException failure;
    private long failedNanos;
    private final long createdNanos = System.nanoTime();

    /** Set while the attempts to connect have been failing for {@code failFastAfter}. */
    private volatile @Nullable String outage;

    SharedClient(ClientSettings settings, Runnable leaveQuota) {
        this.leaveQuota = leaveQuota;
        this.settings = settings;
    }

    ClientSettings settings() {
        return settings;
    }

    boolean isConnected() {
        return client != null;
    }

    /** Returns the client. {@link #connect} must have succeeded. */
    Client client() {
        return requireNonNull(client);
    }

    /**
     * Connects the client unless it is connected. Callers that waited for a failed attempt share
     * its error, unless that attempt ran into its own caller's deadline. A client that has never
     * connected has no {@link CircuitBreaker}, so during an outage one caller at a time makes an
     * attempt, and the others fail immediately.
     */
    void connect(long deadlineNanos) throws ClientException {
        StartupProbe.connecting(this::hasMetWrongSetting);
        if (isConnected()) {
            return;
        }
        IdWait.needs(this);
        String known = outage;
        if (known != null && opening.isLocked()) {
            throw new ClientException("08001", Retry.SAFE, known);
        }
        long arrived = System.nanoTime();
        if (!opening.lock(Deadline.ofCaller(deadlineNanos - arrived))) {
            throw new ClientException(
                    "08001", Retry.SAFE, "cannot connect to any node: no answer in time");
        }
        try {
            ClientException shared = failure;
            if (client == null && shared != null && failedNanos - arrived > 0) {
                throw new ClientException(shared);
            }
            if (client == null) {
                open(deadlineNanos);
            }
        } finally {
            opening.unlock();
        }
    }

    private boolean hasMetWrongSetting() {
        Client latest = attempted;
        return latest != null && latest.cluster().wrongSetting() != null;
    }

    void cancelLinger() {
        if (linger != null) {
            linger.cancel(false);
            linger = null;
        }
    }

    void close() {
        boolean unused = opening.lock(Deadline.after(Long.MAX_VALUE / 2));
        try {
            if (client != null) {
                client.close();
            }
            if (node != null) {
                node.close();
                node = null;
            }
        } finally {
            opening.unlock();
        }
    }

    private void open(long deadlineNanos) throws ClientException {
        Client fresh = new Client(withNode());
        attempted = fresh;
        boolean connected = false;
        try {
            fresh.connect(deadlineNanos);
            client = fresh;
            outage = null;
            connected = true;
        } catch (ClientException e) {
            failedNanos = System.nanoTime();
            failure = deadlineNanos - failedNanos > 0 ? e : null;
            int millis = settings.failFastAfterMillis();
            boolean down =
                    millis > 0
                            && e.retry() == Retry.SAFE
                            && failedNanos - createdNanos >= millis * 1_000_000L;
            outage = down ? CircuitBreaker.describe("the cluster", millis, e.problem()) : null;
            throw e;
        } finally {
            if (!connected) {
                fresh.close();
            }
        }
    }

    private ClientSettings withNode() throws ClientException {
        ClientSettings.Embedded embedded = settings.embedded();
        if (embedded == null) {
            return settings;
        }
        if (node == null) {
            node = start(embedded);
        }
        return settings.withEndpoints(List.of(new Endpoint(node.host(), node.port())));
    }

    private static EmbeddedNodes.Handle start(ClientSettings.Embedded embedded)
            throws ClientException {
        try {
            return nodes(embedded).open(embedded.kind(), embedded.nameOrDir());
        } catch (RuntimeException e) {
            throw new ClientException(
                    "08001",
                    Retry.NEVER,
                    "cannot start the embedded node "
                            + embedded.nameOrDir()
                            + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private static EmbeddedNodes nodes(ClientSettings.Embedded embedded) throws ClientException {
        ClassLoader own = SharedClient.class.getClassLoader();
        openTo(Thread.currentThread().getContextClassLoader());
        openTo(own);
        return ServiceLoader.load(EmbeddedNodes.class)
                .findFirst()
                .or(() -> ServiceLoader.load(EmbeddedNodes.class, own).findFirst())
                .orElseThrow(
                        () ->
                                new ClientException(
                                        "08001",
                                        Retry.NEVER,
                                        "jdbc:nextval:"
                                                + embedded.kind()
                                                + ": requires the server in this JVM; add the"
                                                + " jar io.nextval:nextval-server to the class"
                                                + " path"));
    }

    /** If the driver is a named module, exports its packages to a server on the class path. */
    private static void openTo(@Nullable ClassLoader loader) {
        Module driver = SharedClient.class.getModule();
        if (loader != null && driver.isNamed()) {
            for (String name : driver.getPackages()) {
                driver.addExports(name, loader.getUnnamedModule());
            }
        }
    }
}
