package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;

import java.util.List;

/**
 * One log entry: the commands a group's leader gathered, in the order in which they are applied.
 *
 * @param logTimeMillis the leader's log time; the group's log time never decreases
 * @param wallMillis the leader's clock, in milliseconds since 1970, which accounts record and
 *     nothing else depends on; 0 while some node may be unable to read it
 * @param commands at most {@link CommandLimits#BATCH_COMMANDS_MAX}
 */
public record Batch(long logTimeMillis, long wallMillis, List<Command> commands) {
    /**
     * Copies the list.
     *
     * @throws CommandFormatException if there are too many commands
     */
    public Batch {
        commands = List.copyOf(commands);
        if (!CommandLimits.isWallTime(wallMillis)) {
            throw new CommandFormatException("the time " + wallMillis + " is out of range");
        }
        if (commands.size() > CommandLimits.BATCH_COMMANDS_MAX) {
            throw new CommandFormatException(
                    commands.size()
                            + " commands in a batch are more than the limit of "
                            + CommandLimits.BATCH_COMMANDS_MAX);
        }
    }

    /** An entry without the wall-clock time, which every version can read. */
    public Batch(long logTimeMillis, List<Command> commands) {
        this(logTimeMillis, 0, commands);
    }

    /** Clamps a clock reading to the range of {@link #wallMillis}. */
    public static long stamp(long clockMillis) {
        return Math.max(1, Math.min(clockMillis, CommandLimits.WALL_MILLIS_MAX));
    }
}
