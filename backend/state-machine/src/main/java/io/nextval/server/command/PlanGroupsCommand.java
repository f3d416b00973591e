package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Sets how many groups should own slots, unless an operator has fixed the number. Only release
 * 0.2.0 writes it. Idempotent.
 */
public record PlanGroupsCommand(int groups) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.PLAN_GROUPS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(groups);
    }

    static PlanGroupsCommand read(ByteReader in) {
        return new PlanGroupsCommand(CommandFields.readInt(in, "groups"));
    }
}
