package io.nextval.server.command;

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
public record SetQuota(
        Ticket ticket, String schema, String name, @Nullable Long keys, @Nullable Long accounts)
        implements LaterCommand {
    public SetQuota {
        Texts.checkSequence(schema, name);
        if ((keys != null && keys < -1) || (accounts != null && accounts < -1)) {
            throw new CommandFormatException("a quota is below 0");
        }
    }

    @Override
    public int tag() {
        return CommandTag.SET_QUOTA;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandWriter.name(out, schema, name);
        write(out, keys);
        write(out, accounts);
    }

    private static void write(ByteWriter out, @Nullable Long limit) {
        out.writeBoolean(limit != null);
        if (limit != null) {
            out.writeSigned(limit);
        }
    }

    static SetQuota read(Ticket ticket, ByteReader in) {
        return new SetQuota(
                ticket, CommandReader.schema(in), CommandReader.sequence(in), limit(in), limit(in));
    }

    private static @Nullable Long limit(ByteReader in) {
        return in.readBoolean("has a quota") ? (Long) in.readSigned("quota") : null;
    }
}
