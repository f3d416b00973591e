package io.nextval.server.state.sequences;

import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * The {@link RecentDraws} in a snapshot, see {@link SnapshotFormat}. Expired counts are omitted, so
 * that a restored replica writes the same bytes as the others. Stateless.
 */
final class RecentDrawsCodec {
    private RecentDrawsCodec() {}

    static void write(ByteWriter out, @Nullable RecentDraws draws, long logTimeMillis) {
        if (draws == null || draws.isOver(logTimeMillis)) {
            out.writeBoolean(false);
            return;
        }
        out.writeBoolean(true);
        out.writeUnsigned(RecentDraws.hourOf(logTimeMillis) - draws.hour());
        for (long counter : draws.counters()) {
            out.writeUnsigned(counter);
        }
    }

    static @Nullable RecentDraws read(ByteReader in, long logTimeMillis) {
        if (!in.readBoolean("was drawn from lately")) {
            return null;
        }
        int now = RecentDraws.hourOf(logTimeMillis);
        int hour = now - (int) in.readUpTo(now, "hours since the last draw");
        RecentDraws draws =
                new RecentDraws(hour, counter(in), counter(in), counter(in), counter(in));
        in.require(!draws.isOver(logTimeMillis), "expired draw counts");
        return draws;
    }

    private static long counter(ByteReader in) {
        return in.readUpTo(Long.MAX_VALUE, "numbers drawn lately");
    }
}
