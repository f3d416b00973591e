package io.nextval.server.command;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Records one of the initial nodes, or the new addresses of a node. */
public record RecordNodeCommand(NodeRecord node) implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.RECORD_NODE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        NodeCodec.write(out, node);
    }

    static RecordNodeCommand read(ByteReader in) {
        return new RecordNodeCommand(NodeCodec.read(in));
    }
}
