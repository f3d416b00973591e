package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds the keys of documents that a sequence lacks, and those that contradict its own. Sorts in
 * temporary files. One thread.
 */
final class KeyMerge implements Closeable {
    private static final Codec<Key> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Key key) {
                    out.putLong(key.packed.hash().high());
                    out.putLong(key.packed.hash().low());
                    out.putLong(key.packed.number());
                    out.putLong(key.packed.tag());
                    out.putLong(key.counter);
                    Codec.writeText(out, key.where);
                    Codec.writeText(out, key.series);
                    Codec.writeText(out, key.text);
                    out.put((byte) (key.inAccount ? 1 : 0));
                }

                @Override
                public Key read(ByteBuffer in) {
                    return new Key(
                            new PackedKey(
                                    new KeyId(in.getLong(), in.getLong()),
                                    in.getLong(),
                                    in.getLong()),
                            in.getLong(),
                            Codec.readText(in),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.get() != 0);
                }
            };

    /**
     * @param where the row of a document; empty for a key of the sequence
     * @param inAccount whether the document's new account brings the key
     */
    private record Key(
            PackedKey packed,
            long counter,
            String where,
            String series,
            String text,
            boolean inAccount) {
        boolean isSameNumber(Key other) {
            return counter == other.counter && packed.number() == other.packed.number();
        }
    }

    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final boolean reconciles;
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

    // Documents arrive series by series, so each series is hashed once.
    private String series = "";
    private long seriesHash = CounterKeys.key("", Days.NONE);

    KeyMerge(QualifiedName name, SequenceDefinition definition, Purpose purpose) {
        this.name = name;
        this.definition = definition;
        this.reconciles = purpose == Purpose.RECONCILE;
        this.numbering = definition.numbering();
        this.tagged = numbering.hasCounters();
    }

    /** Adds a key of the sequence. */
    void add(PackedKey key) {
        byHash.add(new Key(key, counter(key), "", "", "", false));
    }

    void add(NumberedDocument document, boolean inAccount) {
        if (!document.series().equals(series)) {
            series = document.series();
            seriesHash = CounterKeys.key(series, Days.NONE);
        }
        long tag = tagged ? CounterKeys.tag(seriesHash, document.day()) : 0;
        PackedKey key =
                new PackedKey(CounterKeys.keyId(series, document.key()), document.number(), tag);
        byHash.add(
                new Key(
                        key,
                        counter(key),
                        document.where(),
                        document.series(),
                        document.key(),
                        inAccount));
    }

    private long counter(PackedKey key) {
        return tagged ? CounterKeys.keyOfTag(key.tag(), numbering) : 0;
    }

    /** Passes on the new keys that no account brings, and returns the count of all new keys. */
    long merge(Consumer<PackedKey> unknown, Objections objections) {
        Key first = null;
        for (Key key : byHash) {
            if (first == null || !first.packed.hash().equals(key.packed.hash())) {
                first = key;
                byNumber.add(key);
            } else if (!key.where.isEmpty()
                    && (!key.isSameNumber(first) || (reconciles && !isSameText(key, first)))) {
                conflict(
                        objections,
                        key,
                        "the key already has "
                                + (key.packed.number() == first.packed.number()
                                        ? "the date " + Days.text(first.packed.day())
                                        : "number " + first.packed.number())
                                + " in "
                                + (first.where.isEmpty() ? "the sequence" : first.where));
            }
        }
        long count = 0;
        first = null;
        for (Key key : byNumber) {
            boolean taken = first != null && key.isSameNumber(first) && !definition.cycle();
            first = key;
            long number = key.packed.number();
            if (key.where.isEmpty()) {
                continue;
            } else if (taken) {
                conflict(
                        objections,
                        key,
                        "the number already has another key in the sequence; the key must be exactly the text that the application passes");
            } else if (reconciles
                    && !definition.cycle()
                    && Long.compare(definition.start(), number)
                            == Long.signum(definition.increment())) {
                conflict(
                        objections,
                        key,
                        "the sequence starts at "
                                + definition.start()
                                + "; if the number is right, first run ALTER SEQUENCE "
                                + name.toSql()
                                + " START WITH "
                                + number);
            } else if (!key.inAccount) {
                unknown.accept(key.packed);
            }
            count++;
        }
        return count;
    }

    private boolean isSameText(Key key, Key other) {
        return key.packed.day() == other.packed.day()
                || Objects.equals(code(key, key.packed.day()), code(key, other.packed.day()));
    }

    private @Nullable String code(Key key, int day) {
        return numbering.codeIfKnown(
                key.series, numbering.periodStart(day), day, key.packed.number());
    }

    private void conflict(Objections objections, Key key, String why) {
        objections.conflict(
                key.where
                        + ": key "
                        + LogText.quoted(key.text)
                        + ", number "
                        + key.packed.number()
                        + (numbering.needsDate() ? " of " + Days.text(key.packed.day()) : "")
                        + ": "
                        + why);
    }

    @Override
    public void close() {
        byHash.close();
        byNumber.close();
    }
}
