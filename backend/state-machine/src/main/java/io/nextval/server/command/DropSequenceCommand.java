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

/** Drops a sequence; its id is never used again. */
public record DropSequenceCommand(Ticket ticket, String schema, String name, boolean ifExists)
        implements Command.Ticketed, Command.OnSequence {

    public DropSequenceCommand {
        Texts.checkSequence(schema, name);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.DROP_SEQUENCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeBoolean(ifExists);
    }

    static DropSequenceCommand read(ByteReader in) {
        return new DropSequenceCommand(
                readTicket(in), readSchema(in), readSequence(in), in.readBoolean("if exists"));
    }
}
