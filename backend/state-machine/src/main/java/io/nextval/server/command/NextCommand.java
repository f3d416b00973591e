package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Draws {@code count} values from the sequence with this id.
 *
 * @param atomic true for all values or none; false to accept fewer, but at least one
 */
public record NextCommand(Ticket ticket, long sequenceId, long count, boolean atomic)
        implements Command.Ticketed {

    @Override
    public CommandTag tag() {
        return CommandTag.NEXT;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeSigned(sequenceId);
        out.writeSigned(count);
        out.writeBoolean(atomic);
    }

    static NextCommand read(ByteReader in) {
        return new NextCommand(
                readTicket(in),
                in.readSigned("sequence id"),
                in.readSigned("count"),
                in.readBoolean("atomic"));
    }
}
