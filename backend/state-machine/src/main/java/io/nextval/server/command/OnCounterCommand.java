package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Target;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Runs a command on one counter of its sequence. On a sequence without counters, the date has no
 * effect.
 *
 * @param asCode whether a draw of one number is answered with its text
 * @param command draws, sets, advances, settles, voids or forgets
 */
public record OnCounterCommand(CounterChoice choice, boolean asCode, Ticketed command)
        implements Command.Ticketed {
    public OnCounterCommand {
        if (!accepts(command.tag())) {
            throw new CommandFormatException("a command that no counter runs");
        } else if (asCode && !(command instanceof NextByNameCommand next && next.count() == 1)) {
            throw new CommandFormatException("a text is the answer to a draw of one number");
        }
    }

    /** Whether commands with this tag can run on a counter. */
    public static boolean accepts(CommandTag tag) {
        return switch (tag) {
            case NEXT, NEXT_BY_NAME, SET_VALUE, ADVANCE, END_NUMBERS, FORGET_NUMBERS -> true;
            default -> false;
        };
    }

    @Override
    public Ticket ticket() {
        return command.ticket();
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ON_COUNTER;
    }

    @Override
    public GroupKind groupKind() {
        return command.groupKind();
    }

    @Override
    public void writeBody(ByteWriter out) {
        choice.write(out);
        out.writeBoolean(asCode);
        CommandCodec.write(out, command);
    }

    static OnCounterCommand read(ByteReader in) {
        CounterChoice choice = CounterChoice.read(in);
        boolean asCode = in.readBoolean("as code");
        CommandTag tag = CommandCodec.readTag(in);
        in.require(accepts(tag), "a command that no counter runs,");
        return new OnCounterCommand(choice, asCode, (Ticketed) CommandCodec.readBody(in, tag));
    }

    @Override
    public @Nullable Target target() {
        return command.target();
    }

    @Override
    public boolean isLarge() {
        return command.isLarge();
    }

    @Override
    public boolean mayRewind() {
        return command.mayRewind();
    }
}
