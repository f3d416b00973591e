package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.LastKnownReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Warns of the idempotency keys and accounts that a DROP of several sequences or of a schema
 * forgets. It counts them just before the statement runs; a group counts for a single sequence
 * itself. Thread-safe; never waits.
 */
public final class DropWarnings {
    /** The warning is not worth a long wait, least of all on each retry of the statement. */
    private static final long READ_MILLIS_MAX = 500;

    private final GroupReads reads;
    private final LastKnownReads local;
    private final Executor counters;

    /**
     * @param counters scans the sequences of a schema, of which there may be a million
     */
    public DropWarnings(ClusterView view, Executor counters) {
        this.reads = new GroupReads(view);
        this.local = new LastKnownReads(view);
        this.counters = counters;
    }

    /** The same command, with the warning among what its client is told of a success. */
    public Outcome warned(Outcome.Proposed drop) {
        Command command = drop.command().withoutUser();
        if (!(command instanceof BeginTaskCommand begin)) {
            return drop;
        }
        CompletableFuture<List<SequenceInfo>> dropped;
        if (begin.task() instanceof Task.DropSequences sequences) {
            dropped = named(sequences.namedSequences());
        } else if (begin.task() instanceof Task.DropSchemas schemas && schemas.cascade()) {
            dropped = inSchemas(Set.copyOf(schemas.schemas()));
        } else {
            return drop;
        }
        return new Outcome.Later(dropped.thenApplyAsync(infos -> warned(drop, infos), counters));
    }

    private CompletableFuture<List<SequenceInfo>> named(List<Target> targets) {
        Set<SequenceName> names =
                targets.stream()
                        .map(target -> new SequenceName(target.schema(), target.name()))
                        .collect(Collectors.toSet());
        return read(
                        names,
                        () -> reads.named(names, NameLookup.INFO),
                        () -> local.named(names, NameLookup.INFO))
                .thenApply(found -> List.copyOf(found.values()));
    }

    private CompletableFuture<List<SequenceInfo>> inSchemas(Set<String> schemas) {
        return read(
                        null,
                        () -> reads.all(GroupState::sequenceList),
                        () -> List.copyOf(local.sequences().values()))
                .thenApplyAsync(lists -> holders(lists, schemas), counters);
    }

    private static List<SequenceInfo> holders(List<SequenceList> lists, Set<String> schemas) {
        List<SequenceInfo> holders = new ArrayList<>();
        for (SequenceList list : lists) {
            list.forEach(
                    0,
                    info -> {
                        if (schemas.contains(info.schema())
                                && !info.sequenceUsage().equals(SequenceUsage.NONE)) {
                            holders.add(info);
                        }
                    });
        }
        return holders;
    }

    /** A group that is slow or has no leader must not keep the task from being queued. */
    private <T> CompletableFuture<T> read(
            @Nullable Set<SequenceName> names,
            Supplier<CompletableFuture<T>> newest,
            Supplier<T> lastKnown) {
        return reads.leaderless(names).isEmpty()
                ? newest.get()
                        .orTimeout(READ_MILLIS_MAX, TimeUnit.MILLISECONDS)
                        .exceptionallyAsync(silent -> lastKnown.get(), counters)
                : CompletableFuture.supplyAsync(lastKnown, counters);
    }

    private static Outcome warned(Outcome.Proposed drop, List<SequenceInfo> dropped) {
        NoticeText loss =
                SequenceUsage.loss(
                        "the dropped sequences",
                        dropped.stream().mapToLong(info -> info.sequenceUsage().keys()).sum(),
                        dropped.stream().mapToLong(info -> info.sequenceUsage().accounts()).sum());
        return loss == null
                ? drop
                : new Outcome.Proposed(
                        drop.group(),
                        drop.command(),
                        drop.messages().and(new Notice(loss.sqlState(), loss.message())));
    }
}
