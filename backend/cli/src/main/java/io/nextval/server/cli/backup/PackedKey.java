package io.nextval.server.cli.backup;

import io.nextval.server.command.CommandLimits;
import io.nextval.server.command.PackedKeys;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.sql.Days;
import io.nextval.server.state.CounterKeys;
import io.nextval.server.state.KeyId;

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

    /** As many texts as the limits of a command require. The keys count as just used. */
    static List<String> pack(List<PackedKey> keys) {
        List<String> texts = new ArrayList<>();
        boolean tagged = !keys.isEmpty() && keys.get(0).tag != 0;
        int most = tagged ? PackedKeys.TAGGED_KEYS_MAX : CommandLimits.ADDED_KEYS_MAX;
        for (int from = 0; from < keys.size(); from += most) {
            ByteBuffer out = ByteBuffer.allocate(most * PackedKeys.TAGGED_KEY_BYTES);
            for (PackedKey key : keys.subList(from, Math.min(keys.size(), from + most))) {
                out.putLong(key.hash.high()).putLong(key.hash.low()).putLong(key.number).putInt(0);
                if (tagged) {
                    out.putLong(key.tag);
                }
            }
            texts.add(
                    tagged
                            ? PackedKeys.writeTagged(out.array(), 0, out.position())
                            : PackedKeys.write(out.array(), 0, out.position()));
        }
        return texts;
    }

    /** The date of its document, see {@link io.nextval.sql.Days}. */
    public int day() {
        return CounterKeys.day(tag);
    }
}
