package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readDatabase;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Runs a command for an application that numbers the rows of another database. It is refused if the
 * applications of other databases would lose numbers or get duplicates.
 *
 * @param database identifies the database, also in messages
 * @param command creates, alters, sets or drops a sequence
 */
public record ForDatabaseCommand(String database, Ticketed command) implements Command.Ticketed {

    public ForDatabaseCommand {
        Texts.check("database", database, CommandLimits.NAME_BYTES_MAX);
        if (!(command instanceof CreateSequenceCommand
                || command instanceof AlterSequenceCommand
                || command instanceof SetValueCommand
                || command instanceof DropSequenceCommand)) {
            throw new CommandFormatException("the command is not allowed with FOR DATABASE");
        }
    }

    @Override
    public Ticket ticket() {
        return command.ticket();
    }

    @Override
    public CommandTag tag() {
        return CommandTag.FOR_DATABASE;
    }

    @Override
    public Feature feature() {
        return command.feature() == Feature.BASE ? Feature.DATABASES : command.feature();
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeText(database);
        CommandCodec.write(out, command);
    }

    static ForDatabaseCommand read(ByteReader in) {
        String database = readDatabase(in);
        CommandTag tag = CommandCodec.readTag(in);
        boolean allowed =
                switch (tag) {
                    case CREATE_SEQUENCE,
                            CREATE_SEQUENCE_IN,
                            ALTER_SEQUENCE,
                            SET_VALUE,
                            DROP_SEQUENCE ->
                            true;
                    default -> false;
                };
        in.require(allowed, "tag " + tag.number() + " is not allowed with FOR DATABASE,");
        return new ForDatabaseCommand(database, (Ticketed) CommandCodec.readBody(in, tag));
    }

    @Override
    public @Nullable Target target() {
        return command.target();
    }
}
