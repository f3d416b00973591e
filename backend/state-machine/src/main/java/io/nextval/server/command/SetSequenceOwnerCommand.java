package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUser;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Changes the owner of a sequence. */
public record SetSequenceOwnerCommand(Ticket ticket, String schema, String name, long userId)
        implements Command.Ticketed, Command.OnSequence {

    public SetSequenceOwnerCommand {
        Texts.checkSequence(schema, name);
        Privileges.checkUser(userId);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_SEQUENCE_OWNER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeUnsigned(userId);
    }

    static SetSequenceOwnerCommand read(ByteReader in) {
        return new SetSequenceOwnerCommand(
                readTicket(in), readSchema(in), readSequence(in), readUser(in));
    }
}
