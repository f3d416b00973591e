package io.nextval.server.command;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Encodes and decodes a node's record for log entries and snapshots. Stateless. */
public final class NodeCodec {
    private NodeCodec() {}

    public static void write(ByteWriter out, NodeRecord node) {
        out.writeText(node.id());
        out.writeUuid(node.incarnation());
        out.writeText(node.raftAddress());
        out.writeText(node.clientHost());
        out.writeUnsigned(node.clientPort());
        out.writeText(node.httpAddress());
    }

    public static NodeRecord read(ByteReader in) {
        int max = CommandLimits.NODE_TEXT_BYTES_MAX;
        return new NodeRecord(
                in.readText(max, "node id"),
                in.readUuid("incarnation"),
                in.readText(max, "raft address"),
                in.readText(max, "client host"),
                (int) in.readUpTo(65_535, "client port"),
                in.readText(max, "http address"));
    }
}
