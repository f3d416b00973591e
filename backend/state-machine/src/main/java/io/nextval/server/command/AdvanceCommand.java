package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Moves a sequence forward so that its next number comes after a value, and never back.
 *
 * @param reason recorded for the skipped numbers, if the sequence keeps accounts
 */
public record AdvanceCommand(Ticket ticket, String schema, String name, long value, String reason)
        implements Command.Ticketed, Command.OnSequence {

    public AdvanceCommand {
        Texts.checkSequence(schema, name);
        Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
        if (reason.isEmpty()) {
            throw new CommandFormatException("the reason is empty");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADVANCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeSigned(value);
        out.writeText(reason);
    }

    static AdvanceCommand read(ByteReader in) {
        return new AdvanceCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readSigned("value"),
                in.readText(CommandLimits.REASON_BYTES_MAX, "reason"));
    }
}
