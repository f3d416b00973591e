package io.nextval.client.reserve;

import static java.util.Objects.requireNonNull;

import io.nextval.client.CallMetrics;
import io.nextval.client.calls.Client;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.sequences.SequenceHandle;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The reserves of the JVM: one for each client, sequence and optimizer. A reserve ends with its
 * client, or with the last generator that uses it. Thread-safe.
 */
public final class IdReserves {
    /** In place of an optimizer, for the sequences that a URL names. */
    private static final String NAMED = "";

    private static final Map<Key, Entry> ALL = new ConcurrentHashMap<>();

    private static final Map<Cluster, OfClient> CLIENTS = new ConcurrentHashMap<>();

    /**
     * The optimizer is a part, because a value that is safe for one may repeat ids with another.
     */
    record Key(
            Cluster cluster,
            String schema,
            String name,
            String optimizer,
            long timeNanos,
            long distanceMax) {
        Key(SequenceHandle sequence, String optimizer, ReserveSettings settings) {
            this(
                    sequence.cluster(),
                    sequence.schema(),
                    sequence.name(),
                    optimizer,
                    settings.timeNanos(),
                    settings.distanceMax());
        }
    }

    /** When a client began to use ids, and its groups by their numbers. */
    private record OfClient(long sinceNanos, Map<Integer, ReserveGroup> groups) {}

    private record Entry(IdReserve reserve, int users) {}

    /** A pass over all reserves is due when there are this many. */
    private static volatile int sweepAt;

    static {
        if (CallMetrics.OF_JVM != null) {
            CallMetrics.OF_JVM.gauge(
                    "nextval.driver.reserve.seconds",
                    "How long the shortest reserve of ids would last without the cluster",
                    IdReserves::shortestSeconds);
        }
    }

    private IdReserves() {}

    /** Returns the reserve of a sequence that the URL names. */
    public static IdReserve named(
            Client client, SequenceHandle sequence, ReserveSettings settings) {
        Key key = new Key(sequence, NAMED, settings);
        Entry known = ALL.get(key);
        return known != null ? known.reserve() : join(key, client, sequence, settings);
    }

    /**
     * Returns the largest absolute increment with which an optimizer's reserve has drawn; 0 unless
     * that reserve can give a value without the cluster.
     */
    public static long reservedIncrement(
            Client client, String schema, String name, String optimizer, ReserveSettings settings) {
        Entry known =
                ALL.get(
                        new Key(
                                client.cluster(),
                                schema,
                                name,
                                optimizer,
                                settings.timeNanos(),
                                settings.distanceMax()));
        return known == null ? 0 : known.reserve().reservedIncrement();
    }

    /** Returns whether the URL's reserve of a sequence can give a value without the cluster. */
    public static boolean hasNamedValue(
            Client client, String schema, String name, ReserveSettings settings) {
        return reservedIncrement(client, schema, name, NAMED, settings) > 0;
    }

    static IdReserve join(
            Key key, Client client, SequenceHandle sequence, ReserveSettings settings) {
        CLIENTS.keySet().removeIf(Cluster::isClosed);
        if (ALL.size() >= sweepAt) {
            ALL.values().removeIf(entry -> entry.reserve().isRetired());
            sweepAt = 2 * ALL.size();
        }
        OfClient shared =
                CLIENTS.computeIfAbsent(
                        key.cluster(),
                        unseen -> new OfClient(System.nanoTime(), new ConcurrentHashMap<>()));
        GroupRoute owner = key.cluster().groupOf(sequence.slot());
        ReserveGroup group =
                shared.groups()
                        .computeIfAbsent(
                                owner == null ? 0 : owner.number(),
                                unseen -> new ReserveGroup(client));
        boolean ofGenerator = !key.optimizer().equals(NAMED);
        Entry fresh =
                new Entry(
                        new IdReserve(sequence, settings, group, ofGenerator, shared.sinceNanos()),
                        1);
        return requireNonNull(
                        ALL.merge(
                                key,
                                fresh,
                                (old, one) -> new Entry(old.reserve(), old.users() + 1)))
                .reserve();
    }

    static void leave(Key key) {
        Entry before = ALL.get(key);
        Entry after =
                ALL.computeIfPresent(
                        key,
                        (same, old) ->
                                old.users() == 1
                                        ? null
                                        : new Entry(old.reserve(), old.users() - 1));
        if (before != null && after == null) {
            before.reserve().retire();
        }
    }

    /** Returns how long the shortest reserve that is in use would last; NaN if there is none. */
    public static double shortestSeconds() {
        return ALL.values().stream()
                .map(Entry::reserve)
                .filter(reserve -> !reserve.isRetired())
                .mapToDouble(IdReserve::seconds)
                .filter(Double::isFinite)
                .min()
                .orElse(Double.NaN);
    }
}
