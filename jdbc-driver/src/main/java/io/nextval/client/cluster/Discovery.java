package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.connection.ConnectAttempt;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Race;
import io.nextval.client.connection.Unreachable;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.tls.Tls;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Retry;
import io.nextval.wire.Topology;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Fetches the topology: when the client starts, when a call has no route, and periodically, to
 * notice nodes that join, leave or change their address. The hosts of the URL are never forgotten,
 * so that the client finds the cluster again when all known nodes are gone. Thread-safe.
 */
public final class Discovery {
    private static final long REFRESH_NANOS_MIN = 200_000_000L;
    private static final long POLL_NANOS = ClientLimits.TOPOLOGY_MILLIS * 1_000_000L;

    private final Cluster cluster;
    private final ClientSettings settings;
    private final ReentrantLock refreshing = new ReentrantLock();
    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile long pollNanos = System.nanoTime() + POLL_NANOS;
    private final Set<Race> races = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Race searching;
    private volatile boolean closed;
    private long refreshedNanos = System.nanoTime() - REFRESH_NANOS_MIN;
    private @Nullable Exchange polled;
    private @Nullable Node lastAsked;

    Discovery(Cluster cluster, ClientSettings settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    /** Connects to the first host of the URL that returns the topology. */
    public void connect(long deadlineNanos) throws ClientException {
        Race race = search(settings.endpoints(), deadlineNanos);
        try {
            Link first = race.await(deadlineNanos);
            if (first == null) {
                race.cancel("has not answered in time");
                first = race.await(System.nanoTime() + REFRESH_NANOS_MIN);
            }
            if (first == null) {
                throw new Unreachable("no node answered in time", false);
            }
            cluster.requireOneCluster(first, deadlineNanos);
        } catch (IOException e) {
            boolean mismatch = e instanceof Unreachable all && all.isMismatch();
            String message = "cannot connect to any node: " + e.getMessage();
            IOException wrong = cluster.wrongSetting();
            if (wrong == null) {
                wrong = unusableFile();
                if (wrong != null && !message.contains(String.valueOf(wrong.getMessage()))) {
                    message += "; in any case, the cluster " + wrong.getMessage();
                }
            }
            throw new ClientException(
                    mismatch ? "08P01" : "08001", Retry.SAFE, message, wrong != null ? wrong : e);
        } finally {
            races.remove(race);
        }
    }

    /** Finds the faults of files that no attempt has read, because no host was reachable. */
    private @Nullable IOException unusableFile() {
        try {
            var unused = settings.password().candidates();
            Tls.checkFiles(settings.tls());
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    /**
     * Fetches the topology from a node other than {@code except}, unless a refresh has just ended
     * or is in progress. If no node answers soon, or before the deadline, the search continues in
     * the background.
     */
    public void refresh(@Nullable Node except, Deadline deadline) {
        if (!refreshing.tryLock()) {
            return;
        }
        try {
            if (System.nanoTime() - refreshedNanos >= REFRESH_NANOS_MIN) {
                if (!askAround(except, deadline)) {
                    search(deadline);
                }
                refreshedNanos = System.nanoTime();
            }
        } finally {
            refreshing.unlock();
        }
    }

    /**
     * Schedules the next poll soon, because a lost connection may mean that the topology changed.
     */
    void connectionLost() {
        long soon = System.nanoTime() + REFRESH_NANOS_MIN;
        if (pollNanos - soon > 0) {
            pollNanos = soon;
        }
    }

    /**
     * Requests the topology if a poll is due, over a link that a call is about to use. Does not
     * wait: the thread that reads the link for that call applies the response.
     */
    void poll(Link link, long nowNanos) {
        if (nowNanos - pollNanos < 0 || !polling.compareAndSet(false, true)) {
            return;
        }
        try {
            pollNanos = nowNanos + POLL_NANOS;
            Exchange unanswered = polled;
            if (unanswered != null) {
                boolean unused = unanswered.link.abandon(unanswered);
            }
            Exchange exchange = new Exchange(link, new GetTopology(), this::learn);
            polled = exchange;
            boolean unused = link.start(exchange, null);
        } finally {
            polling.set(false);
        }
    }

    /** Cancels the connection attempts in progress, which fails the callers that wait for them. */
    void close() {
        closed = true;
        races.forEach(Discovery::cancel);
    }

    private static void cancel(Race race) {
        race.cancel("the client was closed");
    }

    private void learn(Frame reply) {
        if (reply instanceof Topology topology) {
            cluster.learn(topology);
        }
    }

    /**
     * Asks the connected nodes until one answers, and begins with another each time: a node that is
     * cut off from its peers still answers, but knows nothing of later moves and elections.
     */
    private boolean askAround(@Nullable Node except, Deadline deadline) {
        List<Node> nodes = new ArrayList<>(cluster.nodes());
        Collections.rotate(nodes, -1 - nodes.indexOf(lastAsked));
        for (Node node : nodes) {
            Link link = node.openLink();
            if (link != null && node != except && !node.isSilent()) {
                lastAsked = node;
                long wait = Math.max(settings.answerTimeoutMillis() / 4, 100);
                if (ask(link, System.nanoTime() + wait * 1_000_000L, deadline)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void search(Deadline deadline) {
        Race race = searching;
        if (race == null || race.isOver()) {
            List<Endpoint> places = places();
            if (places.isEmpty()) {
                return;
            }
            race = search(places, cluster.raceLimitNanos(places.size()));
            searching = race;
        }
        try {
            long patience = System.nanoTime() + cluster.answerTimeoutNanos() / 2;
            var unused = race.await(patience, deadline);
        } catch (IOException | ClientException e) {
            // The callers' own connection attempts report the reason.
        }
    }

    /**
     * Returns the endpoints of the nodes and of the URL, interleaved, except the connected ones.
     */
    private List<Endpoint> places() {
        Set<Endpoint> places = new LinkedHashSet<>();
        Iterator<Endpoint> configured = settings.endpoints().iterator();
        for (Node node : cluster.order()) {
            places.addAll(node.endpoints());
            if (configured.hasNext()) {
                places.add(configured.next());
            }
        }
        configured.forEachRemaining(places::add);
        places.removeIf(cluster::isConnectedAt);
        return new ArrayList<>(places);
    }

    private Race search(List<Endpoint> endpoints, long limitNanos) {
        races.removeIf(Race::isOver);
        Race race = cluster.race(endpoints, this::openAndAsk, cluster::adopt, limitNanos);
        races.add(race);
        if (closed) {
            cancel(race);
        }
        return race;
    }

    private Link openAndAsk(Endpoint endpoint, InetAddress address, ConnectAttempt attempt)
            throws IOException, ClientException {
        Deadline deadline = Deadline.after(cluster.attemptDeadlineNanos() - System.nanoTime());
        Link link = cluster.open(endpoint, address, attempt, deadline.nanos());
        if (ask(link, deadline.nanos(), deadline)) {
            return link;
        }
        IOException silent = new IOException("did not return the cluster topology");
        link.close(silent);
        throw silent;
    }

    /** Requests the topology, and waits until {@code untilNanos} or the deadline at most. */
    private boolean ask(Link link, long untilNanos, Deadline deadline) {
        Exchange exchange = new Exchange(link, new GetTopology(), Thread.currentThread());
        if (link.start(exchange, deadline)) {
            do {
                link.await(exchange, deadline.slice(untilNanos));
            } while (!exchange.isDone()
                    && !deadline.isOver()
                    && untilNanos - System.nanoTime() > 0);
            if (exchange.reply() instanceof Topology topology) {
                cluster.learn(topology);
                return true;
            }
            link.abandon(exchange);
        }
        return false;
    }
}
