package io.nextval.server.cli.backup.live;

import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The idempotency keys of one sequence, by hash and by number, in 40 to 80 bytes each, or 48 to 96
 * if it has counters. A counter is known only by its period and 40 bits of its series' hash, so
 * {@link #hasNumberOf} can very rarely be true because of another series.
 */
public final class KeyIndex {
    private final Numbering numbering;
    private final int longs;

    /** The two halves of each hash, its number, and its tag if there are counters. */
    private long[] entries;

    private int size;

    // Open addressing; a slot has an entry's index plus one.
    private int[] byHash = new int[8];
    private int[] byNumber = new int[8];

    public KeyIndex(Numbering numbering) {
        this.numbering = numbering;
        this.longs = numbering.hasCounters() ? 4 : 3;
        this.entries = new long[4 * longs];
    }

    /**
     * The keys of those sequences of a cluster that pass the test.
     *
     * @throws SQLException 42501 if the user is no superuser
     */
    public static Map<QualifiedName, KeyIndex> of(
            Connection cluster, Predicate<QualifiedName> wanted) throws SQLException, IOException {
        Map<QualifiedName, KeyIndex> all = new HashMap<>();
        KeyPages.read(
                cluster,
                keys -> {
                    if (!wanted.test(keys.name())) {
                        return;
                    }
                    KeyIndex index = all.get(keys.name());
                    if (index == null) {
                        SequenceDefinition definition =
                                PackedKeys.isTagged(keys.packed())
                                        ? Definitions.of(cluster, keys.name())
                                        : null;
                        index =
                                new KeyIndex(
                                        definition == null
                                                ? Numbering.NONE
                                                : definition.numbering());
                        all.put(keys.name(), index);
                    }
                    PackedKey.unpack(keys.packed()).forEach(index::add);
                });
        return all;
    }

    private void add(PackedKey key) {
        if (size * longs == entries.length) {
            entries = Arrays.copyOf(entries, 2 * entries.length);
            byHash = new int[4 * size];
            byNumber = new int[4 * size];
            for (int i = 0; i < size; i++) {
                enter(i);
            }
        }
        long[] entry = {key.hash().high(), key.hash().low(), key.number(), key.tag()};
        System.arraycopy(entry, 0, entries, size * longs, longs);
        enter(size++);
    }

    private void enter(int index) {
        PackedKey key = at(index * longs);
        byHash[slot(key.hash())] = index + 1;
        byNumber[slotOfNumber(key)] = index + 1;
    }

    private PackedKey at(int at) {
        return new PackedKey(
                new KeyId(entries[at], entries[at + 1]),
                entries[at + 2],
                longs > 3 ? entries[at + 3] : 0);
    }

    /** The key with this hash; null if there is none. */
    public @Nullable PackedKey find(KeyId hash) {
        int found = byHash[slot(hash)];
        return found == 0 ? null : at((found - 1) * longs);
    }

    /** Whether any key has the number of this one, in the same counter. */
    public boolean hasNumberOf(PackedKey key) {
        return byNumber[slotOfNumber(key)] != 0;
    }

    private long counterOf(PackedKey key) {
        return longs > 3 ? CounterKeys.keyOfTag(key.tag(), numbering) : 0;
    }

    private int slot(KeyId hash) {
        return slot(
                byHash,
                hash.low(),
                at -> entries[at] == hash.high() && entries[at + 1] == hash.low());
    }

    private int slotOfNumber(PackedKey key) {
        long counter = counterOf(key);
        return slot(
                byNumber,
                key.number() + counter,
                at -> entries[at + 2] == key.number() && counterOf(at(at)) == counter);
    }

    private int slot(int[] table, long value, IntPredicate matches) {
        int slot = (int) ((value * 0x9E37_79B9_7F4A_7C15L) >>> 33) & (table.length - 1);
        while (table[slot] != 0 && !matches.test((table[slot] - 1) * longs)) {
            slot = (slot + 1) & (table.length - 1);
        }
        return slot;
    }
}
