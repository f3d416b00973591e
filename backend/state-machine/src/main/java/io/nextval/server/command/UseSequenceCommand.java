package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readDatabase;
import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Records that the applications of a database draw from a sequence; see {@link ForDatabaseCommand}.
 */
public record UseSequenceCommand(Ticket ticket, String schema, String name, String database)
        implements Command.Ticketed, Command.OnSequence {

    public UseSequenceCommand {
        Texts.checkSequence(schema, name);
        Texts.check("database", database, CommandLimits.NAME_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.USE_SEQUENCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeText(database);
    }

    static UseSequenceCommand read(ByteReader in) {
        return new UseSequenceCommand(
                readTicket(in), readSchema(in), readSequence(in), readDatabase(in));
    }
}
