package io.nextval.server.cli.recovery;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What one directory knows of a group: its state after every entry of its log.
 *
 * <p><b>Entries that nobody may have committed.</b> A leader has a few entries under way, and
 * begins only when all before its own are committed; so all but the last few of a log are. If one
 * of those puts a sequence back, the cluster may have gone on without it, and from where the
 * sequence was before. So {@link #furthest} remembers that place, and whoever goes on from there is
 * right in both cases.
 */
final class Replay {
    /** A leader's proposer has two under way, and each node some of its own. */
    private static final int UNSURE_ENTRIES = 64;

    private final Deque<Batch> last = new ArrayDeque<>();
    private final Map<SequenceName, SequenceInfo> furthest = new HashMap<>();
    private final Map<SequenceName, List<CounterList>> earlierCounters = new HashMap<>();
    private final Map<Long, Boolean> decisions = new HashMap<>();
    private GroupState state;
    private LogEnd end = LogEnd.NONE;

    private Replay(int group) {
        state = GroupState.empty(group);
    }

    /**
     * Reads the group.
     *
     * @throws IOException if its files are damaged or not whole
     */
    static Replay of(StoredGroup stored, int group) throws IOException {
        Replay replay = new Replay(group);
        replay.end = stored.read(replay::begin, replay::add);
        for (Batch batch : replay.last) {
            if (batch.commands().stream().anyMatch(Command::mayRewind)) {
                replay.remember();
            }
            replay.apply(batch);
        }
        return replay;
    }

    private void begin(GroupState snapshot) {
        state = snapshot;
    }

    private void add(Batch batch) {
        last.add(batch);
        if (last.size() > UNSURE_ENTRIES) {
            apply(last.remove());
        }
    }

    private void apply(Batch batch) {
        state.apply(batch);
        TaskInfo task = state.currentTask();
        if (task != null && task.decided()) {
            decisions.put(task.id(), task.commit());
        }
    }

    private void remember() {
        for (CounterList list : state.sequenceList().counters(name -> true)) {
            earlierCounters
                    .computeIfAbsent(list.sequence().fullName(), name -> new ArrayList<>())
                    .add(list);
        }
        for (SequenceInfo info : state.sequenceInfos()) {
            furthest.merge(
                    new SequenceName(info.schema(), info.name()),
                    info,
                    (a, b) -> isFurther(a, b) ? a : b);
        }
    }

    private static boolean isFurther(SequenceInfo a, SequenceInfo b) {
        if (a.lastValue() == b.lastValue()) {
            return a.isCalled() && !b.isCalled();
        }
        boolean ascending = b.definition().increment() > 0;
        return ascending == (a.lastValue() > b.lastValue());
    }

    /**
     * Compares two logs of one group as a Raft election does. Length alone would prefer the
     * uncommitted entries of a deposed leader to the committed ones of its successor.
     */
    static boolean isNewer(LogEnd one, LogEnd other) {
        return one.term() != other.term() ? one.term() > other.term() : one.index() > other.index();
    }

    LogEnd end() {
        return end;
    }

    GroupState state() {
        return state;
    }

    /** Whether each task was carried out that the log decided on, by the task's id. */
    Map<Long, Boolean> decisions() {
        return decisions;
    }

    /** The same sequence, or where it may be further if its last change was never committed. */
    SequenceInfo furthest(SequenceInfo info) {
        SequenceInfo before = furthest.remove(new SequenceName(info.schema(), info.name()));
        return before == null || info.definition().cycle() || !isFurther(before, info)
                ? info
                : before;
    }

    /** The counters of a sequence before each of the last entries that may have moved one back. */
    List<CounterList> earlierCounters(SequenceName name) {
        return earlierCounters.getOrDefault(name, List.of());
    }

    /** Sequences that were there before the last entries, and which {@link #furthest} never met. */
    Map<SequenceName, SequenceInfo> dropped() {
        return furthest;
    }
}
