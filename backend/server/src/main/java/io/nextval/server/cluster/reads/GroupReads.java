package io.nextval.server.cluster.reads;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Linearizable reads that see each sequence exactly once, also during slot moves and renames.
 * Thread-safe; never waits. A future completes on a thread that must not block, and fails with
 * {@link GroupUnavailableException} if a group does not answer or a transfer is stuck.
 *
 * <p>Groups are read at different moments, so a transferred sequence can be in two of the states or
 * in none. Their balances then do not add up to 0, and the read is repeated. That happens only if
 * the read overlaps the last step of a transfer, so it soon succeeds even while moves follow each
 * other without pause.
 *
 * <p>Balanced states may include the frozen copy in a source. That copy was current when the read
 * began, because the target was read later and had not installed it. The argument needs the target:
 * a frozen copy alone may be outdated, so a read by name that finds one reads all groups instead.
 */
public final class GroupReads {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_MILLIS_MAX = 50;
    private static final ScheduledThreadPoolExecutor REPEATS = repeats();

    private final ClusterView view;

    public GroupReads(ClusterView view) {
        this.view = view;
    }

    private static ScheduledThreadPoolExecutor repeats() {
        ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, DaemonThreads.named("repeated-reads"));
        thread.setKeepAliveTime(10, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    /**
     * Reads all sequencer groups; those without slots may be left out. Their leaders return all
     * their blocks, so that every position is exact.
     *
     * @param reader as for {@link GroupReplica#read}; may run several times for a group
     */
    public <T> CompletableFuture<List<T>> all(Function<GroupState, T> reader) {
        return everywhere(replica -> replica.read(reading(reader)));
    }

    /** As {@link #all(Function)}, for a reader that uses only the positions of these sequences. */
    public <T> CompletableFuture<List<T>> all(
            Set<SequenceName> positions, Function<GroupState, T> reader) {
        return everywhere(replica -> replica.read(positions, reading(reader)));
    }

    /** Starts the read of one group. */
    private interface GroupRead<T> {
        CompletableFuture<GroupReading<T>> from(GroupReplica replica);
    }

    private static <T> Function<GroupState, GroupReading<T>> reading(
            Function<GroupState, T> reader) {
        return state -> GroupReading.of(state, reader.apply(state));
    }

    private <T> CompletableFuture<List<T>> everywhere(GroupRead<T> reader) {
        CompletableFuture<List<T>> result = new CompletableFuture<>();
        attempt(reader, 0, System.nanoTime() + TIMEOUT_NANOS, result);
        return result;
    }

    private <T> void attempt(
            GroupRead<T> reader,
            int repeats,
            long deadlineNanos,
            CompletableFuture<List<T>> result) {
        List<CompletableFuture<GroupReading<T>>> reads = new ArrayList<>();
        List<GroupReading<Boolean>> skipped = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            // A group that is just being created has no leader yet, and must not delay queries.
            GroupReading<Boolean> empty = repeats == 0 ? withoutSlots(replica) : null;
            if (empty != null) {
                skipped.add(empty);
            } else if (replica.group() != GroupState.CATALOG_GROUP) {
                reads.add(reader.from(replica));
            }
        }
        var unused =
                joined(reads)
                        .whenComplete(
                                (readings, failure) -> {
                                    if (failure != null) {
                                        result.completeExceptionally(failure);
                                    } else if (GroupReading.balance(readings)
                                                            + GroupReading.balance(skipped)
                                                    == 0
                                            && includeTargets(readings)) {
                                        result.complete(
                                                readings.stream()
                                                        .map(GroupReading::value)
                                                        .toList());
                                    } else if (System.nanoTime() - deadlineNanos > 0) {
                                        result.completeExceptionally(stuck());
                                    } else if (!result.isDone()) {
                                        var unusedTask =
                                                REPEATS.schedule(
                                                        () ->
                                                                repeat(
                                                                        reader,
                                                                        repeats + 1,
                                                                        deadlineNanos,
                                                                        result),
                                                        Math.min(repeats, PAUSE_MILLIS_MAX),
                                                        TimeUnit.MILLISECONDS);
                                    }
                                });
    }

    private <T> void repeat(
            GroupRead<T> reader,
            int repeats,
            long deadlineNanos,
            CompletableFuture<List<T>> result) {
        try {
            attempt(reader, repeats, deadlineNanos, result);
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }

    /** This node's state of a sequencer group that has no slots as far as it knows; else null. */
    private @Nullable GroupReading<Boolean> withoutSlots(GroupReplica replica) {
        if (replica.group() == GroupState.CATALOG_GROUP
                || mayHaveSlots(replica.group())
                || replica.diverges()) {
            return null;
        }
        GroupReading<Boolean> local = replica.lastKnown(state -> GroupReading.of(state, true));
        return local.slots().isEmpty() ? local : null;
    }

    private boolean mayHaveSlots(int group) {
        List<SlotRun> map = view.slots();
        return map.isEmpty() || map.stream().anyMatch(run -> run.group() == group);
    }

    /** False if slots are moving to a group that was skipped, or that this node lacks so far. */
    private static boolean includeTargets(List<? extends GroupReading<?>> readings) {
        for (GroupReading<?> reading : readings) {
            if (reading.transfer() instanceof Task.MoveSlots move
                    && readings.stream().noneMatch(other -> other.group() == move.to())) {
                return false;
            }
        }
        return true;
    }

    private static GroupUnavailableException stuck() {
        return new GroupUnavailableException(
                GroupState.CATALOG_GROUP,
                "has not finished a slot move or a rename within "
                        + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS)
                        + " s");
    }

