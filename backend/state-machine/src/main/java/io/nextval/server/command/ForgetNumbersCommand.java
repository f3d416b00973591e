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

/** Deletes the accounts of a sequence up to a number. */
public record ForgetNumbersCommand(Ticket ticket, String schema, String name, long upTo)
        implements Command.Ticketed, Command.OnSequence {

    public ForgetNumbersCommand {
        Texts.checkSequence(schema, name);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.FORGET_NUMBERS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeSigned(upTo);
    }

    static ForgetNumbersCommand read(ByteReader in) {
        return new ForgetNumbersCommand(
                readTicket(in), readSchema(in), readSequence(in), in.readSigned("last number"));
    }
}
