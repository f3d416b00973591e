package io.nextval.server.state.sequences;

import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Records which databases' applications draw from each sequence name of a group. The applying
 * thread only, except for methods marked thread-safe.
 *
 * <p>Only drivers up to 0.8.0 name their databases; later ones send fixed labels, as their {@code
 * GuardedChanges} explains. The rules of this class decide how released logs replay, so they must
 * not change.
 *
 * <p>A name keeps its databases when its sequence is dropped, because their applications will draw
 * from the next sequence of that name, and report their use only occasionally. Eviction removes the
 * least recently seen entries. An evicted name cannot be recognised when it returns, so until its
 * entries would have expired, every name counts as possibly having unknown databases.
 */
public final class Databases {
    /** Stands for the databases that drew from a sequence before any was recorded. */
    private static final String UNKNOWN = "";

    /** The size of a {@link Use} and its slot in a list. */
    private static final int USE_BYTES = 32;

    /** A database, and the log time at which it last reported a draw. */
    public record Use(String database, long seenMillis) {}

    /** The map and each list are ordered with the least recently seen first. */
    private final LinkedHashMap<SequenceName, List<Use>> byName = new LinkedHashMap<>();

    private int uses;
    private long heapBytes;
    private long forgottenUntilMillis;
    private volatile boolean empty = true;

    /**
     * Records a database that uses the sequence.
     *
     * @param drawn whether the sequence has issued any number
     * @param bytesMax beyond this size, older names are evicted so that the memory does not grow
     */
    public void add(
            SequenceName name, String database, boolean drawn, long nowMillis, long bytesMax) {
        long allowed = Math.max(heapBytes, bytesMax);
        List<Use> known = byName.remove(name);
        heapBytes -= known == null ? 0 : heapBytes(name, known);
        List<Use> now = new ArrayList<>(known == null ? List.of() : known);
        if (known == null && drawn) {
            now.add(new Use(UNKNOWN, nowMillis));
        }
        now.removeIf(use -> use.database().equals(database));
        if (now.size() == StateLimits.DATABASES_PER_SEQUENCE_MAX) {
            now.remove(0);
        }
        now.add(new Use(database, nowMillis));
        put(name, now);
        uses -= known == null ? 0 : known.size();
        while (uses > StateLimits.DATABASES_PER_GROUP_MAX || heapBytes > allowed) {
            forgetOldest();
        }
    }

    /** Appends a name as the most recently seen. Its uses must be in order. */
    void put(SequenceName name, List<Use> known) {
        byName.put(name, Collections.unmodifiableList(known));
        uses += known.size();
        heapBytes += heapBytes(name, known);
        empty = false;
    }

    /** Forgets names that belong to another group from now on. */
    public void removeIf(Predicate<SequenceName> which) {
        for (SequenceName name : byName.keySet().stream().filter(which).toList()) {
            List<Use> known = Objects.requireNonNull(byName.remove(name));
            uses -= known.size();
            heapBytes -= heapBytes(name, known);
        }
    }

    private void forgetOldest() {
        Map.Entry<SequenceName, List<Use>> oldest = byName.entrySet().iterator().next();
        List<Use> forgotten = oldest.getValue();
        long seen = forgotten.get(forgotten.size() - 1).seenMillis();
        forgottenUntilMillis = Math.max(forgottenUntilMillis, end(seen));
        uses -= forgotten.size();
        heapBytes -= heapBytes(oldest.getKey(), forgotten);
        byName.remove(oldest.getKey());
    }

    public static long end(long seenMillis) {
        return BlockLeases.until(seenMillis, StateLimits.DATABASE_RETENTION_MILLIS);
    }

    /**
     * Describes the other databases that may draw from the sequence; null if there are none.
     *
     * @param drawn whether the sequence has issued any number
     */
    public @Nullable String others(
            SequenceName name, String database, boolean drawn, long nowMillis) {
        List<Use> known = byName.getOrDefault(name, List.of());
        boolean unknown = drawn && (known.isEmpty() || forgottenUntilMillis > nowMillis);
        List<String> others = new ArrayList<>();
        for (Use use : known) {
            boolean counts = end(use.seenMillis()) > nowMillis;
            if (counts && use.database().equals(UNKNOWN)) {
                unknown = true;
            } else if (counts && !use.database().equals(database)) {
                others.add(use.database());
            }
        }
        if (others.isEmpty()) {
            return unknown ? "it is not known which databases draw from it" : null;
        }
        int more = Math.max(0, others.size() - StateLimits.DATABASES_NAMED_MAX);
        return "other databases draw from it: "
                + String.join(", ", others.subList(more, others.size()))
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** Thread-safe. */
    public boolean isEmpty() {
        return empty;
    }

    /** All names and their databases, in the order of a snapshot. */
    public Collection<Map.Entry<SequenceName, List<Use>>> all() {
        return byName.entrySet();
    }

    /** The size of the names and their databases, by {@link HeapBytes}. */
    long heapBytes() {
        return heapBytes;
    }

    private static long heapBytes(SequenceName name, List<Use> known) {
        long bytes = HeapBytes.NAMED_ENTRY + HeapBytes.characters(name);
        for (Use use : known) {
            bytes += USE_BYTES + HeapBytes.text(use.database());
        }
        return bytes;
    }

    int uses() {
        return uses;
    }

    /** The log time until which any name may have evicted databases; 0 if none were evicted. */
    public long forgottenUntilMillis() {
        return forgottenUntilMillis;
    }

    public void setForgottenUntilMillis(long until) {
        forgottenUntilMillis = until;
    }
}
