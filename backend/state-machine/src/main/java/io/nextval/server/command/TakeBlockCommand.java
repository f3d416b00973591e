package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Moves an ordered sequence past a block of values, which the leader then issues from memory.
 *
 * @param count the most values that the leader wants; the block may be shorter
 * @param calls how many draws the leader has served from memory since the last take. It changes no
 *     state, but lets every node see the load of the group and its slots
 */
public record TakeBlockCommand(long sequenceId, long count, int calls) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.TAKE_BLOCK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(sequenceId);
        out.writeSigned(count);
        out.writeSigned(calls);
    }

    static TakeBlockCommand read(ByteReader in) {
        return new TakeBlockCommand(
                in.readSigned("sequence id"),
                in.readSigned("count"),
                CommandFields.readInt(in, "calls"));
    }
}
