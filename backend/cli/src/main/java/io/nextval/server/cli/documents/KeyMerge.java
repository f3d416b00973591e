package io.nextval.server.cli.documents;

import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;
import io.nextval.server.state.CounterKeys;
import io.nextval.server.state.KeyId;
import io.nextval.sql.Numbering;

import java.io.Closeable;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.function.Consumer;

/**
 * Finds the keys of documents that a sequence lacks, and those that contradict its own. Sorts in
 * temporary files. One thread.
 */
final class KeyMerge implements Closeable {
    private static final Codec<Key> CODEC =
            new Codec<>() {
                @Override
                public void write(DataOutput out, Key key) throws IOException {
                    out.writeLong(key.packed.hash().high());
                    out.writeLong(key.packed.hash().low());
                    out.writeLong(key.packed.number());
                    out.writeLong(key.packed.tag());
                    out.writeLong(key.counter);
                    Codec.writeText(out, key.where);
                }

                @Override
                public Key read(DataInput in) throws IOException {
                    return new Key(
                            new PackedKey(
                                    new KeyId(in.readLong(), in.readLong()),
                                    in.readLong(),
                                    in.readLong()),
                            in.readLong(),
                            Codec.readText(in));
                }
            };

    /**
     * @param where the row of a document; empty for a key of the sequence
     */
    private record Key(PackedKey packed, long counter, String where) {
        boolean isSameNumber(Key other) {
            return counter == other.counter && packed.number() == other.packed.number();
        }
    }

    private final Numbering numbering;
    private final boolean tagged;
    private final SortedSpill<Key> byHash =
            new SortedSpill<>(
                    CODEC,
                    Comparator.comparingLong((Key key) -> key.packed.hash().high())
                            .thenComparingLong(key -> key.packed.hash().low())
                            .thenComparing(key -> !key.where.isEmpty()));
    private final SortedSpill<Key> byNumber =
            new SortedSpill<>(
                    CODEC,
                    Comparator.comparingLong(Key::counter)
                            .thenComparingLong(key -> key.packed.number())
                            .thenComparing(key -> !key.where.isEmpty()));

    KeyMerge(Numbering numbering) {
        this.numbering = numbering;
        this.tagged = numbering.hasCounters();
    }

    /** Adds a key of the sequence. */
    void add(PackedKey key) {
        add(key, "");
    }

    void add(Document document) {
        add(
                PackedKey.of(
                        tagged,
                        document.series(),
                        document.key(),
                        document.day(),
                        document.number()),
                document.where());
    }

    private void add(PackedKey key, String where) {
        byHash.add(new Key(key, tagged ? CounterKeys.keyOfTag(key.tag(), numbering) : 0, where));
    }

    /** Passes on the new keys, and the conflicts in words. */
    void merge(Consumer<PackedKey> unknown, Consumer<String> conflicts) {
        Key first = null;
        for (Key key : byHash) {
            if (first == null || !first.packed.hash().equals(key.packed.hash())) {
                first = key;
                byNumber.add(key);
            } else if (!key.isSameNumber(first) && !key.where.isEmpty()) {
                conflicts.accept(
                        key.where
                                + ": the key has number "
                                + key.packed.number()
                                + " here, and "
                                + (key.packed.number() == first.packed.number()
                                        ? "that of another period"
                                        : "number " + first.packed.number())
                                + (first.where.isEmpty()
                                        ? " in the sequence"
                                        : " in " + first.where));
            }
        }
        first = null;
        for (Key key : byNumber) {
            if (first == null || !key.isSameNumber(first)) {
                first = key;
                if (!key.where.isEmpty()) {
                    unknown.accept(key.packed);
                }
            } else if (first.where.isEmpty() && !key.where.isEmpty()) {
                conflicts.accept(
                        key.where
                                + ": number "
                                + key.packed.number()
                                + " has another key in the sequence; the key must be exactly the text that the application passes");
            }
        }
    }

    @Override
    public void close() {
        byHash.close();
        byNumber.close();
    }
}
