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
 * A node and the one link to it, opened when it is first needed and again when it was lost. Opening
 * goes on in the background when the callers that wanted it have gone elsewhere; there is never
 * more than one race for a node. Any thread.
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

    /** Where the node may be: where it was found last, and where the cluster says that it is. */
    List<Endpoint> endpoints() {
        Endpoint last = reached;
        Endpoint said = advertised;
        return last == null || last.equals(said) ? List.of(said) : List.of(last, said);
    }

    /** Where the cluster says that it is. */
    Endpoint advertised() {
        return advertised;
    }

    /** The last link, open or not. */
    @Nullable Link lastLink() {
        return link;
    }

    /** Not worth asking until then: it accepts connections, but says nothing. */
    void silentUntil(long nanos) {
        silentUntilNanos = nanos;
    }

    /** Whether it says nothing, or has been connected to for so long that it may never answer. */
    boolean isSilent() {
        long now = System.nanoTime();
        Race race = connecting;
        return silentUntilNanos - now > 0
                || (race != null
                        && !race.isOver()
                        && openLink() == null
                        && now - connectingSinceNanos > patienceNanos());
    }

    /** Whether it has no link, and the last attempt to open one failed or takes long. */
    boolean isOutOfReach() {
        Race race = connecting;
        return openLink() == null && race != null && (race.hasFailed() || isSilent());
    }

    /** Whether somebody has begun to open a link, and it is not clear yet whether that works. */
    boolean isConnecting() {
        Race race = connecting;
        return race != null && !race.isOver();
    }

    @Nullable Link openLink() {
        Link current = link;
        return current != null && current.isOpen() ? current : null;
    }

    /**
     * The node has shown this key to another client. If it had another one when this client was
     * connected, its certificate may have been renewed since: the next request opens a new link to
     * see. Once for each key, for it may also be that somebody sits before the other client.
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

    /** Takes over a link that was found to lead here. */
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
     * The open link, after connecting if need be. Waits no longer than {@link
     * ClientLimits#CONNECTING_PATIENCE_MILLIS}, after which another node may be a better choice;
     * who asks again goes on waiting for the same attempt. All that wait share one failure.
     */
    Link link(Deadline deadline) throws IOException, ClientException {
        Link current = openLink();
        if (current != null) {
            return current;
        }
        Link opened = race().await(System.nanoTime() + patienceNanos(), deadline);
        if (opened == null) {
            throw new IOException("has not accepted a connection yet");
        }
        Link attached = openLink();
        return attached == null ? opened : attached;
    }

    /** For good: the node has left the cluster, or the client is closed. */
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

    private static long patienceNanos() {
        return ClientLimits.CONNECTING_PATIENCE_MILLIS * 1_000_000L;
    }
}
