package io.nextval.server.cli.recovery;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.TaskInfo;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The state of a group after replaying the whole log in one data directory.
 *
 * <p><b>Entries that may be uncommitted.</b> A leader has only a few entries in flight, so all but
 * the last few of a log are committed. If one of those moves a sequence back, the cluster may have
 * continued without it. {@link #earlier} therefore has the positions before each such entry.
 */
final class Replay {
    /** A leader's proposer has two entries in flight, and each node adds a few of its own. */
    private static final int UNSURE_ENTRIES = 64;

    /** A group's log, see {@link io.nextval.server.consensus.raft.StoredGroup#read}. */
    interface Log {
        LogEnd read(Consumer<GroupState> snapshot, Consumer<Batch> entries) throws IOException;
    }

    private final TransferHistory history;
    private final Deque<Batch> last = new ArrayDeque<>();
    private final EarlierPositions earlier = new EarlierPositions();
    private final Map<Long, TaskInfo> tasks = new TreeMap<>();
    private GroupState state;
    private LogEnd end = LogEnd.NONE;

    private Replay(int group, TransferHistory history) {
        this.history = history;
        state = GroupState.empty(group);
    }

    /**
     * Reads the group.
     *
     * @param history receives the transfers that a sequencer group's log shows
     * @throws IOException if its files are damaged or incomplete
     */
    static Replay of(Log log, int group, TransferHistory history) throws IOException {
        Replay replay = new Replay(group, history);
        replay.end = log.read(replay::begin, replay::add);
        for (Batch batch : replay.last) {
            if (batch.commands().stream().anyMatch(Command::mayRewind)) {
                replay.earlier.add(replay.state, SlotCopy.versionOf(replay.state), name -> true);
            }
            replay.apply(batch);
        }
        history.atEnd(replay.state);
        return replay;
    }

    private void begin(GroupState snapshot) {
        state = snapshot;
        noteTask();
    }

    private void add(Batch batch) {
        last.add(batch);
        if (last.size() > UNSURE_ENTRIES) {
            apply(last.remove());
        }
    }

    private void apply(Batch batch) {
        history.beforeEntry(state, batch);
        state.apply(batch);
        noteTask();
    }

    private void noteTask() {
        TaskInfo task = state.currentTask();
        if (task != null) {
            tasks.put(task.id(), task);
        }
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

    /** The tasks that became current in the catalog's log, each in its last known state. */
    Collection<TaskInfo> tasks() {
        return tasks.values();
    }

    /** Whether each decided task was committed, by task id. */
    Map<Long, Boolean> decisions() {
        return tasks().stream()
                .filter(TaskInfo::decided)
                .collect(Collectors.toMap(TaskInfo::id, TaskInfo::commit));
    }

    /** The positions before each of the last entries that may have moved a sequence back. */
    EarlierPositions earlier() {
        return earlier;
    }
}
