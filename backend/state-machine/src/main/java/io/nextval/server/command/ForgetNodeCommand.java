package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readNodeId;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/**
 * Deletes the record of a node that has left all groups, and remembers that its data directory was
 * removed. Does nothing if another directory has the id by now, so it is idempotent.
 */
public record ForgetNodeCommand(String node, UUID incarnation) implements Command {

    public ForgetNodeCommand {
        Texts.check("node id", node, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.FORGET_NODE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeText(node);
        out.writeUuid(incarnation);
    }

    static ForgetNodeCommand read(ByteReader in) {
        return new ForgetNodeCommand(readNodeId(in), in.readUuid("incarnation"));
    }
}
