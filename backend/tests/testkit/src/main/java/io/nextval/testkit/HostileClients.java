package io.nextval.testkit;

import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Welcome;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Hostile clients that connect from 127.0.0.2 to all nodes in turn, and count the responses. Each
 * behaviour has its own rate and threads; {@link #end} stops them and closes their connections.
 */
public final class HostileClients implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String ADDRESS = "127.0.0.2";

    private final List<NodeAddress> nodes;
    private final String user;
    private final String password;
    private final InetAddress from;
    private final AtomicInteger turn = new AtomicInteger();
    private final Map<String, Integer> seen = new TreeMap<>();
    private final Set<WireClient> open = ConcurrentHashMap.newKeySet();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean over;

    /**
     * For nodes with {@code auth=scram}. The behaviours that log in use these valid credentials.
     */
    public HostileClients(List<NodeAddress> nodes, String user, String password) {
        this.nodes = List.copyOf(nodes);
        this.user = user;
        this.password = password;
        try {
            this.from = InetAddress.getByName(ADDRESS);
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a behaviour at its default rate. */
    public void begin(Hostility behaviour) {
        begin(behaviour, behaviour.perSecond());
    }

    /** Starts a behaviour at the given total rate of all its threads. */
    public void begin(Hostility behaviour, int perSecond) {
        over = false;
        long pause = TimeUnit.SECONDS.toNanos(behaviour.threads()) / perSecond;
        for (int i = 0; i < behaviour.threads(); i++) {
            long first = System.nanoTime() + i * pause / behaviour.threads();
            Thread thread =
                    new Thread(() -> repeat(HostileSteps.of(behaviour), first, pause), "hostile");
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    private void repeat(HostileSteps.Step step, long first, long pauseNanos) {
        long next = first;
        await(next);
        while (!over) {
            try {
                step.take(this);
            } catch (IOException e) {
                if (!over) {
                    saw("refused or reset");
                }
            }
            next += pauseNanos;
            await(next);
        }
    }

    /** Waits until this time, or until the clients are stopped. */
    private void await(long nanoTime) {
        for (long left = nanoTime - System.nanoTime();
                left > 0 && !over;
                left = nanoTime - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Stops all behaviours, and returns the count of each response. */
    public Map<String, Integer> end() {
        over = true;
        threads.forEach(LockSupport::unpark);
        open.forEach(WireClient::close);
        for (Thread thread : threads) {
            join(thread);
        }
        open.forEach(WireClient::close);
        open.clear();
        threads.clear();
        synchronized (seen) {
            Map<String, Integer> counts = new TreeMap<>(seen);
            seen.clear();
            return counts;
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The count of each response so far. */
    public Map<String, Integer> seen() {
        synchronized (seen) {
            return new TreeMap<>(seen);
        }
    }

    void saw(String what) {
        synchronized (seen) {
            seen.merge(what, 1, Integer::sum);
        }
    }

    /** Connects to the next node. */
    WireClient connect() throws IOException {
        NodeAddress node = nodes.get(Math.floorMod(turn.getAndIncrement(), nodes.size()));
        WireClient client = WireClient.raw(node, LIMIT, from);
        open.add(client);
        return client;
    }

    /** Connects and logs in. */
    WireClient loggedIn() throws IOException {
        WireClient client = connect();
        Frame answer = client.login(user, password);
        if (!(answer instanceof Welcome)) {
            close(client);
            throw new IOException("no Welcome but " + answer);
        }
        return client;
    }

    void close(WireClient client) {
        open.remove(client);
        client.close();
    }

    /** Counts how the node ends a connection, and closes it. */
    void sawEnd(WireClient client) {
        try {
            saw(nameOf(client.receive().frame()));
        } catch (EOFException e) {
            saw("closed");
        } catch (SocketTimeoutException e) {
            saw("no answer");
        } catch (IOException e) {
            if (!over) {
                saw("refused or reset");
            }
        } finally {
            close(client);
        }
    }

    /** The name under which a frame is counted. */
    static String nameOf(Frame frame) {
        return frame instanceof Goodbye goodbye
                ? "Goodbye " + goodbye.sqlState()
                : frame.getClass().getSimpleName();
    }

    String user() {
        return user;
    }

    @Override
    public void close() {
        var unused = end();
    }
}
