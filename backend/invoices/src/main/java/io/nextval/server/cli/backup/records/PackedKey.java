package io.nextval.server.cli.backup.records;

import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One key of {@link PackedKeys}.
 *
 * @param tag its date and the hash of its series, see {@link CounterKeys}; 0 without counters
 */
public record PackedKey(KeyId hash, long number, long tag) {

    public static List<PackedKey> unpack(String packed) {
        boolean tagged = PackedKeys.isTagged(packed);
        List<PackedKey> keys = new ArrayList<>();
        for (ByteBuffer in = PackedKeys.read(packed); in.hasRemaining(); ) {
            KeyId hash = new KeyId(in.getLong(), in.getLong());
            long number = in.getLong();
            in.getInt(); // its age
            keys.add(new PackedKey(hash, number, tagged ? in.getLong() : 0));
        }
        return keys;
    }

    /** The date of its document, see {@link io.nextval.sql.model.Days}. */
    public int day() {
        return CounterKeys.day(tag);
    }
}
