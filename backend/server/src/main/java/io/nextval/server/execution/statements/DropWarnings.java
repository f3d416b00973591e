package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.Target;
import io.nextval.server.command.Task;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.NoticeText;
import io.nextval.server.state.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.wire.Notice;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Warns of the idempotency keys and accounts that a DROP of several sequences or of a schema
 * forgets. It counts them just before the statement runs; a group counts for a single sequence
 * itself. Any thread; never waits.
 */
final class DropWarnings {
    private final ClusterView view;
    private final Executor counters;

    /**
     * @param counters where the sequences of a schema may be looked at, a million perhaps
     */
    DropWarnings(ClusterView view, Executor counters) {
        this.view = view;
        this.counters = counters;
    }

    /** The same command, with the warning among what its client is told of a success. */
    StatementRouter.Outcome warned(StatementRouter.Proposed drop) {
        Command command = drop.command().withoutUser();
        if (!(command instanceof BeginTaskCommand begin)) {
            return drop;
        }
        List<CompletableFuture<List<SequenceInfo>>> reads = new ArrayList<>();
        for (GroupReplica replica : view.replicas().subList(1, view.replicas().size())) {
            if (begin.task() instanceof Task.DropSequences sequences) {
                reads.add(named(replica, sequences.namedSequences()));
            } else if (begin.task() instanceof Task.DropSchemas schemas && schemas.cascade()) {
                reads.add(inSchemas(replica, Set.copyOf(schemas.schemas())));
            }
        }
        return new StatementRouter.Later(
                CompletableFuture.allOf(reads.toArray(new CompletableFuture<?>[0]))
                        .thenApplyAsync(
                                done ->
                                        warned(
                                                drop,
                                                reads.stream()
                                                        .flatMap(read -> read.join().stream())
                                                        .toList()),
                                counters));
    }

    private CompletableFuture<List<SequenceInfo>> named(GroupReplica replica, List<Target> all) {
        List<SlotRun> slots = view.slots();
        List<Target> here =
                all.stream()
                        .distinct()
                        .filter(
                                name ->
                                        Slots.owner(slots, Slots.of(name.schema(), name.name()))
                                                == replica.group())
                        .toList();
        return here.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : read(
                        replica,
                        state ->
                                here.stream()
                                        .map(name -> state.sequenceInfo(name.schema(), name.name()))
                                        .filter(Objects::nonNull)
                                        .toList());
    }

    private CompletableFuture<List<SequenceInfo>> inSchemas(
            GroupReplica replica, Set<String> schemas) {
        return read(replica, GroupState::sequenceList)
                .thenApplyAsync(
                        list -> {
                            List<SequenceInfo> holders = new ArrayList<>();
                            list.forEach(
                                    0,
                                    info -> {
                                        if (schemas.contains(info.schema())
                                                && !info.sequenceUsage()
                                                        .equals(SequenceUsage.NONE)) {
                                            holders.add(info);
                                        }
                                    });
                            return holders;
                        },
                        counters);
    }

    /** A group without a leader must not keep the task from being queued. */
    private <T> CompletableFuture<T> read(GroupReplica replica, Function<GroupState, T> reader) {
        return replica.leader().isEmpty()
                ? CompletableFuture.supplyAsync(() -> replica.lastKnown(reader), counters)
                : replica.read(reader)
                        .exceptionallyAsync(silent -> replica.lastKnown(reader), counters);
    }

    private static StatementRouter.Outcome warned(
            StatementRouter.Proposed drop, List<SequenceInfo> dropped) {
        NoticeText loss =
                SequenceUsage.loss(
                        "the dropped sequences",
                        dropped.stream().mapToLong(info -> info.sequenceUsage().keys()).sum(),
                        dropped.stream().mapToLong(info -> info.sequenceUsage().accounts()).sum());
        return loss == null
                ? drop
                : new StatementRouter.Proposed(
                        drop.group(),
                        drop.command(),
                        drop.messages().and(new Notice(loss.sqlState(), loss.message())));
    }
}
