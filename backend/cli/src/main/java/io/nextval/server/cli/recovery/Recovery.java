package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.consensus.raft.StoredGroup.Written;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Prepares a single-node cluster from the newest state that the surviving nodes have of each group.
 * No directory changes before {@link #write}. Not thread-safe.
 */
public final class Recovery {
    private final StoppedNode node;
    private final Map<String, StoppedNode> survivors = new TreeMap<>();
    private final Map<Integer, String> sources = new TreeMap<>();
    private final TransferHistory history = new TransferHistory();
    private final List<GroupState> older = new ArrayList<>();
    private final List<Integer> onlySnapshots = new ArrayList<>();
    private final RecoveredGroups groups;
    private final List<String> others;
    private final Map<Integer, Written> lastWritten = new TreeMap<>();

    /**
     * Reads all groups, applies the changes, and advances the sequences. A sequence with documents
     * continues directly after them.
     *
     * @param node the node whose directory becomes that of the new cluster
     * @param retired the other survivors, or copies of their directories; only read
     * @throws StartupException if a directory is damaged, not retired, or of another cluster, or if
     *     none has the state of some slot
     */
    public Recovery(
            StoppedNode node,
            List<StoppedNode> retired,
            PositionSources given,
            SequenceChanges changes) {
        this.node = node;
        retired.forEach(this::addSurvivor);
        List<Replay> replays = new ArrayList<>();
        for (Replay replay = newest(0); replay != null; replay = newest(replays.size())) {
            replays.add(replay);
        }
        this.others =
                replays.get(0).state().nodes().stream()
                        .map(NodeRecord::id)
                        .filter(id -> !id.equals(node.id()))
                        .toList();
        HostPort address = node.address(); // re-registered at each start
        NodeRecord survivor =
                new NodeRecord(
                        node.id(),
                        node.newIncarnation(),
                        address.toString(),
                        address.host(),
                        0,
                        "");
        Map<Integer, Instant> ends = new HashMap<>();
        lastWritten.forEach((group, written) -> ends.put(group, written.time()));
        // The command refuses a single node, so it must not ask for margins or documents first.
        PositionSources used =
                others.isEmpty()
                        ? new PositionSources(DocumentSources.NONE, null, MarginRule.exactly(0))
                        : given;
        this.groups =
                new RecoveredGroups(
                        replays,
                        older,
                        history,
                        survivor,
                        new RecoveredMargins(used, ends, Instant.now(), !others.isEmpty()),
                        changes);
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
    private record Copy(String node, Replay replay, Written written, boolean hasLog) {}

    /** Null if no survivor has the group. */
    private @Nullable Replay newest(int group) {
        Copy newest = read(node, group);
        Map<Long, GroupState> byVersion = new HashMap<>();
        for (StoppedNode other : survivors.values()) {
            Copy copy = read(other, group);
            if (newest == null || copy == null) {
                newest = newest == null ? copy : newest;
                continue;
            }
            boolean newer = Replay.isNewer(copy.replay().end(), newest.replay().end());
            GroupState behind = (newer ? newest : copy).replay().state();
            newest = newer ? copy : newest;
            // Only a state that lacks a task can have slots or names that the newest has lost.
            long version = SlotCopy.versionOf(newest.replay().state());
            byVersion.merge(
                    SlotCopy.versionOf(behind),
                    behind,
                    (a, b) -> a.appliedEntries() >= b.appliedEntries() ? a : b);
            byVersion.keySet().removeIf(known -> known >= version);
        }
        if (newest == null) {
            return null;
        }
        older.addAll(byVersion.values());
        sources.put(group, newest.node());
        lastWritten.put(group, newest.written());
        if (!newest.hasLog()) {
            onlySnapshots.add(group);
        }
        return newest.replay();
    }

    /** Null if the node has not created the group. It may have begun to create one more. */
    private @Nullable Copy read(StoppedNode from, int group) {
        StoredGroup stored = new StoredGroup(from.raft(), from.clusterId(), group);
        Optional<Path> mark = stored.divergenceMark();
        if (mark.isPresent()) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "group %s of node %s differs from a majority of its voters, so its positions may be wrong; recover without this node. If no other node or backup is left, delete %s, repeat the command, and check every sequence against your databases"
                            .formatted(group, from.id(), mark.get()));
        }
        try {
            if (group > from.groups() || (group == from.groups() && !stored.whole())) {
                return null;
            }
            Written written = stored.lastWritten();
            return new Copy(
                    from.id(), Replay.of(stored::read, group, history), written, stored.hasLog());
        } catch (IOException | RuntimeException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "group " + group + " in " + from.raft() + " cannot be read: " + e.getMessage(),
                    e);
        }
    }

    /** The other nodes of the old cluster; empty if it had only this one. */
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

    RecoveredGroups groups() {
        return groups;
    }

    /** The groups that have a snapshot but no log, so that all later entries are lost. */
    List<Integer> onlySnapshots() {
        return onlySnapshots;
    }

    /** When the last entry was written, by group. */
    Map<Integer, Written> lastWritten() {
        return lastWritten;
    }

    /**
     * Converts the data directory to that of a single-node cluster.
     *
     * @return where the old groups are kept
     */
    public Path write() {
        return node.exchange(this::create);
    }

    private int create(Path raft, UUID clusterId) throws IOException {
        for (GroupState state : groups.states()) {
            new StoredGroup(raft, clusterId, state.group())
                    .create(node.id(), node.address(), state);
        }
        return groups.states().size();
    }
}
