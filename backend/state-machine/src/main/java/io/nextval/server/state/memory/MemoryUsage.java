package io.nextval.server.state.memory;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The memory that a group's state uses, counted in {@link HeapBytes}: the same on every replica and
 * after a snapshot.
 */
public record MemoryUsage(Map<Kind, Long> byKind) {
    /** What uses memory; the names appear in metrics and do not change. */
    public enum Kind {
        SEQUENCES(true),
        KEYS(true),
        ACCOUNTS(true),
        COMMENTS(true),
        GRANTS(true),
        /** Users and schemas. */
        CATALOG(true),
        /** Dropped sequences whose cached blocks drivers may still hold. */
        BLOCKS(true),
        CLIENTS(false),
        ANSWERS(false),
        TASKS(false),
        /** The last values of dropped sequences. */
        DROPPED(false),
        /** Which databases draw from which sequence. */
        DATABASES(false),
        /** The counters of series and periods. */
        COUNTERS(true),
        /** Memory reserved for sequences that are arriving from another group. */
        TRANSFERS(true);

        private final boolean data;

        Kind(boolean data) {
            this.data = data;
        }

        /** Whether it counts toward {@link MemoryBudget#dataBytes}. */
        public boolean isData() {
            return data;
        }
    }

    public MemoryUsage {
        Map<Kind, Long> copy = new EnumMap<>(Kind.class);
        copy.putAll(byKind);
        byKind = Collections.unmodifiableMap(copy);
    }

    public long bytes(Kind kind) {
        return byKind.getOrDefault(kind, 0L);
    }

    /** What is compared with {@link MemoryBudget#dataBytes}. */
    public long dataBytes() {
        long sum = 0;
        for (Kind kind : Kind.values()) {
            sum += kind.isData() ? bytes(kind) : 0;
        }
        return sum;
    }
}
