package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Records in a group's log that every node of the cluster reads a version. Idempotent. A node that
 * is older than the version cannot decode the command, and stops.
 */
public record SetClusterVersionCommand(int version) implements Command {
    public SetClusterVersionCommand {
        if (version < ClusterVersion.V0_3 || version > ClusterVersion.CURRENT) {
            throw new CommandFormatException("the cluster version " + version + " is unknown");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SET_CLUSTER_VERSION;
    }

    @Override
    public Feature feature() {
        return switch (version) {
            case ClusterVersion.V0_3 -> Feature.INVARIANTS;
            case ClusterVersion.V0_4 -> Feature.PROTECTION;
            case ClusterVersion.V0_5 -> Feature.SUMMARIES;
            default -> Feature.LEADER_BLOCKS;
        };
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(version);
    }

    static SetClusterVersionCommand read(ByteReader in) {
        return new SetClusterVersionCommand(CommandFields.readInt(in, "version"));
    }
}
