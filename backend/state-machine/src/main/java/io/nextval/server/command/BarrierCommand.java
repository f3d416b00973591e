package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Changes nothing. A replica that has applied it has applied everything before it, which makes a
 * read linearizable.
 *
 * @param reader a random number of the replica that waits for the barrier
 * @param number counts the barriers of that reader
 */
public record BarrierCommand(long reader, long number) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.BARRIER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(reader);
        out.writeSigned(number);
    }

    static BarrierCommand read(ByteReader in) {
        return new BarrierCommand(in.readSigned("reader"), in.readSigned("number"));
    }
}
