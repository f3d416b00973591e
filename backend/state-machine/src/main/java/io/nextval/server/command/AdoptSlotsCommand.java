package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readInt;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Makes a new group the owner of the slots {@code firstSlot…lastSlot}. It has an effect only in the
 * entry that gives the group its first slots, which may carry several runs, so it is idempotent.
 */
public record AdoptSlotsCommand(int firstSlot, int lastSlot) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.ADOPT_SLOTS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(firstSlot);
        out.writeSigned(lastSlot);
    }

    static AdoptSlotsCommand read(ByteReader in) {
        return new AdoptSlotsCommand(readInt(in, "first slot"), readInt(in, "last slot"));
    }
}
