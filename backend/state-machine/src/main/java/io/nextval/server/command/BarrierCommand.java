package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Target;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Changes nothing. A replica that has applied it has applied everything before it, which makes a
 * read linearizable.
 *
 * @param reader a random number of the replica that waits for the barrier
 * @param number counts the barriers of that reader
 * @param positions the sequences whose exact positions the reads need, so that the leader returns
 *     its blocks of them first; null for all sequences
 */
public record BarrierCommand(long reader, long number, @Nullable List<Target> positions)
        implements Command {

    /** The most bytes that the names of a barrier may take, by {@link #bytes}. */
    public static final int NAMES_BYTES_MAX = 128 * 1024;

    public BarrierCommand {
        if (positions != null) {
            positions = List.copyOf(positions);
            if (bytes(positions) > NAMES_BYTES_MAX) {
                throw new CommandFormatException("a barrier with too many names");
            }
        }
    }

    /** A barrier for the positions of all sequences. */
    public BarrierCommand(long reader, long number) {
        this(reader, number, null);
    }

    /** An upper bound on the bytes that these names take in a log entry. */
    public static int bytes(Collection<Target> names) {
        int bytes = 0;
        for (Target name : names) {
            bytes += 3 * (name.schema().length() + name.name().length()) + 4;
        }
        return bytes;
    }

    @Override
    public CommandTag tag() {
        return positions == null ? CommandTag.BARRIER : CommandTag.NAMED_BARRIER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(reader);
        out.writeSigned(number);
        if (positions != null) {
            out.writeUnsigned(positions.size());
            positions.forEach(name -> CommandFields.writeName(out, name.schema(), name.name()));
        }
    }

    static BarrierCommand read(ByteReader in) {
        return new BarrierCommand(in.readSigned("reader"), in.readSigned("number"));
    }

    static BarrierCommand readNamed(ByteReader in) {
        BarrierCommand start = read(in);
        List<Target> names = new ArrayList<>();
        for (long left = in.readUpTo(NAMES_BYTES_MAX, "names"); left > 0; left--) {
            names.add(new Target(CommandFields.readSchema(in), CommandFields.readSequence(in)));
        }
        return new BarrierCommand(start.reader, start.number, names);
    }
}
