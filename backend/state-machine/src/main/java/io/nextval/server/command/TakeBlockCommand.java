package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Moves an ordered sequence past a block of values, which the leader then issues from memory.
 *
 * @param count the most values that the leader wants; the block may be shorter
 */
public record TakeBlockCommand(long sequenceId, long count) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.TAKE_BLOCK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(sequenceId);
        out.writeSigned(count);
    }

    static TakeBlockCommand read(ByteReader in) {
        return new TakeBlockCommand(in.readSigned("sequence id"), in.readSigned("count"));
    }
}
