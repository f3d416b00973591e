package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.ConnectAttempt;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Peer;
import io.nextval.client.connection.Race;
import io.nextval.client.settings.Endpoint;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A node and the client's single link to it, which is opened on first use and reopened after a
 * loss. Connecting continues in the background if the callers move on to another node. A node has
 * at most one {@link Race} for a direct link at a time. Thread-safe.
 *
 * <p>If the node is out of reach, a {@link Detour} opens the link through another node. While calls
 * use that link, the direct path is tried again at intervals, and a direct link replaces it.
 */
public final class Node {
    /** A direct attempt that takes this many times the connecting patience counts as failed. */
    private static final int PATIENCES_BEFORE_DETOUR = 4;

    /** The interval between attempts to replace a forwarded link doubles within these bounds. */
    private static final long DIRECT_NANOS_MIN = 500_000_000L;

    private static final long DIRECT_NANOS_MAX = 8_000_000_000L;

    private final Cluster cluster;
    private final String id;
    private final ReentrantLock lock = new ReentrantLock();
    private final Detour detour;
    private volatile Endpoint advertised;
    private volatile @Nullable Endpoint reached;
    private volatile @Nullable Link link;
    private volatile long silentUntilNanos = System.nanoTime();
    private volatile long connectingSinceNanos;
    private volatile @Nullable Race connecting;
    private volatile @Nullable Peer lookedFor;
    private volatile boolean closed;

    /** Whether a direct attempt has failed since the last direct link was opened. */
    private volatile boolean directFailed;

    private volatile long nextDirectNanos;
    private long directIntervalNanos;

    /** A forwarded link that was replaced, and closes when its requests have ended. */
    private @Nullable Link replaced;

    Node(Cluster cluster, String id, Endpoint advertised) {
        this.cluster = cluster;
        this.id = id;
        this.advertised = advertised;
        this.detour = new Detour(cluster, this);
    }

    String id() {
        return id;
    }

    void advertised(Endpoint endpoint) {
        boolean moved = !endpoint.equals(advertised);
        advertised = endpoint;
        if (moved && openLink() == null) {
            reached = null;
        }
    }

    boolean isConnectedAt(Endpoint endpoint) {
        Link current = openLink();
        return current != null && !current.isForwarded() && endpoints().contains(endpoint);
    }

    /** Returns the endpoint at which the node was last reached, and its advertised endpoint. */
    List<Endpoint> endpoints() {
        Endpoint last = reached;
        Endpoint said = advertised;
        return last == null || last.equals(said) ? List.of(said) : List.of(last, said);
    }

    /** Returns the node's endpoint according to the topology. */
    Endpoint advertised() {
        return advertised;
    }

    /** The last link, open or not. */
    @Nullable Link lastLink() {
        return link;
    }

    /**
     * Marks the node as unresponsive until this time: it accepts connections, but does not reply.
     */
    void silentUntil(long nanos) {
        silentUntilNanos = nanos;
    }

    /**
     * Closes a link to this node and returns true if a ping has been unanswered for too long. Sends
     * a ping if none is in flight.
     */
    boolean closeIfSilent(Link used) {
        long timeout = cluster.answerTimeoutNanos();
        long now = System.nanoTime();
        if (now - used.pingedSince(now) < timeout / 2) {
            return false;
        }
        silentUntil(now + timeout);
        used.close(new IOException("has not answered a ping for " + timeout / 2_000_000 + " ms"));
        return true;
    }

    /** Returns whether the node is marked as unresponsive, or connecting to it takes too long. */
    boolean isSilent() {
        long now = System.nanoTime();
        Race race = connecting;
        return silentUntilNanos - now > 0
                || (race != null
                        && !race.isOver()
                        && openLink() == null
                        && now - connectingSinceNanos > cluster.connectingPatienceNanos());
    }

    /**
     * Starts opening a link through another node, if this one has none and is out of reach.
     *
     * @throws ClientException if such an attempt has found the client's credentials rejected
     */
    void detourIfOutOfReach() throws ClientException {
        if (openLink() == null && !closed && isOutOfReach()) {
            detour.start();
        }
    }

    private boolean isOutOfReach() {
        long now = System.nanoTime();
        Race race = connecting;
        if (directFailed || silentUntilNanos - now > 0) {
            return true;
        }
        long patience = PATIENCES_BEFORE_DETOUR * cluster.connectingPatienceNanos();
        return race != null
                && (race.hasFailed() || (!race.isOver() && now - connectingSinceNanos > patience));
    }

    /** Returns why no other node forwards a link to this one; empty if none has failed to. */
    String detourProblem() {
        return openLink() == null ? detour.problem() : "";
    }

