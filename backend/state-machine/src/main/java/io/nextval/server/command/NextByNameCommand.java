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

/** As {@link NextCommand}, for a client that does not know the id yet. */
public record NextByNameCommand(
        Ticket ticket, String schema, String name, long count, boolean atomic)
        implements Command.Ticketed, Command.OnSequence {

    public NextByNameCommand {
        Texts.checkSequence(schema, name);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.NEXT_BY_NAME;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeSigned(count);
        out.writeBoolean(atomic);
    }

    static NextByNameCommand read(ByteReader in) {
        return new NextByNameCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readSigned("count"),
                in.readBoolean("atomic"));
    }
}
