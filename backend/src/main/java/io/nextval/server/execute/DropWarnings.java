package io.nextval.server.execute;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.Target;
import io.nextval.server.command.Task;
import io.nextval.server.raft.GroupMember;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Holdings;
import io.nextval.server.state.NoticeText;
import io.nextval.server.state.SequenceInfo;
import io.nextval.server.state.Slots;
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
    Statements.Outcome warned(Statements.Proposed drop) {
        Command command = drop.command() instanceof Command.As as ? as.command() : drop.command();
        if (!(command instanceof Command.BeginTask begin)) {
            return drop;
        }
        List<CompletableFuture<List<SequenceInfo>>> reads = new ArrayList<>();
        for (GroupMember member : view.members().subList(1, view.members().size())) {
            if (begin.task() instanceof Task.DropSequences sequences) {
                reads.add(named(member, sequences.namedSequences()));
            } else if (begin.task() instanceof Task.DropSchemas schemas && schemas.cascade()) {
                reads.add(inSchemas(member, Set.copyOf(schemas.schemas())));
            }
        }
        return new Statements.Later(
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

    private CompletableFuture<List<SequenceInfo>> named(GroupMember member, List<Target> all) {
        List<SlotRun> slots = view.topology().slots();
        List<Target> here =
                all.stream()
                        .distinct()
                        .filter(
                                name ->
                                        ReferenceCheck.group(
                                                        slots, Slots.of(name.schema(), name.name()))
                                                == member.group())
                        .toList();
        return here.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : read(
                        member,
                        state ->
                                here.stream()
                                        .map(name -> state.sequenceInfo(name.schema(), name.name()))
                                        .filter(Objects::nonNull)
                                        .toList());
    }

    private CompletableFuture<List<SequenceInfo>> inSchemas(
            GroupMember member, Set<String> schemas) {
        return read(member, GroupState::sequenceList)
                .thenApplyAsync(
                        list -> {
                            List<SequenceInfo> holders = new ArrayList<>();
                            list.forEach(
                                    0,
                                    info -> {
                                        if (schemas.contains(info.schema())
                                                && !info.holdings().equals(Holdings.NONE)) {
                                            holders.add(info);
                                        }
                                    });
                            return holders;
                        },
                        counters);
    }

    /** A group without a leader must not keep the task from being queued. */
    private <T> CompletableFuture<T> read(GroupMember member, Function<GroupState, T> reader) {
        return member.leader().isEmpty()
                ? CompletableFuture.supplyAsync(() -> member.lastKnown(reader), counters)
                : member.read(reader)
                        .exceptionallyAsync(silent -> member.lastKnown(reader), counters);
    }

    private static Statements.Outcome warned(Statements.Proposed drop, List<SequenceInfo> dropped) {
        NoticeText loss =
                Holdings.loss(
                        "the dropped sequences",
                        dropped.stream().mapToLong(info -> info.holdings().keys()).sum(),
                        dropped.stream().mapToLong(info -> info.holdings().accounts()).sum());
        return loss == null
                ? drop
                : new Statements.Proposed(
                        drop.group(),
                        drop.command(),
                        drop.wording().and(new Notice(loss.sqlState(), loss.message())));
    }
}
