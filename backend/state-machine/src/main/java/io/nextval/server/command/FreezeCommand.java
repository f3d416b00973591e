package io.nextval.server.command;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Task;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * The first step of a {@link Task.Transfer}: the source group stops serving what it is to give
 * away. Only the end of the task lifts the freeze. Idempotent.
 *
 * @param userId the user who must own the renamed sequence; 0 for no check
 */
public record FreezeCommand(long task, Task.Transfer transfer, long userId) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.FREEZE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        TaskCodec.write(out, transfer);
        out.writeUnsigned(userId);
    }

    static FreezeCommand read(ByteReader in) {
        return new FreezeCommand(
                CommandFields.readTask(in),
                TaskCodec.readTransfer(in),
                in.readUpTo(Privileges.USER_ID_MAX, "user id"));
    }
}
