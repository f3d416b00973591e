package io.nextval.client.calls;

import io.nextval.client.ClientLimits;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;

/**
 * A cache of compiled plans, keyed by schema, text and the sequence names bound to parameters. It
 * does not keep long texts, or statements about users, which may contain a password. A lookup takes
 * no lock.
 *
 * <p>A statement such as {@code SELECT nextval(?)} or {@code SELECT nextval('s')} has a plan for
 * each sequence. Those plans have their own, larger queue, so texts that are used only once do not
 * evict them. A draw from a reserve needs its plan during an outage.
 *
 * <p>The clients of a node's gateway, one for each user, share their queues. So their number does
 * not multiply the limits. Each still finds only its own plans.
 */
final class ProgramCache {
    /** The kinds of statements whose texts may hold a password. */
    private static final Set<String> SECRET = Set.of("CREATE ROLE", "ALTER ROLE", "DROP ROLE");

    private record Key(String schema, String sql, List<NameArgument> names) {}

    private static final class Entry {
        final Map<Key, Entry> cache;
        final Key key;
        volatile PreparedProgram program;
        volatile boolean used;

        Entry(Map<Key, Entry> cache, Key key, PreparedProgram program) {
            this.cache = cache;
            this.key = key;
            this.program = program;
        }
    }

    /** Entries in the order of their eviction. */
    private static final class Queue {
        private final Set<Entry> entries = new LinkedHashSet<>();
        private final long capacity;
        private final ToLongFunction<Entry> weight;
        private long total;

        Queue(long capacity, ToLongFunction<Entry> weight) {
            this.capacity = capacity;
            this.weight = weight;
        }

        /**
         * Evicts the oldest entries if the queue is full. One that was used gets a second chance.
         */
        void add(Entry entry) {
            total += weight.applyAsLong(entry);
            for (int chances = entries.size(); total > capacity; chances--) {
                Entry oldest = entries.iterator().next();
                if (oldest.used && chances > 0) {
                    oldest.used = false;
                    entries.remove(oldest);
                    entries.add(oldest);
                } else {
                    remove(oldest);
                }
            }
            entries.add(entry);
        }

        void remove(Entry entry) {
            if (entries.remove(entry)) {
                total -= weight.applyAsLong(entry);
                entry.cache.remove(entry.key);
            }
        }
    }

    /** The lock guards both queues, and changes of the caches that use them. */
    private record Queues(ReentrantLock lock, Queue texts, Queue boundNames) {}

    private static final Queues OF_GATEWAY =
            new Queues(
                    new ReentrantLock(),
                    new Queue(ClientLimits.GATEWAY_PROGRAM_BYTES_MAX, ProgramCache::bytes),
                    new Queue(ClientLimits.GATEWAY_PROGRAM_BYTES_MAX, ProgramCache::bytes));

    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();
    private final Queues queues;
    private boolean closed;

    ProgramCache(boolean gateway) {
        queues =
                gateway
                        ? OF_GATEWAY
                        : new Queues(
                                new ReentrantLock(),
                                new Queue(ClientLimits.CACHED_PROGRAMS_MAX, entry -> 1),
                                new Queue(ClientLimits.CACHED_BOUND_PROGRAMS_MAX, entry -> 1));
    }

    @Nullable PreparedProgram get(String schema, String sql, List<NameArgument> names) {
        Entry entry = entries.get(new Key(schema, sql, names));
        if (entry == null) {
            return null;
        }
        if (!entry.used) {
            entry.used = true;
        }
        return entry.program;
    }

    void put(PreparedProgram program) {
        long chars = chars(program);
        if (chars > ClientLimits.CACHED_SQL_CHARS_MAX
                || SECRET.contains(program.program().tag())
                || mayMeanAnother(program)) {
            return;
        }
        Key key = new Key(program.schema(), program.sql(), program.names());
        Entry entry = new Entry(entries, key, program);
        queues.lock().lock();
        try {
            if (closed) {
                return;
            }
            Entry known = entries.putIfAbsent(key, entry);
            if (known != null) {
                known.program = program;
            } else if (isOfOneSequence(program) && chars <= ClientLimits.CACHED_BOUND_CHARS_MAX) {
                queues.boundNames().add(entry);
            } else {
                queues.texts().add(entry);
            }
        } finally {
            queues.lock().unlock();
        }
    }

    /** Leaves the shared queues, in which a plan would keep its whole client reachable. */
    void close() {
        if (!queues.equals(OF_GATEWAY)) {
            return;
        }
        queues.lock().lock();
        try {
            closed = true;
            for (Entry entry : entries.values()) {
                queues.texts().remove(entry);
                queues.boundNames().remove(entry);
            }
        } finally {
            queues.lock().unlock();
        }
    }

    private static boolean isOfOneSequence(PreparedProgram program) {
        return !program.names().isEmpty() || program.shape() == PreparedProgram.Shape.ONE_VALUE;
    }

    /** An estimate; a short plan takes about a kilobyte. */
    private static long bytes(Entry entry) {
        return 1_000 + 4 * chars(entry.program);
    }

    int size() {
        return entries.size();
    }

    /** A name in backticks may mean another sequence next time, which another group owns. */
    private static boolean mayMeanAnother(PreparedProgram program) {
        return program.program().kind() == ProgramKind.COMMAND && program.sql().indexOf('`') >= 0;
    }

    private static long chars(PreparedProgram program) {
        long chars = program.sql().length();
        for (NameArgument name : program.names()) {
            chars += name.text().length();
        }
        return chars;
    }
}
