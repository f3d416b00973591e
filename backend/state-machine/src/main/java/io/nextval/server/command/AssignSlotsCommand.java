package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readInt;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.wire.SlotRun;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;
import java.util.List;

/** Assigns every slot to its first group. Does nothing once there is a slot map. */
public record AssignSlotsCommand(List<SlotRun> runs) implements Command {

    public AssignSlotsCommand {
        runs = List.copyOf(runs);
        if (runs.size() > CommandLimits.SLOT_RUNS_MAX) {
            throw new CommandFormatException(
                    runs.size()
                            + " slot runs are more than the limit of "
                            + CommandLimits.SLOT_RUNS_MAX);
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ASSIGN_SLOTS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeUnsigned(runs.size());
        for (SlotRun run : runs) {
            out.writeSigned(run.firstSlot());
            out.writeSigned(run.lastSlot());
            out.writeSigned(run.group());
        }
    }

    static AssignSlotsCommand read(ByteReader in) {
        SlotRun[] runs =
                new SlotRun[in.readCount(CommandLimits.SLOT_RUNS_MAX, 3, "slot run count")];
        for (int i = 0; i < runs.length; i++) {
            runs[i] =
                    new SlotRun(
                            readInt(in, "first slot"),
                            readInt(in, "last slot"),
                            readInt(in, "group"));
        }
        return new AssignSlotsCommand(Arrays.asList(runs));
    }
}
