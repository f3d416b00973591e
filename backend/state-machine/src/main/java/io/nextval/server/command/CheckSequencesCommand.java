package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Checks all sequences of a group against {@link io.nextval.server.state.sequences.Invariants}, and
 * makes the group enforce them from this entry on. Idempotent.
 */
public record CheckSequencesCommand() implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.CHECK_SEQUENCES;
    }

    @Override
    public void writeBody(ByteWriter out) {}

    static CheckSequencesCommand read(ByteReader in) {
        return new CheckSequencesCommand();
    }
}
