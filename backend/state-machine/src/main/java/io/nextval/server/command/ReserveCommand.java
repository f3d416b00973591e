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
 * Leases a block of values to a driver, which issues them without further requests. A strict
 * sequence gives one value, for immediate use. A block never crosses the end of a cycle, and is
 * shorter than requested if the sequence runs out.
 *
 * @param count how many values; at least 1
 * @param validMillis the length of the lease, which the driver counts from before its first attempt
 */
public record ReserveCommand(
        Ticket ticket, String schema, String name, long count, long validMillis)
        implements Command.Ticketed, Command.OnSequence {

    public ReserveCommand {
        Texts.checkSequence(schema, name);
        if (validMillis < 1 || validMillis > CommandLimits.BLOCK_VALIDITY_MILLIS_MAX) {
            throw new CommandFormatException(
                    "a validity of "
                            + validMillis
                            + " ms is not within 1…"
                            + CommandLimits.BLOCK_VALIDITY_MILLIS_MAX);
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.RESERVE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeSigned(count);
        out.writeUnsigned(validMillis);
    }

    static ReserveCommand read(ByteReader in) {
        return new ReserveCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readSigned("count"),
                in.readUpTo(CommandLimits.BLOCK_VALIDITY_MILLIS_MAX, "validity"));
    }
}
