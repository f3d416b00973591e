package io.nextval.client;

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
 * at most one {@link Race} at a time. Thread-safe.
 */
final class Node {
    private final Cluster cluster;
    private final String id;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Endpoint advertised;
    private volatile @Nullable Endpoint reached;
    private volatile @Nullable Link link;
    private volatile long silentUntilNanos = System.nanoTime();
    private volatile long connectingSinceNanos;
    private volatile @Nullable Race connecting;
    private volatile @Nullable Peer lookedFor;
    private volatile boolean closed;

    Node(Cluster cluster, String id, Endpoint advertised) {
        this.cluster = cluster;
        this.id = id;
        this.advertised = advertised;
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
        return openLink() != null && endpoints().contains(endpoint);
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

    /** Returns whether the node has no link, and the last attempt to open one failed or is slow. */
    boolean isOutOfReach() {
        Race race = connecting;
        return openLink() == null && race != null && (race.hasFailed() || isSilent());
    }

    /** Returns whether an attempt to open a link is in progress. */
    boolean isConnecting() {
        Race race = connecting;
        return race != null && !race.isOver();
    }

    @Nullable Link openLink() {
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

    /** Adopts a link that leads to this node, or closes it if it is not needed. */
    void attach(Link found) {
        boolean taken;
        lock.lock();
        try {
            reached = found.endpoint();
            taken = openLink() == null && !closed;
            if (taken) {
                link = found;
                silentUntilNanos = System.nanoTime();
            }
        } finally {
            lock.unlock();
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
        if (opened == null) {
            throw new IOException("has not accepted a connection yet");
        }
        Link attached = openLink();
        return attached == null ? opened : attached;
    }

    /** Closes the node permanently, because it has left the cluster or the client is closed. */
    void close(IOException cause) {
        Race race;
        Link current;
        lock.lock();
        try {
            closed = true;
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
            connectingSinceNanos = System.nanoTime();
            Race fresh = cluster.race(this, this::open, this::attach);
            connecting = fresh;
            return fresh;
        } finally {
            lock.unlock();
        }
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
