package io.nextval.server.state.catalog;

import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Which groups exist, which of them owns each slot, and where the operator wants them. Changed by
 * the applying thread only; the accessors are thread-safe.
 *
 * <p>A group is never deleted. One that has lost all its slots still answers the retries of its
 * clients, and gets slots again when the cluster grows.
 */
public final class Placement implements PlacementInfo {
    private volatile List<SlotRun> slots = List.of();
    private volatile int groups;
    private volatile int wanted;
    private volatile boolean fixed;
    private volatile String leaderZone = "";
    private volatile Map<Integer, List<String>> firstVoters = Map.of();
    private volatile List<MoveInfo> moves = List.of();
    private volatile Map<Integer, String> splits = Map.of();
    private volatile long transfers;
    private long wallMillis;

    @Override
    public List<SlotRun> slots() {
        return slots;
    }

    @Override
    public int groups() {
        return groups;
    }

    @Override
    public int wantedGroups() {
        return wanted;
    }

    @Override
    public boolean fixed() {
        return fixed;
    }

    @Override
    public String leaderZone() {
        return leaderZone;
    }

    @Override
    public List<String> firstVoters(int group) {
        return firstVoters.getOrDefault(group, List.of());
    }

    @Override
    public List<MoveInfo> moves() {
        return moves;
    }

    @Override
    public Map<Integer, String> splits() {
        return splits;
    }

    @Override
    public long transfers() {
        return transfers;
    }

    /** Sets the wall-clock time of the entry that is applied. */
    public void at(long millis) {
        wallMillis = millis;
    }

    public Answer assign(List<SlotRun> runs) {
        if (!slots.isEmpty()) {
            return Answers.unchanged("the slots were assigned before");
        }
        List<SlotRun> sorted = SlotRuns.sorted(runs);
        String problem = SlotRuns.problemOf(sorted);
        if (problem != null) {
            return Refusals.badSlots(problem);
        }
        if (groups == 0) {
            groups = sorted.stream().mapToInt(SlotRun::group).max().orElse(0);
            wanted = fixed ? wanted : groups;
        }
        slots = sorted;
        return Answers.DONE;
    }

    public Answer addGroup(int group, List<String> voters) {
        if (slots.isEmpty()
                || group != groups + 1
                || group > StateLimits.GROUPS_MAX
                || voters.isEmpty()) {
            return Answers.unchanged("group " + group + " cannot be added");
        }
        putFirstVoters(group, voters);
        groups = group;
        return Answers.DONE;
    }

    public Answer plan(int number) {
        if (!fixed && !slots.isEmpty() && number >= 1 && number <= StateLimits.GROUPS_MAX) {
            wanted = number;
        }
        return Answers.DONE;
    }

    public Answer split(int number, String reason) {
        if (!fixed
                && !slots.isEmpty()
                && number == wanted + 1
                && number <= StateLimits.GROUPS_MAX) {
            wanted = number;
            putSplit(number, reason);
        }
        return Answers.DONE;
    }

    void putSplit(int group, String reason) {
        Map<Integer, String> all = new TreeMap<>(splits);
        all.put(group, reason);
        splits = Collections.unmodifiableMap(all);
    }

    public Answer setGroups(int number, boolean isFixed, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedCluster();
        } else if (number < 1 || number > StateLimits.GROUPS_MAX) {
            return Refusals.badGroups(number);
        }
        fixed = isFixed;
        wanted = number;
        splits = Collections.unmodifiableMap(new TreeMap<>(splits).headMap(number, true));
        return Answers.DONE;
    }

    public Answer setLeaderZone(String zone, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedCluster();
        }
        leaderZone = zone;
        return Answers.DONE;
    }

    /** Whether the source owns all slots of the move, and the target exists. */
    boolean allows(Task.MoveSlots move) {
        return move.to() <= groups
                && IntStream.rangeClosed(move.firstSlot(), move.lastSlot())
                        .allMatch(slot -> Slots.owner(slots, slot) == move.from());
    }

    /** Records the decision on a transfer. This is the moment at which slots change their owner. */
    void decided(long id, Task.Transfer transfer, List<Finding> findings, boolean commit) {
        transfers = commit ? transfers + 1 : transfers;
        if (transfer instanceof Task.MoveSlots move) {
            if (commit) {
                slots = SlotRuns.moved(slots, move);
            }
            long sequences =
                    findings.isEmpty()
                            ? 0
                            : TaskFinding.MoveSlots.of(findings.get(0)).copiedSequences();
            addMove(
                    new MoveInfo(
                            id,
                            move,
                            sequences,
                            wallMillis,
                            commit ? "" : TaskDecision.refusalOfMove(findings)));
        }
    }

    /**
     * Replaces the groups and the slot map during an offline recovery. The new cluster has all
     * these groups from its bootstrap.
     */
    public void recover(int existing, List<SlotRun> map) {
        groups = existing;
        firstVoters = Map.of();
        slots = SlotRuns.sorted(map);
    }

    void addMove(MoveInfo move) {
        List<MoveInfo> latest = new ArrayList<>(moves);
        latest.add(move);
        moves =
                List.copyOf(
                        latest.subList(
                                Math.max(0, latest.size() - StateLimits.MOVES_MAX), latest.size()));
    }

    void putFirstVoters(int group, List<String> voters) {
        Map<Integer, List<String>> all = new HashMap<>(firstVoters);
        all.put(group, voters);
        firstVoters = Map.copyOf(all);
    }

    void restore(int existing, int wantedGroups, boolean isFixed, String zone, long committed) {
        groups = existing;
        wanted = wantedGroups;
        fixed = isFixed;
        leaderZone = zone;
        transfers = committed;
    }
}
