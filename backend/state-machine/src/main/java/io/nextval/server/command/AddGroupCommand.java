package io.nextval.server.command;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;
import java.util.List;

/**
 * Records the next sequencer group, which every node then creates. Ignored unless the number is the
 * next one, so all nodes create the group with the same voters.
 *
 * @param voters the peer ids of the group's first voters
 */
public record AddGroupCommand(int group, List<String> voters) implements Command {

    /** A node's id, and the id of its data directory. */
    private static final int PEER_BYTES_MAX = 2 * CommandLimits.NODE_TEXT_BYTES_MAX;

    public AddGroupCommand {
        voters = List.copyOf(voters);
        voters.forEach(voter -> Texts.check("peer id", voter, PEER_BYTES_MAX));
    }

    /** Reads the voters from a command or a snapshot. */
    public static List<String> readVoters(ByteReader in) {
        String[] voters = new String[in.readCount(CommandLimits.TASK_NAMES_MAX, 1, "voter count")];
        Arrays.setAll(voters, i -> in.readText(PEER_BYTES_MAX, "peer id"));
        return List.of(voters);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ADD_GROUP;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(group);
        TaskCodec.writeNames(out, voters);
    }

    static AddGroupCommand read(ByteReader in) {
        return new AddGroupCommand(CommandFields.readInt(in, "group"), readVoters(in));
    }
}
