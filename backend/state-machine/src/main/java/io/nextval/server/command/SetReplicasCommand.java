package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readInt;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Replicas;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Sets the number of voters per group, as a value of {@link Replicas}. */
public record SetReplicasCommand(Ticket ticket, int replicas) implements Command.Ticketed {

    @Override
    public CommandTag tag() {
        return CommandTag.SET_REPLICAS;
    }

    @Override
    public Feature feature() {
        return replicas == Replicas.EXPLICIT_THREE ? Feature.REPLICAS : Feature.MEMBERS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeSigned(replicas);
    }

    static SetReplicasCommand read(ByteReader in) {
        return new SetReplicasCommand(readTicket(in), readInt(in, "replicas"));
    }
}
