package io.nextval.server.state.view;

import io.nextval.wire.SlotRun;

import java.util.List;
import java.util.Map;

/** The groups and the slot map of a catalog. A live view that follows the log. Thread-safe. */
public interface PlacementInfo {
    /** The slot map, by slot; empty before the cluster has one. */
    List<SlotRun> slots();

    /** How many sequencer groups exist, with or without slots. They are numbered from 1. */
    int groups();

    /** Groups 1 to this number should share the slots; 0 before there is a slot map. */
    int wantedGroups();

    /** Whether an operator has set {@link #wantedGroups}. */
    boolean fixed();

    /** The zone whose nodes should lead; empty for any. */
    String leaderZone();

    /** The peer ids with which a group starts; empty for a group from the bootstrap. */
    List<String> firstVoters(int group);

    /** The latest slot moves, the oldest first. */
    List<MoveInfo> moves();

    /** Why the cluster gave slots to each group that it added by itself, ascending by group. */
    Map<Integer, String> splits();

    /** How many slot moves and renames were ever committed. */
    long transfers();
}
