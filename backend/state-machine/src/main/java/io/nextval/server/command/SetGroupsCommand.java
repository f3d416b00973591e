package io.nextval.server.command;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * {@code ALTER CLUSTER SET GROUPS}.
 *
 * @param groups how many groups should own slots
 * @param fixed false lets the cluster add groups by itself from now on
 */
public record SetGroupsCommand(Ticket ticket, int groups, boolean fixed)
        implements Command.Ticketed {

    @Override
    public CommandTag tag() {
        return CommandTag.SET_GROUPS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandFields.writeTicket(out, ticket);
        out.writeSigned(groups);
        out.writeBoolean(fixed);
    }

    static SetGroupsCommand read(ByteReader in) {
        return new SetGroupsCommand(
                CommandFields.readTicket(in),
                CommandFields.readInt(in, "groups"),
                in.readBoolean("are the groups fixed"));
    }
}
