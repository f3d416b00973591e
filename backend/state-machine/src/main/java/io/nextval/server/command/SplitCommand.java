package io.nextval.server.command;

import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Spreads the slots over one more group. Ignored if an operator has fixed the number of groups, or
 * if {@code groups} is not the next number, so a late or repeated command changes nothing.
 *
 * @param reason why the planner wants the group, for operators
 */
public record SplitCommand(int groups, String reason) implements Command {
    /** UTF-8 bytes of a reason. */
    public static final int REASON_BYTES_MAX = 1_024;

    public SplitCommand {
        Texts.check("reason", reason, REASON_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SPLIT;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(groups);
        out.writeText(reason);
    }

    static SplitCommand read(ByteReader in) {
        return new SplitCommand(
                CommandFields.readInt(in, "groups"), in.readText(REASON_BYTES_MAX, "reason"));
    }
}
