package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Moves a sequence back over the values of the leader's block that were never issued. It has no
 * effect unless the sequence is still where that block left it.
 *
 * @param epoch the sequence's epoch when the block was taken
 * @param end the last value of the block
 * @param unused how many values at the block's end were not issued
 */
public record ReturnBlockCommand(long sequenceId, long epoch, long end, long unused)
        implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.RETURN_BLOCK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(sequenceId);
        out.writeSigned(epoch);
        out.writeSigned(end);
        out.writeSigned(unused);
    }

    static ReturnBlockCommand read(ByteReader in) {
        return new ReturnBlockCommand(
                in.readSigned("sequence id"),
                in.readSigned("epoch"),
                in.readSigned("end"),
                in.readSigned("unused values"));
    }
}
