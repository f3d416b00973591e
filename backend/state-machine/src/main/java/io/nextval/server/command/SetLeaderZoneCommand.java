package io.nextval.server.command;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * {@code ALTER CLUSTER SET LEADER ZONE}.
 *
 * @param zone the zone whose nodes should lead; empty for any
 */
public record SetLeaderZoneCommand(Ticket ticket, String zone) implements Command.Ticketed {
    public SetLeaderZoneCommand {
        Texts.check("zone", zone, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_LEADER_ZONE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        CommandFields.writeTicket(out, ticket);
        out.writeText(zone);
    }

    static SetLeaderZoneCommand read(ByteReader in) {
        return new SetLeaderZoneCommand(
                CommandFields.readTicket(in),
                in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "zone"));
    }
}
