package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readNodeId;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Marks a node as leaving. This cannot be undone. */
public record RemoveNodeCommand(Ticket ticket, String node) implements Command.Ticketed {

    public RemoveNodeCommand {
        Texts.check("node id", node, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.REMOVE_NODE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(node);
    }

    static RemoveNodeCommand read(ByteReader in) {
        return new RemoveNodeCommand(readTicket(in), readNodeId(in));
    }
}
