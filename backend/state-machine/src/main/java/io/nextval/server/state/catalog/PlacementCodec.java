package io.nextval.server.state.catalog;

import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.CommandLimits;
import io.nextval.server.command.Task;
import io.nextval.server.command.TaskCodec;
import io.nextval.server.state.Slots;
import io.nextval.server.state.StateLimits;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** The {@link Placement} in a snapshot, without the slot map. Stateless. */
final class PlacementCodec {
    private static final int REFUSAL_BYTES_MAX = 1024;

    private PlacementCodec() {}

    static void write(ByteWriter out, Placement placement) {
        out.writeUnsigned(placement.groups());
        out.writeUnsigned(placement.wantedGroups());
        out.writeBoolean(placement.fixed());
        out.writeText(placement.leaderZone());
        out.writeUnsigned(placement.transfers());
        for (int group = 1; group <= placement.groups(); group++) {
            TaskCodec.writeNames(out, placement.firstVoters(group));
        }
        out.writeUnsigned(placement.moves().size());
        for (MoveInfo move : placement.moves()) {
            out.writeUnsigned(move.id());
            TaskCodec.write(out, move.move());
            out.writeUnsigned(move.sequences());
            out.writeSigned(move.wallMillis());
            out.writeText(move.refusal());
        }
    }

    static void read(ByteReader in, Placement placement) {
        int groups = in.readCount(Slots.COUNT, 1, "group count");
        in.require(groups >= placement.groups(), "slots of a group that does not exist,");
        placement.restore(
                groups,
                (int) in.readUpTo(Slots.COUNT, "wanted groups"),
                in.readBoolean("are the groups fixed"),
                in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "leader zone"),
                in.readUpTo(Long.MAX_VALUE, "transfer count"));
        for (int group = 1; group <= groups; group++) {
            placement.putFirstVoters(group, AddGroupCommand.readVoters(in));
        }
        int moves = in.readCount(StateLimits.MOVES_MAX, 9, "move count");
        for (int i = 0; i < moves; i++) {
            long id = in.readUpTo(Long.MAX_VALUE, "task id");
            if (!(TaskCodec.read(in) instanceof Task.MoveSlots move)) {
                throw in.fail("a move that moved no slots,");
            }
            placement.addMove(
                    new MoveInfo(
                            id,
                            move,
                            in.readUpTo(Long.MAX_VALUE, "moved sequences"),
                            in.readSigned("time of a move"),
                            in.readText(REFUSAL_BYTES_MAX, "refusal of a move")));
        }
    }
}