    /** Reads one sequence in the group that has it; empty if the lookup finds nothing. */
    public <T> CompletableFuture<Optional<T>> named(SequenceName name, NameLookup<T> lookup) {
        return named(Set.of(name), lookup).thenApply(found -> Optional.ofNullable(found.get(name)));
    }

    /** As {@link #named}, for a lookup that does not use the position, and so closes no block. */
    public <T> CompletableFuture<Optional<T>> withoutPosition(
            SequenceName name, NameLookup<T> lookup) {
        return named(Set.of(name), Set.of(), lookup)
                .thenApply(found -> Optional.ofNullable(found.get(name)));
    }

    /** Reads some sequences; usually only the groups that have them need a quorum. */
    public <T> CompletableFuture<Map<SequenceName, T>> named(
            Set<SequenceName> names, NameLookup<T> lookup) {
        return named(names, names, lookup);
    }

    private <T> CompletableFuture<Map<SequenceName, T>> named(
            Set<SequenceName> names, Set<SequenceName> positions, NameLookup<T> lookup) {
        List<CompletableFuture<GroupReading<Map<SequenceName, T>>>> reads = new ArrayList<>();
        Map<Integer, List<SequenceName>> byGroup = byGroup(names);
        for (Map.Entry<Integer, List<SequenceName>> owned : byGroup.entrySet()) {
            GroupReplica replica = view.replica(owned.getKey());
            if (replica == null) {
                return search(names, positions, lookup);
            }
            reads.add(
                    replica.read(
                            owned.getValue().stream().filter(positions::contains).toList(),
                            reading(
                                    state ->
                                            GroupReading.lookUp(state, owned.getValue(), lookup))));
        }
        return joined(reads)
                .thenCompose(
                        readings ->
                                suffice(readings, byGroup)
                                        ? CompletableFuture.completedFuture(
                                                union(
                                                        readings.stream()
                                                                .map(GroupReading::value)
                                                                .toList()))
                                        : search(names, positions, lookup));
    }

    private static boolean suffice(
            List<? extends GroupReading<?>> readings, Map<Integer, List<SequenceName>> byGroup) {
        for (GroupReading<?> reading : readings) {
            // Between the reads of two groups, one of the names may have been renamed to another.
            if ((readings.size() > 1 && reading.balance() != 0)
                    || !byGroup.getOrDefault(reading.group(), List.of()).stream()
                            .allMatch(reading::serves)) {
                return false;
            }
        }
        return true;
    }

    private <T> CompletableFuture<Map<SequenceName, T>> search(
            Set<SequenceName> names, Set<SequenceName> positions, NameLookup<T> lookup) {
        return all(positions, state -> GroupReading.lookUp(state, names, lookup))
                .thenApply(GroupReads::union);
    }

    /** The names by their owner in this node's slot map; -1 if it has none. */
    private Map<Integer, List<SequenceName>> byGroup(Set<SequenceName> names) {
        List<SlotRun> map = view.slots();
        return names.stream().collect(Collectors.groupingBy(name -> GroupReading.owner(map, name)));
    }

    /**
     * The groups that a read may need and whose leader this node does not know. The catalog is one
     * of them while it has a transfer to finish.
     *
     * @param names null for a read of all sequences
     */
    public List<Integer> leaderless(@Nullable Set<SequenceName> names) {
        TaskInfo task = view.replicas().get(GroupState.CATALOG_GROUP).state().currentTask();
        boolean transferring = task != null && task.task() instanceof Task.Transfer;
        Set<Integer> owners = names == null ? Set.of(-1) : byGroup(names).keySet();
        boolean any = owners.contains(-1) || owners.size() > 1;
        return view.replicas().stream()
                .filter(replica -> replica.leader().isEmpty())
                .map(GroupReplica::group)
                .filter(
                        group ->
                                group == GroupState.CATALOG_GROUP
                                        ? transferring
                                        : owners.contains(group)
                                                || transferring
                                                || (any && mayHaveSlots(group)))
                .toList();
    }

    private static <T> Map<SequenceName, T> union(List<Map<SequenceName, T>> parts) {
        Map<SequenceName, T> union = new HashMap<>();
        parts.forEach(union::putAll);
        return union;
    }

    private static <T> CompletableFuture<List<T>> joined(List<CompletableFuture<T>> reads) {
        return CompletableFuture.allOf(reads.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> reads.stream().map(CompletableFuture::join).toList());
    }
}
