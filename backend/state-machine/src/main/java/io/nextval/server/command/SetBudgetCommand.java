package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Sets a group's memory budget, and removes some expired keys. Safe to repeat.
 *
 * @param heapBytes the smallest heap in the cluster; at least 1
 * @param dataBytes limit on sequences, keys, accounts and other data that users keep
 * @param sideBytes limit on clients, recorded answers and other bookkeeping
 * @param ceilingBytes what {@code dataBytes} can grow to while the other groups stay as they are
 */
public record SetBudgetCommand(long heapBytes, long dataBytes, long sideBytes, long ceilingBytes)
        implements Command {

    public SetBudgetCommand {
        if (heapBytes < 1 || dataBytes < 0 || sideBytes < 0 || ceilingBytes < 0) {
            throw new CommandFormatException("a memory budget without a heap, or below 0");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_BUDGET;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(heapBytes);
        out.writeSigned(dataBytes);
        out.writeSigned(sideBytes);
        out.writeSigned(ceilingBytes);
    }

    static SetBudgetCommand read(ByteReader in) {
        return new SetBudgetCommand(
                in.readSigned("heap bytes"),
                in.readSigned("data bytes"),
                in.readSigned("side bytes"),
                in.readSigned("ceiling bytes"));
    }
}
