package io.nextval.server.cli.recovery;

import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The newest state that the surviving nodes have of each group, made ready to go on as a cluster of
 * one of them. No directory changes before {@link #write}. One thread.
 */
public final class Recovery {
    private static final String REASON = "margin of nextval recover";

    private final StoppedNode node;
    private final Map<String, StoppedNode> survivors = new TreeMap<>();
    private final Map<Integer, String> sources = new TreeMap<>();
    private final List<OfflineGroup> groups = new ArrayList<>();
    private final List<RecoveryMargin> moves = new ArrayList<>();
    private final List<CounterMargin> counterMoves = new ArrayList<>();
    private final Set<String> dropped = new TreeSet<>();
    private final Map<Integer, FileTime> onlySnapshots = new TreeMap<>();
    private final Set<String> schemas;
    private final List<String> others;
    private FileTime lastWritten = FileTime.fromMillis(0);

    /**
     * Reads all groups, and moves their sequences on.
     *
     * @param node whose directory becomes that of the new cluster
     * @param retired the other survivors, or copies of their directories; only read
     * @param margin how many numbers of each sequence none of these nodes may have heard of
     * @throws StartupException if a directory is damaged, not retired, or of another cluster
     */
    public Recovery(StoppedNode node, List<StoppedNode> retired, long margin) {
        this.node = node;
        retired.forEach(this::addSurvivor);
        List<Replay> replays = new ArrayList<>();
        Map<Long, Boolean> decisions = new HashMap<>();
        for (int group = 0; group < node.groups(); group++) {
            Replay replay = newest(group);
            replays.add(replay);
            decisions.putAll(replay.decisions());
            groups.add(new OfflineGroup(replay.state()));
        }
        this.others =
                groups.get(0).state().nodes().stream()
                        .map(NodeRecord::id)
                        .filter(id -> !id.equals(node.id()))
                        .toList();
        GroupReconciler reconciler = new GroupReconciler(groups);
        HostPort address = node.address(); // each start tells the catalog anew
        reconciler.replaceNodes(
                new NodeRecord(
                        node.id(),
                        node.newIncarnation(),
                        address.toString(),
                        address.host(),
                        0,
                        ""));
        reconciler.endTasks(decisions);
        reconciler.skipIds();
        this.schemas = reconciler.createSchemas();
        for (int group = 1; group < node.groups(); group++) {
            move(groups.get(group), replays.get(group), margin);
        }
        moves.sort(Comparator.comparing(RecoveryMargin::name));
        counterMoves.sort(Comparator.comparing(CounterMargin::name));
    }

    /** A survivor that could start again could form a quorum, and issue the same numbers. */
    private void addSurvivor(StoppedNode other) {
        String problem;
        if (!other.clusterId().equals(node.clusterId())) {
            problem = "belongs to another cluster; correct --with";
        } else if (other.id().equals(node.id()) || survivors.containsKey(other.id())) {
            problem = "is given twice; give one directory for each node";
        } else if (!other.retired()) {
            problem =
                    "is not retired and could start again; run nextval recover --retire on that"
                            + " node, then copy its directory again";
        } else {
            survivors.put(other.id(), other);
            return;
        }
        throw new StartupException(
                StartupException.EXIT_DATA,
                "node " + other.id() + " in " + other.raft().getParent() + " " + problem);
    }

    /** One node's copy of a group. */
    private record Copy(String node, Replay replay, FileTime written, boolean hasLog) {}

    private Replay newest(int group) {
        Copy newest = read(node, group);
        for (StoppedNode other : survivors.values()) {
            Copy copy = read(other, group);
            newest = Replay.isNewer(copy.replay().end(), newest.replay().end()) ? copy : newest;
        }
        sources.put(group, newest.node());
        lastWritten = newest.written().compareTo(lastWritten) > 0 ? newest.written() : lastWritten;
        if (!newest.hasLog()) {
            onlySnapshots.put(group, newest.written());
        }
        return newest.replay();
    }

    private static Copy read(StoppedNode from, int group) {
        StoredGroup stored = new StoredGroup(from.raft(), from.clusterId(), group);
        try {
            FileTime written = stored.lastWritten();
            return new Copy(from.id(), Replay.of(stored, group), written, stored.hasLog());
        } catch (IOException | RuntimeException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "group " + group + " in " + from.raft() + " cannot be read: " + e.getMessage(),
                    e);
        }
    }

    private void move(OfflineGroup group, Replay replay, long margin) {
        for (SequenceInfo now : group.state().sequenceInfos()) {
            SequenceInfo furthest = replay.furthest(now);
            if (now.counters() != null) {
                continue;
            }
            RecoveryMargin move = RecoveryMargin.of(now, furthest, margin);
            // Not by setval, which would forget the numbers of its keys.
            Answer answer = group.moveOn(now.fullName(), move.to(), REASON);
            if (!(answer instanceof Answer.Granted)) {
                throw new IllegalStateException(move.name() + " cannot be advanced: " + answer);
            }
            moves.add(move);
        }
        group.stampNow();
        for (CounterList list : group.state().sequenceList().counters(name -> true)) {
            CounterMargin move =
                    new CounterMargin(list, replay.earlierCounters(list.sequence().fullName()));
            move.apply(group, margin, REASON);
            counterMoves.add(move);
        }
        for (SequenceName name : replay.dropped().keySet()) {
            dropped.add(name.qualified());
        }
    }

    /** The other nodes that the cluster had; none if this one was alone. */
    public List<String> others() {
        return others;
    }

    /** Those of {@link #others} that are not known to be retired. */
    public List<String> lost() {
        return others.stream().filter(id -> !survivors.containsKey(id)).toList();
    }

    /** The node whose log is used, by group; empty if only one directory was read. */
    Map<Integer, String> sources() {
        return survivors.isEmpty() ? Map.of() : sources;
    }

    /** Whether a sequence has NEW COUNTERS SKIP in effect. */
    public boolean skipsInNewCounters() {
        return counterMoves.stream().anyMatch(move -> move.skip() > 0);
    }

    /** The sequences that have counters, by schema and name. */
    List<CounterMargin> counterMoves() {
        return counterMoves;
    }

    /** All other sequences, by schema and name. */
    List<RecoveryMargin> moves() {
        return moves;
    }

    /** Sequences that one of the last entries dropped, so that it may not have counted. */
    Set<String> dropped() {
        return dropped;
    }

    /** Schemas that were made again for the sequences in them. */
    Set<String> schemas() {
        return schemas;
    }

    /** Groups of which nothing is known behind a snapshot, and when that was written. */
    Map<Integer, FileTime> onlySnapshots() {
        return onlySnapshots;
    }

    /** When the newest entry was written, as the files say. */
    FileTime lastWritten() {
        return lastWritten;
    }

    /**
     * Makes the directory that of a cluster of one node.
     *
     * @return where the old groups are kept
     */
    public Path write() {
        return node.exchange(this::create);
    }

    private void create(Path raft, UUID clusterId) throws IOException {
        for (OfflineGroup group : groups) {
            GroupState state = group.state();
            new StoredGroup(raft, clusterId, state.group())
                    .create(node.id(), node.address(), state);
        }
    }
}
