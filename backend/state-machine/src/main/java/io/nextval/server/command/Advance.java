package io.nextval.server.command;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Moves a sequence forward so that its next number comes after a value, and never back.
 *
 * @param reason what the accounts, if the sequence keeps any, say about the skipped numbers
 */
public record Advance(Ticket ticket, String schema, String name, long value, String reason)
        implements LaterCommand {
    public Advance {
        Texts.checkSequence(schema, name);
        Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
        if (reason.isEmpty()) {
            throw new CommandFormatException("the reason is empty");
        }
    }

    @Override
    public int tag() {
        return CommandTag.ADVANCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandWriter.name(out, schema, name);
        out.writeSigned(value);
        out.writeText(reason);
    }

    static Advance read(Ticket ticket, ByteReader in) {
        return new Advance(
                ticket,
                CommandReader.schema(in),
                CommandReader.sequence(in),
                in.readSigned("value"),
                in.readText(CommandLimits.REASON_BYTES_MAX, "reason"));
    }
}
