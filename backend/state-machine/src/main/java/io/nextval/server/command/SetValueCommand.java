package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Sets the position of a sequence, as {@code setval} does.
 *
 * @param called whether the value counts as issued, so that the next value follows it
 */
public record SetValueCommand(Ticket ticket, String schema, String name, long value, boolean called)
        implements Command.Ticketed, Command.OnSequence {

    public SetValueCommand {
        Texts.checkSequence(schema, name);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_VALUE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeSigned(value);
        out.writeBoolean(called);
    }

    static SetValueCommand read(ByteReader in) {
        return new SetValueCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readSigned("value"),
                in.readBoolean("called"));
    }
}
