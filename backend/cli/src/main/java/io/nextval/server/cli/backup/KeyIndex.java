package io.nextval.server.cli.backup;

import io.nextval.server.command.PackedKeys;
import io.nextval.server.state.KeyId;
import io.nextval.sql.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The idempotency keys of one sequence, by hash and by number, in 40 to 80 bytes each. */
public final class KeyIndex {
    private static final int LONGS = 3;

    /** The two halves of each hash, and its number. */
    private long[] entries = new long[4 * LONGS];

    private int size;

    // Open addressing; a slot has an entry's index plus one.
    private int[] byHash = new int[8];
    private int[] byNumber = new int[8];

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
                    if (wanted.test(keys.name())) {
                        KeyIndex index = all.computeIfAbsent(keys.name(), name -> new KeyIndex());
                        for (ByteBuffer packed = PackedKeys.read(keys.packed());
                                packed.hasRemaining();
                                packed.getInt()) {
                            index.add(
                                    new KeyId(packed.getLong(), packed.getLong()),
                                    packed.getLong());
                        }
                    }
                });
        return all;
    }

    public void add(KeyId hash, long number) {
        if (size * LONGS == entries.length) {
            entries = Arrays.copyOf(entries, 2 * entries.length);
            byHash = new int[4 * size];
            byNumber = new int[4 * size];
            for (int i = 0; i < size; i++) {
                enter(i);
            }
        }
        entries[size * LONGS] = hash.high();
        entries[size * LONGS + 1] = hash.low();
        entries[size * LONGS + 2] = number;
        enter(size++);
    }

    private void enter(int index) {
        int at = index * LONGS;
        byHash[slot(new KeyId(entries[at], entries[at + 1]))] = index + 1;
        byNumber[slot(entries[at + 2])] = index + 1;
    }

    /** The number of a key; null if it has none. */
    public @Nullable Long numberOf(KeyId hash) {
        int found = byHash[slot(hash)];
        return found == 0 ? null : (Long) entries[found * LONGS - 1];
    }

    /** Whether any key has this number. */
    public boolean hasNumber(long number) {
        return byNumber[slot(number)] != 0;
    }

    private int slot(KeyId hash) {
        return slot(
                byHash,
                hash.low(),
                at -> entries[at] == hash.high() && entries[at + 1] == hash.low());
    }

    private int slot(long number) {
        return slot(byNumber, number, at -> entries[at + 2] == number);
    }

    private static int slot(int[] table, long value, IntPredicate matches) {
        int slot = (int) ((value * 0x9E37_79B9_7F4A_7C15L) >>> 33) & (table.length - 1);
        while (table[slot] != 0 && !matches.test((table[slot] - 1) * LONGS)) {
            slot = (slot + 1) & (table.length - 1);
        }
        return slot;
    }
}
