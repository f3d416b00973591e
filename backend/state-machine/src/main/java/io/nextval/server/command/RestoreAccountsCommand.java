package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Adds accounts from a backup, from another cluster or from an application's table: all of them, or
 * none if any conflicts with what the sequence has.
 *
 * @param packed see {@link AccountBatch}
 */
public record RestoreAccountsCommand(Ticket ticket, String schema, String name, String packed)
        implements Command.Ticketed, Command.OnSequence {

    public RestoreAccountsCommand {
        Texts.checkSequence(schema, name);
        AccountBatch unused = AccountBatch.unpack(packed);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADD_ACCOUNTS;
    }

    @Override
    public Feature feature() {
        return AccountBatch.unpack(packed).entries().stream()
                        .anyMatch(entry -> entry.summary() != null)
                ? Feature.SUMMARIES
                : tag().feature;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeText(packed);
    }

    static RestoreAccountsCommand read(ByteReader in) {
        return new RestoreAccountsCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readText(AccountBatch.TEXT_CHARS_MAX, "accounts"));
    }
}
