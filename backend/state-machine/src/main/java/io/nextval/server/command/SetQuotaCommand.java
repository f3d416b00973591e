package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many idempotency keys and accounts a sequence may hold.
 *
 * @param keys a count, or -1 for the default; null to leave it as it is
 * @param accounts likewise
 */
public record SetQuotaCommand(
        Ticket ticket, String schema, String name, @Nullable Long keys, @Nullable Long accounts)
        implements Command.Ticketed, Command.OnSequence {

    public SetQuotaCommand {
        Texts.checkSequence(schema, name);
        if ((keys != null && keys < -1) || (accounts != null && accounts < -1)) {
            throw new CommandFormatException("a quota is below 0");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_QUOTA;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        writeLimit(out, keys);
        writeLimit(out, accounts);
    }

    static SetQuotaCommand read(ByteReader in) {
        return new SetQuotaCommand(
                readTicket(in), readSchema(in), readSequence(in), readLimit(in), readLimit(in));
    }

    private static void writeLimit(ByteWriter out, @Nullable Long limit) {
        out.writeBoolean(limit != null);
        if (limit != null) {
            out.writeSigned(limit);
        }
    }

    private static @Nullable Long readLimit(ByteReader in) {
        return in.readBoolean("has a quota") ? (Long) in.readSigned("quota") : null;
    }
}
