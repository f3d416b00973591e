package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTask;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * The second phase of a cross-group transaction: if {@code commit}, drops what was locked, changes
 * its grants, or completes a {@link io.nextval.server.command.value.Task.Transfer}. Releases the
 * locks. Idempotent.
 */
public record FinishTaskCommand(long task, boolean commit) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.FINISH_TASK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        out.writeBoolean(commit);
    }

    static FinishTaskCommand read(ByteReader in) {
        return new FinishTaskCommand(readTask(in), in.readBoolean("commit"));
    }
}
