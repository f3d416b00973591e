package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Restores idempotency keys with their numbers. A key that has a number keeps it.
 *
 * @param packed see {@link PackedKeys}
 */
public record AddKeysCommand(Ticket ticket, String schema, String name, String packed)
        implements Command.Ticketed, Command.OnSequence {

    public AddKeysCommand {
        Texts.checkSequence(schema, name);
        PackedKeys.check(packed);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADD_KEYS;
    }

    @Override
    public Feature feature() {
        return PackedKeys.isTagged(packed) ? Feature.STAMPS : Feature.KEYS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeText(packed);
    }

    static AddKeysCommand read(ByteReader in) {
        return new AddKeysCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                in.readText(PackedKeys.TEXT_CHARS_MAX, "keys"));
    }
}
