package io.nextval.server.state.keys;

import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * The keys of a snapshot, see {@link io.nextval.server.state.snapshot.SnapshotFormat}. Stateless.
 */
public final class KeysCodec {
    /** Bytes of an entry. */
    public static final int ENTRY_BYTES = 32;

    private KeysCodec() {}

    /** Writes the header, which ends with the number of entries. */
    public static void writeBefore(ByteWriter out, Keys keys) {
        out.writeUnsigned(keys.lastHistory());
        out.writeUnsigned(keys.sweptSegment());
        out.writeUnsigned(keys.sweptAt());
        out.writeUnsigned(keys.table().size());
    }

    /** Writes one entry. Entries must be written in order of their ids. */
    public static void write(ByteWriter out, long high, long low, long value, long mark) {
        out.writeFixedLong(high);
        out.writeFixedLong(low);
        out.writeFixedLong(value);
        out.writeFixedLong(mark);
    }

    /** Reads the header, and returns how many entries follow. */
    public static int readBefore(ByteReader in, Keys keys, long logTimeMillis) {
        int lastHistory = (int) in.readUpTo(Integer.MAX_VALUE, "last history of keys");
        int sweptSegment = (int) in.readUpTo(KeyTable.SEGMENTS - 1, "swept segment");
        long sweptAt = in.readUpTo(logTimeMillis / Keys.SWEEP_MILLIS + 1, "time of the sweep");
        keys.restored(lastHistory, sweptSegment, sweptAt);
        return in.readCount(keys.limit(), 0, "key count");
    }

    /** Reads some of the entries, in their order. */
    public static void read(ByteReader in, Keys keys, int count, long logTimeMillis) {
        for (int i = 0; i < count; i++) {
            long high = in.readFixedLong("key id");
            long low = in.readFixedLong("key id");
            long value = in.readFixedLong("number of a key");
            long mark = in.readFixedLong("mark of a key");
            int history = Keys.historyOf(mark);
            in.require(
                    history > 0 && Keys.secondsOf(mark) <= logTimeMillis / 1_000,
                    "a key with an invalid history or a future time");
            in.require(keys.table().append(high, low, value, mark), "a key out of order,");
            keys.restored(mark);
        }
    }

    /** Reads the tags of keys, which end a snapshot if there are any. */
    public static void readTags(ByteReader in, Keys keys) {
        int count = in.readCount(keys.table().size(), ENTRY_BYTES, "tag count");
        in.require(count > 0, "an empty list of tags");
        for (int i = 0; i < count; i++) {
            KeyId id = new KeyId(in.readFixedLong("key id"), in.readFixedLong("key id"));
            long tag = in.readFixedLong("tag of a key");
            long mark = in.readFixedLong("mark of a tag");
            in.require(
                    CounterKeys.isTag(tag) && keys.table().find(id) != null, "an impossible tag,");
            in.require(keys.tags().append(id.high(), id.low(), tag, mark), "a tag out of order,");
        }
    }
}
