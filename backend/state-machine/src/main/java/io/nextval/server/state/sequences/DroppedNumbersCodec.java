package io.nextval.server.state.sequences;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** The {@link DroppedNumbers} in a snapshot, see {@link SnapshotFormat}. Stateless. */
final class DroppedNumbersCodec {
    private DroppedNumbersCodec() {}

    static void write(ByteWriter out, DroppedNumbers numbers) {
        out.writeBoolean(numbers.remembers());
        out.writeUnsigned(numbers.byName().size());
        numbers.byName()
                .forEach(
                        (name, reached) -> {
                            out.writeText(name.schema());
                            out.writeText(name.name());
                            out.writeSigned(reached.lastValue());
                            out.writeSigned(reached.increment());
                            out.writeUnsigned(reached.droppedMillis());
                        });
    }

    static void read(ByteReader in, long logTimeMillis, DroppedNumbers numbers) {
        if (in.readBoolean("remembers drops")) {
            numbers.remember();
        }
        int count = in.readCount(StateLimits.DROPPED_NUMBERS_MAX, 5, "dropped sequence count");
        in.require(
                count == 0 || numbers.remembers(),
                "dropped sequences in a group that does not record them");
        long before = 0;
        for (int i = 0; i < count; i++) {
            SequenceName name = new SequenceName(text(in), text(in));
            long lastValue = in.readSigned("last value of a dropped sequence");
            long increment = in.readSigned("increment of a dropped sequence");
            long dropped = in.readUpTo(logTimeMillis, "when a sequence was dropped");
            in.require(
                    increment != 0
                            && dropped >= before
                            && !DroppedNumbers.isOver(dropped, logTimeMillis)
                            && numbers.put(
                                    name,
                                    new DroppedNumbers.Reached(lastValue, increment, dropped)),
                    "dropped sequence " + name.display() + " is invalid or out of order");
            before = dropped;
        }
    }

    private static String text(ByteReader in) {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "name of a dropped sequence");
    }
}
