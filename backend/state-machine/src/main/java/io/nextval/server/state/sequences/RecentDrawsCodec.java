package io.nextval.server.state.sequences;

import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * What was drawn lately in a snapshot, see {@link SnapshotFormat}. What counts no more is left out,
 * so a member that was restored has the same bytes as one that was not. Stateless.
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
        in.require(!draws.isOver(logTimeMillis), "draws that do not count any more");
        return draws;
    }

    private static long counter(ByteReader in) {
        return in.readUpTo(Long.MAX_VALUE, "numbers drawn lately");
    }
}
