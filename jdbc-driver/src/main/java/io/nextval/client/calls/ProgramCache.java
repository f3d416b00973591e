package io.nextval.client.calls;

import io.nextval.client.ClientLimits;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A cache of compiled plans, keyed by schema, text and the sequence names bound to parameters. It
 * does not keep long texts, or statements about users, which may contain a password. A lookup takes
 * no lock.
 *
 * <p>A statement such as {@code SELECT nextval(?)} or {@code SELECT nextval('s')} has a plan for
 * each sequence. Those plans have their own, larger queue, so texts that are used only once do not
 * evict them. A draw from a reserve needs its plan during an outage.
 */
final class ProgramCache {
    /** The kinds of statements whose texts may hold a password. */
    private static final Set<String> SECRET = Set.of("CREATE ROLE", "ALTER ROLE", "DROP ROLE");

    private record Key(String schema, String sql, List<NameArgument> names) {}

    private static final class Entry {
        final Key key;
        volatile PreparedProgram program;
        volatile boolean used;

        Entry(Key key, PreparedProgram program) {
            this.key = key;
            this.program = program;
        }
    }

    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    /** Guards the queues, and changes of {@link #entries}. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Queue<Entry> texts = new ArrayDeque<>();
    private final Queue<Entry> boundNames = new ArrayDeque<>();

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
        Entry entry = new Entry(new Key(program.schema(), program.sql(), program.names()), program);
        lock.lock();
        try {
            Entry known = entries.putIfAbsent(entry.key, entry);
            if (known != null) {
                known.program = program;
            } else if (isOfOneSequence(program) && chars <= ClientLimits.CACHED_BOUND_CHARS_MAX) {
                enqueue(entry, boundNames, ClientLimits.CACHED_BOUND_PROGRAMS_MAX);
            } else {
                enqueue(entry, texts, ClientLimits.CACHED_PROGRAMS_MAX);
            }
        } finally {
            lock.unlock();
        }
    }

    private static boolean isOfOneSequence(PreparedProgram program) {
        return !program.names().isEmpty() || program.shape() == PreparedProgram.Shape.ONE_VALUE;
    }

    /** Evicts the oldest entry if the queue is full. One that was used gets a second chance. */
    private void enqueue(Entry entry, Queue<Entry> queue, int capacity) {
        for (int chances = capacity; queue.size() >= capacity; chances--) {
            Entry oldest = queue.remove();
            if (oldest.used && chances > 0) {
                oldest.used = false;
                queue.add(oldest);
            } else {
                entries.remove(oldest.key);
            }
        }
        queue.add(entry);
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
