package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUserNames;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/** Grants or revokes membership in pg_monitor. */
public record SetMonitorCommand(Ticket ticket, List<String> names, boolean member)
        implements Command.Ticketed {

    public SetMonitorCommand {
        names = List.copyOf(names);
        Task.checkNames("user name", names);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_MONITOR;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeUnsigned(names.size());
        names.forEach(out::writeText);
        out.writeBoolean(member);
    }

    static SetMonitorCommand read(ByteReader in) {
        return new SetMonitorCommand(readTicket(in), readUserNames(in), in.readBoolean("member"));
    }
}
