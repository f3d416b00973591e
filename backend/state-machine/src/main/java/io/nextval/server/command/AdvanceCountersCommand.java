package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.List;

/**
 * Moves several counters of a sequence forward, all of them or none. It creates an unknown counter
 * at exactly its position.
 */
public record AdvanceCountersCommand(
        Ticket ticket, String schema, String name, List<AdvanceCounters.Position> positions)
        implements Command.Ticketed, Command.OnSequence {
    public AdvanceCountersCommand {
        Texts.checkSequence(schema, name);
        positions = List.copyOf(positions);
        if (positions.size() > AdvanceCounters.POSITIONS_MAX) {
            throw new CommandFormatException(
                    "more than " + AdvanceCounters.POSITIONS_MAX + " counters at once");
        }
        positions.forEach(AdvanceCountersCommand::choice);
    }

    /** The counter to which a position applies. */
    public static CounterChoice choice(AdvanceCounters.Position position) {
        return new CounterChoice(position.series(), position.day());
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADVANCE_COUNTERS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandFields.writeTicket(out, ticket);
        CommandFields.writeName(out, schema, name);
        out.writeUnsigned(positions.size());
        for (AdvanceCounters.Position position : positions) {
            out.writeText(position.series());
            out.writeUnsigned(position.day());
            out.writeSigned(position.value());
            out.writeBoolean(position.called());
        }
    }

    static AdvanceCountersCommand read(ByteReader in) {
        Ticket ticket = CommandFields.readTicket(in);
        String schema = CommandFields.readSchema(in);
        String name = CommandFields.readSequence(in);
        int count = in.readCount(AdvanceCounters.POSITIONS_MAX, 4, "counter count");
        List<AdvanceCounters.Position> positions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            positions.add(
                    new AdvanceCounters.Position(
                            in.readText(Numbering.SERIES_BYTES_MAX, "series"),
                            (int) in.readUpTo(Days.MAX, "date"),
                            in.readSigned("value"),
                            in.readBoolean("is called")));
        }
        return new AdvanceCountersCommand(ticket, schema, name, positions);
    }
}
