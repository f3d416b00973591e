package io.nextval.server.state.catalog;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.KnownNode;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/**
 * Reads and writes the membership section of a snapshot, which has all data about nodes except
 * their records; see {@link SnapshotFormat}. Stateless.
 */
final class NodesCodec {
    private NodesCodec() {}

    static void write(ByteWriter out, Nodes nodes) {
        out.writeUnsigned(nodes.replicas());
        for (KnownNode node : nodes.list()) {
            out.writeBoolean(node.joined());
            out.writeText(node.zone());
            out.writeBoolean(node.leaving());
            out.writeUnsigned(node.starts());
            UUID start = nodes.starts().get(node.record().id());
            if (start != null) {
                out.writeUuid(start);
            }
        }
        out.writeUnsigned(nodes.removed().size());
        nodes.removed()
                .forEach(
                        (incarnation, id) -> {
                            out.writeUuid(incarnation);
                            out.writeText(id);
                        });
        out.writeUnsigned(nodes.expected().list().size());
        nodes.expected().list().forEach(out::writeText);
    }

    /** Reads the section. The nodes' records must have been read before. */
    static void read(ByteReader in, Nodes nodes) {
        int replicas = (int) in.readUpTo(Integer.MAX_VALUE, "replicas");
        in.require(Replicas.isValid(replicas), replicas + " replicas,");
        nodes.setReplicas(replicas);
        boolean leaving = false;
        for (KnownNode known : nodes.list()) {
            KnownNode node =
                    new KnownNode(
                            known.record(),
                            in.readBoolean("joined"),
                            in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "zone"),
                            in.readBoolean("leaving"),
                            in.readUpTo(Long.MAX_VALUE, "starts"));
            in.require(!leaving || !node.leaving(), "two nodes that are leaving,");
            leaving |= node.leaving();
            nodes.put(node);
            if (node.starts() > 0) {
                nodes.starts().put(node.record().id(), in.readUuid("start"));
            }
        }
        int removed = in.readCount(StateLimits.REMOVED_NODES_MAX, 17, "removed node count");
        for (int i = 0; i < removed; i++) {
            UUID incarnation = in.readUuid("incarnation");
            String id = in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "node id");
            in.require(
                    !nodes.removed().containsKey(incarnation),
                    "removed node \"" + id + "\" is there twice,");
            nodes.putRemoved(incarnation, id);
        }
        nodes.publishRemoved();
        int expected = in.readCount(StateLimits.EXPECTED_HOSTS_MAX, 1, "expected host count");
        for (int i = 1; i <= expected; i++) {
            nodes.expected().add(in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "host"));
            in.require(nodes.expected().list().size() == i, "an expected host is there twice,");
        }
    }
}
