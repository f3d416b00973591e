package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Creates a schema. */
public record CreateSchemaCommand(Ticket ticket, String name, boolean ifNotExists)
        implements Command.Ticketed {

    public CreateSchemaCommand {
        Texts.check("schema name", name, CommandLimits.NAME_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.CREATE_SCHEMA;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(name);
        out.writeBoolean(ifNotExists);
    }

    static CreateSchemaCommand read(ByteReader in) {
        return new CreateSchemaCommand(
                readTicket(in), readSchema(in), in.readBoolean("if not exists"));
    }
}
