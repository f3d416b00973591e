package io.nextval.server.command;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Adds accounts from a backup, from another cluster or from an application's table: all of them, or
 * none if any conflicts with what the sequence has.
 *
 * @param packed see {@link AccountBatch}
 */
public record RestoreAccounts(Ticket ticket, String schema, String name, String packed)
        implements LaterCommand {
    public RestoreAccounts {
        Texts.checkSequence(schema, name);
        AccountBatch unused = AccountBatch.unpack(packed);
    }

    @Override
    public int tag() {
        return CommandTag.ADD_ACCOUNTS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandWriter.name(out, schema, name);
        out.writeText(packed);
    }

    static RestoreAccounts read(Ticket ticket, ByteReader in) {
        return new RestoreAccounts(
                ticket,
                CommandReader.schema(in),
                CommandReader.sequence(in),
                in.readText(AccountBatch.TEXT_CHARS_MAX, "accounts"));
    }
}
