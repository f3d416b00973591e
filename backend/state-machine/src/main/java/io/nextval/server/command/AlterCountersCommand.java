package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.Days;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/**
 * Changes a setting that applies to all counters of a sequence.
 *
 * @param value a day of {@link Days}, a count, or for a quota also {@link
 *     AlterSequenceQuota#DEFAULT}
 */
public record AlterCountersCommand(
        Ticket ticket, String schema, String name, AlterCounters.Setting setting, long value)
        implements Command.Ticketed, Command.OnSequence {
    private static final List<AlterCounters.Setting> SETTINGS =
            List.of(AlterCounters.Setting.values());

    public AlterCountersCommand {
        Texts.checkSequence(schema, name);
        boolean possible =
                switch (setting) {
                    case CLOSE_BEFORE -> value != Days.NONE && Days.isValid(value);
                    case NEW_COUNTERS_SKIP -> value >= 0;
                    case QUOTA -> value >= AlterSequenceQuota.DEFAULT;
                };
        if (!possible) {
            throw new CommandFormatException(value + " is not a value of " + setting);
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ALTER_COUNTERS;
    }

    /** A smaller skip lowers the start of every counter that does not exist yet. */
    @Override
    public boolean mayRewind() {
        return setting == AlterCounters.Setting.NEW_COUNTERS_SKIP;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandFields.writeTicket(out, ticket);
        CommandFields.writeName(out, schema, name);
        out.writeByte(SETTINGS.indexOf(setting));
        out.writeSigned(value);
    }

    static AlterCountersCommand read(ByteReader in) {
        return new AlterCountersCommand(
                CommandFields.readTicket(in),
                CommandFields.readSchema(in),
                CommandFields.readSequence(in),
                SETTINGS.get(in.readByteUpTo(SETTINGS.size() - 1, "setting")),
                in.readSigned("value"));
    }
}
