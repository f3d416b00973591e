package io.nextval.server.command;

import io.nextval.server.command.value.Task;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Starts a slot move on behalf of the cluster itself. The catalog answers that it is busy while
 * another task is open, so the statements of users go first.
 */
public record BeginMoveCommand(Task.MoveSlots move) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.BEGIN_MOVE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        TaskCodec.write(out, move);
    }

    static BeginMoveCommand read(ByteReader in) {
        if (TaskCodec.read(in) instanceof Task.MoveSlots move) {
            return new BeginMoveCommand(move);
        }
        throw in.fail("a task that moves no slots,");
    }
}
