package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.Threads;
import io.nextval.wire.Frame;
import io.nextval.wire.Ping;
import io.nextval.wire.Register;

import org.jspecify.annotations.Nullable;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides whether one group, or the whole cluster, is down, for {@code failFastAfter}. Thread-safe.
 *
 * <p>A slow or failed call only starts a probe on a background thread. The breaker opens when the
 * probe has been retried for {@code failFastAfter} without a response, and closes when it gets one.
 * So neither one slow statement nor two separate failovers can open it, and recovery needs no call
 * from the application. The breaker is open only while its probe runs.
 *
 * <p>The cluster's probe is a ping of any node. A group's probe registers a client session, which
 * needs a quorum as a draw does, but consumes no number. It always registers the same session.
 */
public final class CircuitBreaker {
    /** The pause after a successful probe, which limits the load on a cluster that is only slow. */
    private static final long PAUSE_NANOS = 500_000_000;

    private final Cluster cluster;
    private final @Nullable GroupRoute group;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile long nextProbeNanos = System.nanoTime();
    private volatile @Nullable String outage;
    private @Nullable Frame request;

    /** Creates the breaker of a group, or of the whole cluster if {@code group} is null. */
    CircuitBreaker(Cluster cluster, @Nullable GroupRoute group) {
        this.cluster = cluster;
        this.group = group;
    }

    /** Returns why calls must fail immediately; null if the breaker is closed. */
    public @Nullable String outage() {
        return outage;
    }

    /** Starts a probe, unless one is running or has just succeeded. */
    void suspect() {
        if (System.nanoTime() - nextProbeNanos >= 0 && probing.compareAndSet(false, true)) {
            try {
                Threads.execute("nextval-probe", this::probe);
            } catch (OutOfMemoryError e) {
                probing.set(false); // no thread could be started; the next slow call tries again
            }
        }
    }

    public static String describe(String subject, int failFastAfterMillis, String reason) {
        return subject
                + " has been unavailable for longer than failFastAfter="
                + failFastAfterMillis
                + " ms, so calls fail immediately until it responds ("
                + reason
                + ")";
    }

    private void probe() {
        if (request == null) {
            request = group == null ? new Ping() : new Register(group.number(), UUID.randomUUID());
        }
        String subject = group == null ? "the cluster" : "group " + group.number();
        int millis = cluster.failFastAfterMillis();
        long nanos = millis * 1_000_000L;
        try {
            while (true) {
                RetryingCall call = RetryingCall.ofProbe(cluster, group, request);
                if (call.drive(Deadline.after(nanos)) != null || call.giveUp() != null) {
                    return;
                }
                outage = describe(subject, millis, call.reason());
                // However short the setting is, a probe must have time to leave a silent node.
                nanos = Math.max(nanos, 2 * cluster.answerTimeoutNanos());
            }
        } catch (ClientException e) {
            // The client is closed, or a node has rejected the login. The calls report that.
        } finally {
            outage = null;
            nextProbeNanos = System.nanoTime() + PAUSE_NANOS;
            probing.set(false);
        }
    }
}
