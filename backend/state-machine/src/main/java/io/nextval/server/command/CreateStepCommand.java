package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTask;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Privileges;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/**
 * One group's part of {@link io.nextval.server.command.value.Task.CreateSequences}. The first phase
 * locks and reports the names that are free; the second creates the sequences. Idempotent.
 *
 * <p>It declares no feature: all nodes were asked before the transaction began, and one of them may
 * be down by now.
 *
 * @param finish false for the first phase, true for the second
 * @param owner the owner of the sequences; 0 for none
 * @param sequences those whose slots this group owns
 */
public record CreateStepCommand(long task, boolean finish, long owner, List<NewSequence> sequences)
        implements Command {

    public CreateStepCommand {
        sequences = List.copyOf(sequences);
        if (sequences.size() > CommandLimits.TASK_NAMES_MAX) {
            throw new CommandFormatException(
                    "more than " + CommandLimits.TASK_NAMES_MAX + " sequences to create");
        }
    }

    /** The second step with the same sequences. */
    public CreateStepCommand finished() {
        return new CreateStepCommand(task, true, owner, sequences);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.CREATE_STEP;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        out.writeBoolean(finish);
        out.writeUnsigned(owner);
        TaskCodec.writeNew(out, sequences);
    }

    static CreateStepCommand read(ByteReader in) {
        return new CreateStepCommand(
                readTask(in),
                in.readBoolean("finish"),
                in.readUpTo(Privileges.USER_ID_MAX, "user id"),
                TaskCodec.readNew(in));
    }
}
