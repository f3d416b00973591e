package io.nextval.server.instruments;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the connections and calls of this node's clients, by protocol, user, application and host.
 * Thread-safe.
 */
public final class ClientActivity {
    /** The protocol of the connections through which a node serves PostgreSQL and HTTP clients. */
    public static final String GATEWAY = "gateway";

    /** The protocol of a JDBC connection whose bytes a node passes on to another node. */
    public static final String FORWARDED = "forwarded";

    /** Further clients are not listed. */
    private static final int CLIENTS_MAX = 2_000;

    /** Further clients of one user are counted together, so that one user cannot fill the list. */
    private static final int CLIENTS_PER_USER_MAX = 500;

    /** A node reports only its busiest clients. */
    private static final int REPORTED_MAX = 200;

    private static final int NAME_CHARS_MAX = 63;
    private static final int WINDOW_SECONDS = 5;

    /** A client without a connection stays listed this long after its last call. */
    private static final int IDLE_SECONDS = 60;

    private final Map<Client, Counts> clients = new HashMap<>();

    /**
     * The clients that are counted together.
     *
     * @param protocol {@code jdbc}, {@code postgres}, {@code http}, {@link #GATEWAY} or {@link
     *     #FORWARDED}
     * @param application the unverified application name from the client
     */
    public record Client(String protocol, String user, String application, String host) {}

    /** A client's current connections and call rate. */
    public record Rate(Client client, long connections, double callsPerSecond) {}

    /** The counters of one client. */
    public static final class Counts {
        private final LongAdder calls = new LongAdder();
        private final AtomicInteger connections = new AtomicInteger();

        /** The total of the calls at the last samples, the oldest first. */
        private final ArrayDeque<Long> totals = new ArrayDeque<>(List.of(0L));

        private int idleSeconds;

        public void call() {
            calls.increment();
        }

        public void disconnect() {
            connections.decrementAndGet();
        }

        private double callsPerSecond() {
            return (double) (totals.getLast() - totals.getFirst()) / Math.max(1, totals.size() - 1);
        }
    }

    /**
     * Counts a connection, until {@link Counts#disconnect}.
     *
     * @param address {@code HOST:PORT}
     */
    public synchronized Counts connect(
            String protocol, String user, String application, String address) {
        Counts counts = of(protocol, user, application, address);
        counts.connections.incrementAndGet();
        return counts;
    }

    /** Returns the counters of a client, without counting a connection. */
    public synchronized Counts of(
            String protocol, String user, String application, String address) {
        int colon = address.lastIndexOf(':');
        Client client =
                new Client(
                        protocol,
                        shortened(user),
                        shortened(application),
                        address.substring(0, colon < 0 ? address.length() : colon));
        String name = client.user();
        if (clients.size() >= CLIENTS_PER_USER_MAX
                && !clients.containsKey(client)
                && clients.keySet().stream().filter(known -> known.user().equals(name)).count()
                        >= CLIENTS_PER_USER_MAX) {
            client = new Client(protocol, name, "(others)", "");
        }
        Counts counts =
                clients.size() < CLIENTS_MAX
                        ? clients.computeIfAbsent(client, first -> new Counts())
                        : clients.getOrDefault(client, new Counts());
        counts.idleSeconds = 0;
        return counts;
    }

    private static String shortened(String name) {
        return name.codePointCount(0, name.length()) > NAME_CHARS_MAX
                ? name.substring(0, name.offsetByCodePoints(0, NAME_CHARS_MAX))
                : name;
    }

    /** Must be called once a second. */
    public synchronized void sample() {
        for (Counts counts : clients.values()) {
            counts.totals.addLast(counts.calls.sum());
            if (counts.totals.size() > WINDOW_SECONDS + 1) {
                counts.totals.removeFirst();
            }
            counts.idleSeconds = counts.connections.get() > 0 ? 0 : counts.idleSeconds + 1;
        }
        clients.values().removeIf(counts -> counts.idleSeconds > IDLE_SECONDS);
    }

    /** The rates over the last seconds, the busiest client first. */
    public synchronized List<Rate> rates() {
        return clients.entrySet().stream()
                .map(
                        each ->
                                new Rate(
                                        each.getKey(),
                                        each.getValue().connections.get(),
                                        each.getValue().callsPerSecond()))
                .sorted(
                        Comparator.comparingDouble(Rate::callsPerSecond)
                                .thenComparingLong(Rate::connections)
                                .reversed())
                .limit(REPORTED_MAX)
                .toList();
    }
}
