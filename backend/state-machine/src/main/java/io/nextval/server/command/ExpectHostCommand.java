package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Announces a host from which a node will join, so that the nodes accept its certificate. */
public record ExpectHostCommand(Ticket ticket, String host) implements Command.Ticketed {

    public ExpectHostCommand {
        Texts.check("host", host, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.EXPECT_HOST;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(host);
    }

    static ExpectHostCommand read(ByteReader in) {
        return new ExpectHostCommand(
                readTicket(in), in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "host"));
    }
}
