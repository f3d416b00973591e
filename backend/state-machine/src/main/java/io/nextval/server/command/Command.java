package io.nextval.server.command;

import io.nextval.server.command.value.Target;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * A request to the replicated state of a group. Each command is one immutable record, with a row in
 * {@link CommandTag}.
 *
 * <p>A constructor throws {@code CommandFormatException} for a value that a log entry cannot carry,
 * so that one bad request never spoils the entry that it would share with others.
 */
public interface Command {
    /** Identifies the command and its layout in a log entry. */
    CommandTag tag();

    /** What every replica must support before a leader may propose the command. */
    default Feature feature() {
        return tag().feature;
    }

    /** Which groups apply the command. */
    default GroupKind groupKind() {
        return tag().groupKind;
    }

    /** Writes what follows the tag and the length. */
    void writeBody(ByteWriter out);

    /** The one sequence that the command names; null if there is no such sequence. */
    default @Nullable Target target() {
        return null;
    }

    /** Whether the command may take kilobytes. Only a few of these share a log entry. */
    default boolean isLarge() {
        return tag().isLarge;
    }

    /** Whether the command may move a sequence back or drop it, which recovery must allow for. */
    default boolean mayRewind() {
        return tag().mayRewind;
    }

    /** The command inside an {@link AsUserCommand}; any other command returns itself. */
    default Command withoutUser() {
        return this;
    }

    /** A command that is executed once per request id, however often it is in the log. */
    interface Ticketed extends Command {
        Ticket ticket();
    }

    /** A command about one sequence, by name. */
    interface OnSequence extends Command {
        String schema();

        String name();

        @Override
        default Target target() {
            return new Target(schema(), name());
        }
    }
}
