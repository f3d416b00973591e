package io.nextval.server.state.catalog;

import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.SplitCommand;
import io.nextval.server.command.TaskCodec;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** The {@link Placement} in a snapshot, without the slot map. Stateless. */
final class PlacementCodec {
    private static final int REFUSAL_BYTES_MAX = 1024;

    private PlacementCodec() {}

    static void write(ByteWriter out, int version, Placement placement) {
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
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            out.writeUnsigned(placement.splits().size());
            placement
                    .splits()
                    .forEach(
                            (group, reason) -> {
                                out.writeUnsigned(group);
                                out.writeText(reason);
                            });
        }
    }

    static void read(ByteReader in, int version, Placement placement) {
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
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            readSplits(in, placement);
        }
    }

    private static void readSplits(ByteReader in, Placement placement) {
        int before = 0;
        for (int left = in.readCount(StateLimits.GROUPS_MAX, 2, "split count"); left > 0; left--) {
            int group = (int) in.readUpTo(StateLimits.GROUPS_MAX, "group of a split");
            in.require(group > before, "a split out of order,");
            placement.putSplit(
                    group, in.readText(SplitCommand.REASON_BYTES_MAX, "reason of a split"));
            before = group;
        }
    }
}