    /**
     * Tries the direct path in the background, if that is due. Called for each request on a
     * forwarded link. The first attempts include the load balancers, which may lead to this node.
     */
    void retryDirectPath(long nowNanos) {
        if (nowNanos - nextDirectNanos < 0 || !lock.tryLock()) {
            return;
        }
        try {
            if (!closed && !isConnecting()) {
                boolean early = directIntervalNanos < DIRECT_NANOS_MAX;
                directIntervalNanos = Math.min(2 * directIntervalNanos, DIRECT_NANOS_MAX);
                nextDirectNanos = nowNanos + directIntervalNanos;
                Race unused = startRace(early ? cluster.balancers() : List.of());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether an attempt to open a link is in progress. */
    boolean isConnecting() {
        Race race = connecting;
        return race != null && !race.isOver();
    }

    public @Nullable Link openLink() {
        Link current = link;
        return current != null && current.isOpen() ? current : null;
    }

    /**
     * Retires the link if the node has presented a different key to another client. The node may
     * have renewed its certificate, which the link of the next request will show. This happens once
     * for each key, because the other client may instead be connected to a man in the middle.
     */
    void lookAgain(Peer seen) {
        Link current = openLink();
        if (current != null
                && !current.peer().key().equals(seen.key())
                && !seen.equals(lookedFor)) {
            lookedFor = seen;
            boolean unused = current.retire();
        }
    }

    /**
     * Adopts a link that leads to this node, or closes it if it is not needed. A direct link
     * replaces a forwarded one.
     */
    void attach(Link found) {
        boolean taken;
        Link current;
        lock.lock();
        try {
            long now = System.nanoTime();
            current = openLink();
            taken = !closed && (current == null || (current.isForwarded() && !found.isForwarded()));
            if (!found.isForwarded()) {
                reached = found.endpoint();
                directFailed = false;
            } else if (taken) {
                directFailed = true;
                directIntervalNanos = DIRECT_NANOS_MIN;
                nextDirectNanos = now + DIRECT_NANOS_MIN;
            }
            if (taken) {
                link = found;
                silentUntilNanos = now;
                replaced = current != null ? current : replaced;
            }
        } finally {
            lock.unlock();
        }
        detour.stop();
        if (taken && current != null) {
            boolean unused = current.retire();
        }
        if (!taken && link != found) {
            found.close(new IOException("node " + id + " is already connected"));
        }
    }

    /**
     * Returns the open link, connecting first if necessary. Waits at most {@link
     * Cluster#connectingPatienceNanos}, after which another node may be a better choice. A later
     * call continues to wait for the same attempt, and all waiting callers share its failure.
     */
    Link link(Deadline deadline) throws IOException, ClientException {
        Link current = openLink();
        if (current != null) {
            return current;
        }
        Link opened = race().await(System.nanoTime() + cluster.connectingPatienceNanos(), deadline);
        Link attached = openLink();
        if (attached != null) {
            return attached;
        } else if (opened == null) {
            throw new IOException("has not accepted a connection yet");
        }
        return opened;
    }

    /** Closes the node permanently, because it has left the cluster or the client is closed. */
    void close(IOException cause) {
        Race race;
        Link current;
        Link earlier;
        lock.lock();
        try {
            closed = true;
            earlier = replaced;
            race = connecting;
            current = link;
        } finally {
            lock.unlock();
        }
        if (race != null) {
            race.cancel(String.valueOf(cause.getMessage()));
        }
        if (current != null) {
            current.close(cause);
        }
        if (earlier != null) {
            earlier.close(cause);
        }
        detour.stop();
    }

    @Override
    public String toString() {
        Endpoint last = reached;
        return id + " (" + (last == null ? advertised : last) + ")";
    }

    private Race race() throws IOException, ClientException {
        lock.lock();
        try {
            Race running = connecting;
            cluster.checkOpen();
            if (closed) {
                throw new IOException("is no longer in use");
            }
            if (running != null && !running.isOver()) {
                return running;
            }
            return startRace(List.of());
        } finally {
            lock.unlock();
        }
    }

    /** Starts opening a direct link. Requires the lock. */
    private Race startRace(List<Endpoint> others) {
        connectingSinceNanos = System.nanoTime();
        Race fresh = cluster.race(this, others, this::open, this::attach);
        fresh.ifUnreachable(reasons -> directFailed = true);
        connecting = fresh;
        return fresh;
    }

    private Link open(Endpoint endpoint, InetAddress address, ConnectAttempt attempt)
            throws IOException, ClientException {
        Link opened = cluster.open(endpoint, address, attempt, cluster.attemptDeadlineNanos());
        String found = opened.welcome().nodeId();
        if (!found.equals(id)) {
            cluster.adopt(opened);
            throw new IOException("is node " + found + ", expected " + id);
        }
        return opened;
    }
}
