package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUserNames;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/** Drops users, all of them or none. Their ids are never reused. */
public record DropUserCommand(Ticket ticket, List<String> names, boolean ifExists)
        implements Command.Ticketed {

    public DropUserCommand {
        names = List.copyOf(names);
        Task.checkNames("user name", names);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.DROP_USER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeUnsigned(names.size());
        names.forEach(out::writeText);
        out.writeBoolean(ifExists);
    }

    static DropUserCommand read(ByteReader in) {
        return new DropUserCommand(readTicket(in), readUserNames(in), in.readBoolean("if exists"));
    }
}
