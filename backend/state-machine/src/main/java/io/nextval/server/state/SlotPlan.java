package io.nextval.server.state;

import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Plans the moves that spread the slots evenly over some groups. Stateless. */
public final class SlotPlan {
    private SlotPlan() {}

    /**
     * The moves after which groups 1 to {@code groups} own equal shares and the others nothing. No
     * slot moves twice, and only groups above their share give any.
     */
    public static List<Task.MoveSlots> moves(List<SlotRun> map, int groups) {
        Map<Integer, Integer> surplus = new TreeMap<>();
        for (int group = 1; group <= groups; group++) {
            surplus.put(group, -share(group, groups));
        }
        for (SlotRun run : map) {
            surplus.merge(run.group(), run.lastSlot() - run.firstSlot() + 1, Integer::sum);
        }
        List<Task.MoveSlots> moves = new ArrayList<>();
        for (int i = map.size() - 1; i >= 0; i--) {
            SlotRun run = map.get(i);
            int last = run.lastSlot();
            for (int to = groups; to >= 1; to--) {
                int count =
                        Math.min(
                                last - run.firstSlot() + 1,
                                Math.min(
                                        surplus.getOrDefault(run.group(), 0),
                                        -surplus.getOrDefault(to, 0)));
                if (count > 0) {
                    moves.add(new Task.MoveSlots(last - count + 1, last, run.group(), to));
                    surplus.merge(run.group(), -count, Integer::sum);
                    surplus.merge(to, count, Integer::sum);
                    last -= count;
                }
            }
        }
        return moves;
    }

    /** The same split as at bootstrap, so that a new cluster has nothing to move. */
    private static int share(int group, int groups) {
        return group * Slots.COUNT / groups - (group - 1) * Slots.COUNT / groups;
    }
}
