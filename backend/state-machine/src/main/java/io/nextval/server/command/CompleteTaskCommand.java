package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTask;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Records that all groups have finished a cross-group transaction. Idempotent. */
public record CompleteTaskCommand(long task) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.COMPLETE_TASK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
    }

    static CompleteTaskCommand read(ByteReader in) {
        return new CompleteTaskCommand(readTask(in));
    }
}
