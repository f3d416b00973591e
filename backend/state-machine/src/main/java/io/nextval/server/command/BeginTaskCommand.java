package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Queues a cross-group transaction, and returns its id. The catalog keeps the outcome until the
 * client acknowledges the request.
 */
public record BeginTaskCommand(Ticket ticket, Task task) implements Command.Ticketed {

    @Override
    public CommandTag tag() {
        return CommandTag.BEGIN_TASK;
    }

    @Override
    public Feature feature() {
        if (task instanceof Task.Transfer) {
            return Feature.STAMPS;
        }
        return task instanceof Task.CreateSequences ? Feature.CREATIONS : Feature.BASE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        TaskCodec.write(out, task);
    }

    static BeginTaskCommand read(ByteReader in) {
        return new BeginTaskCommand(readTicket(in), TaskCodec.read(in));
    }
}
