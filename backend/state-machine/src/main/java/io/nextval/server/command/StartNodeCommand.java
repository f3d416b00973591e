package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readNodeId;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/**
 * Records a start of a node. It is refused if the catalog knows a later start, or a different one
 * with the same count: the data directory is then a copy or a backup.
 *
 * @param starts how often the node has started with this data directory, including this time
 * @param start a random id of this start, which makes the command idempotent
 */
public record StartNodeCommand(String node, UUID incarnation, long starts, UUID start)
        implements Command {

    public StartNodeCommand {
        Texts.check("node id", node, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.START_NODE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeText(node);
        out.writeUuid(incarnation);
        out.writeSigned(starts);
        out.writeUuid(start);
    }

    static StartNodeCommand read(ByteReader in) {
        return new StartNodeCommand(
                readNodeId(in),
                in.readUuid("incarnation"),
                in.readSigned("starts"),
                in.readUuid("start"));
    }
}
