package io.nextval.server.command;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Records a node that has joined the cluster, or its new addresses and zone.
 *
 * @param zone its failure domain, such as a rack or a data center; may be empty
 */
public record AdmitNodeCommand(NodeRecord node, String zone) implements Command {

    public AdmitNodeCommand {
        Texts.check("zone", zone, CommandLimits.NODE_TEXT_BYTES_MAX);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADMIT_NODE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        NodeCodec.write(out, node);
        out.writeText(zone);
    }

    static AdmitNodeCommand read(ByteReader in) {
        return new AdmitNodeCommand(
                NodeCodec.read(in), in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "zone"));
    }
}
