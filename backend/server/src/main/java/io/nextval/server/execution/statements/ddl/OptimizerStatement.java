package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.execution.statements.reply.Outcome.Answered;
import io.nextval.server.execution.statements.reply.Outcome.Later;
import io.nextval.server.execution.statements.reply.Outcome.Noted;
import io.nextval.server.execution.statements.reply.Outcome.Proposed;
import io.nextval.server.execution.statements.reply.Outcome.Shown;
import io.nextval.server.execution.statements.reply.OutcomeListener;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.threads.Background;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.AddOptimizer;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.OptimizerList;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Executes {@code ALTER SEQUENCE … ADD OPTIMIZER} and {@code COMMENT ON SEQUENCE}. Thread-safe;
 * never blocks.
 *
 * <p>The statement reads the {@link OptimizerList} in the sequence's comment, and proposes a new
 * comment if the list changes. Two overlapping optimizers must not both find the list empty. So
 * only the group's leader changes a list, for one statement at a time: each reads the list again
 * after the previous one has its answer. A former leader's change is committed before the next
 * leader's first read, or never. An owner's COMMENT takes its turn too, and keeps the list and the
 * {@link RangeMark}.
 */
public final class OptimizerStatement {
    /** Ends the turn of a statement whose answer never comes. */
    private static final long TURN_SECONDS = 60;

    private final ClusterView view;
    private final GroupReads reads;

    /** For each sequence with changes under way, the end of the last one's turn. */
    private final Map<SequenceName, CompletableFuture<Boolean>> turns = new ConcurrentHashMap<>();

    public OptimizerStatement(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
    }

    public Outcome outcome(
            AddOptimizer add, Execute request, PlanningContext context, OutcomeListener audit)
            throws SqlException {
        Ticket ticket = request.ticket();
        if (ticket == null) {
            throw Errors.error(
                    SqlState.PROTOCOL_VIOLATION, "a command requires a request id", "", 0);
        }
        String schema =
                context.schemas().of(add.name(), request.schema(), Schemas.Use.FUNCTION).name();
        if (view.slots().isEmpty()) {
            return new Answered(new Redirect(RedirectReason.NOT_READY, 0, ""));
        }
        SequenceName name = new SequenceName(schema, add.name().name());
        Call call = new Call(add, ticket, request.group(), context.actor());
        return new Later(
                reads.named(name, NameLookup.INFO)
                        .thenApply(call::outcome)
                        .thenApply(
                                first ->
                                        first instanceof Proposed
                                                ? new Noted(
                                                        inTurn(
                                                                name,
                                                                request.group(),
                                                                call::outcome),
                                                        audit)
                                                : first));
    }

    /** Turns a COMMENT into its command. */
    public interface CommentPlanner {
        Outcome plan(CommentOnSequence comment) throws SqlException;
    }

    /**
     * Sets the owner's part of a comment. A list at the end of the new text counts only if the
     * sequence has none, as when a dump is loaded.
     */
    public Outcome comment(
            CommentOnSequence comment, String schema, int group, CommentPlanner planner) {
        if (view.slots().isEmpty()) {
            return new Answered(new Redirect(RedirectReason.NOT_READY, 0, ""));
        }
        return inTurn(
                new SequenceName(schema, comment.name().name()),
                group,
                found -> {
                    String before = found.map(SequenceInfo::comment).orElse(null);
                    try {
                        return planner.plan(
                                new CommentOnSequence(
                                        comment.name(), withRecords(comment.comment(), before)));
                    } catch (SqlException e) {
                        return new Answered(FailureFrames.of(e));
                    }
                });
    }

    private static @Nullable String withRecords(@Nullable String given, @Nullable String before) {
        List<IdOptimizer> kept = OptimizerList.of(before).optimizers();
        RangeMark mark = RangeMark.REMOVAL.equals(given) ? null : RangeMark.of(before);
        String listed =
                kept.isEmpty()
                        ? given
                        : new OptimizerList(OptimizerList.of(given).text(), kept).comment();
        return mark == null ? listed : mark.addTo(listed);
    }

    private Outcome inTurn(
            SequenceName name, int group, Function<Optional<SequenceInfo>, Outcome> plan) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        CompletableFuture<Boolean> previous = turns.put(name, end);
        var unused = end.thenRun(() -> turns.remove(name, end));
        CompletableFuture<Boolean> start =
                previous == null ? CompletableFuture.completedFuture(true) : previous;
        Outcome change =
                new Later(
                        start.thenComposeAsync(
                                go -> asLeader(name, group, plan, end), Background.THREADS));
        return new Shown(
                change, replies -> new ObservedReplies(replies, frame -> ending(end, frame)));
    }

    private CompletableFuture<Outcome> asLeader(
            SequenceName name,
            int group,
            Function<Optional<SequenceInfo>, Outcome> plan,
            CompletableFuture<Boolean> end) {
        var unused = end.completeOnTimeout(true, TURN_SECONDS, TimeUnit.SECONDS);
        GroupReplica replica = view.replica(group);
        if (replica == null || !replica.leading()) {
            return CompletableFuture.completedFuture(
                    new Answered(new Redirect(RedirectReason.NOT_LEADER, group, "")));
        }
        return reads.named(name, NameLookup.INFO).thenApply(plan);
    }

    private static Frame ending(CompletableFuture<Boolean> end, Frame answer) {
        end.complete(true);
        return answer;
    }

    /** One execution. */
    private record Call(AddOptimizer add, Ticket ticket, int group, Actor actor) {
        Outcome outcome(Optional<SequenceInfo> found) {
            try {
                return change(found.orElseThrow(this::missing));
            } catch (SqlException e) {
                return new Answered(FailureFrames.of(e));
            }
        }

        private SqlException missing() {
            String message = "relation \"" + AnswerMessages.shown(add.name()) + "\" does not exist";
            return Errors.error(SqlState.UNDEFINED_TABLE, message, "", 0);
        }

        private Outcome change(SequenceInfo sequence) throws SqlException {
            if (!actor.may(Privileges.USAGE | Privileges.UPDATE, sequence)) {
                throw PermissionErrors.sequence(sequence.name());
            }
            IdOptimizer optimizer;
            List<IdOptimizer> replaced;
            try {
                optimizer = IdOptimizer.parse(add.optimizer());
                replaced = IdOptimizer.parseAll(add.replaced());
            } catch (IllegalArgumentException e) {
                throw Errors.error(
                        SqlState.INVALID_PARAMETER_VALUE, String.valueOf(e.getMessage()), "", 0);
            }
            OptimizerList before = OptimizerList.of(sequence.comment());
            OptimizerList after =
                    before.with(optimizer, replaced).with(optimizer, passed(optimizer, sequence));
            check(optimizer, after, sequence);
            if (after.equals(before)) {
                return new Answered(new Result(List.of(), List.of(), 0, List.of()));
            }
            // COMMENT requires ownership. Here the owner's text stays, so the right to draw
            // suffices.
            Actor asOwner = new Actor(actor.userId(), true);
            try {
                return new CommandPlanner.Planned(group, asOwner)
                        .proposed(
                                new CommentSequenceCommand(
                                        ticket,
                                        sequence.schema(),
                                        sequence.name(),
                                        after.comment()));
            } catch (CommandFormatException e) {
                throw CommandPlanner.tooLarge(e);
            }
        }
    }

    /** Returns the obsolete optimizers whose ids the new one cannot repeat. */
    private static List<IdOptimizer> passed(IdOptimizer optimizer, SequenceInfo sequence) {
        long increment = sequence.definition().increment();
        long last = sequence.lastValue();
        return OptimizerList.of(sequence.comment()).obsolete(increment).stream()
                .filter(each -> optimizer.valuesToSkip(each, last, increment).signum() == 0)
                .toList();
    }

    /**
     * Adds a warning to an ALTER SEQUENCE whose increment makes the recorded optimizers repeat ids.
     * The statement is not refused, because it is safe if their applications have stopped.
     */
    public Proposed warned(Proposed proposed) {
        Command command = proposed.command().withoutUser();
        if (command instanceof ForDatabaseCommand wrapper) {
            command = wrapper.command();
        }
        GroupReplica replica = view.replica(proposed.group());
        if (replica == null || !(command instanceof AlterSequenceCommand alter)) {
            return proposed;
        }
        Long increment = alter.options().increment();
        SequenceInfo sequence =
                increment == null
                        ? null
                        : replica.lastKnown(
                                state -> state.sequenceInfo(alter.schema(), alter.name()));
        if (increment == null || sequence == null) {
            return proposed;
        }
        OptimizerList list = OptimizerList.of(sequence.comment());
        List<IdOptimizer> unsafe =
                list.optimizers().stream()
                        .filter(each -> !each.equals(IdOptimizer.NONE))
                        .filter(each -> !list.overlapping(each, increment).isEmpty())
                        .toList();
        if (unsafe.isEmpty() || increment == sequence.definition().increment()) {
            return proposed;
        }
        String text =
                "with the increment %s, applications that use sequence \"%s\" with %s would repeat ids; stop those that still run, or restore the increment %s"
                        .formatted(
                                increment,
                                sequence.fullName().display(),
                                IdOptimizer.text(unsafe),
                                sequence.definition().increment());
        return new Proposed(
                proposed.group(),
                proposed.command(),
                proposed.messages().and(new Notice(SqlState.WARNING, text)));
    }

    private static void check(IdOptimizer optimizer, OptimizerList list, SequenceInfo sequence)
            throws SqlException {
        long increment = sequence.definition().increment();
        String name = sequence.fullName().display();
        List<IdOptimizer> others = list.overlapping(optimizer, increment);
        if (others.contains(optimizer)) {
            throw Errors.error(
                    SqlState.EXCLUSION_VIOLATION,
                    "the optimizer %s would repeat ids, because sequence \"%s\" has the increment %s"
                            .formatted(optimizer, name, increment),
                    "Set allocationSize = %s, or change the sequence to INCREMENT BY %s."
                            .formatted(Math.abs(increment), optimizer.size()),
                    0);
        } else if (RangeMark.isIn(sequence.comment())
                && optimizer.overlaps(IdOptimizer.NONE, increment)) {
            throw Errors.error(
                    SqlState.EXCLUSION_VIOLATION,
                    "the optimizer %s would repeat ids of the databases that hold ranges of sequence \"%s\""
                            .formatted(optimizer, name),
                    "Use the optimizer pooled or pooled-lo, or an allocationSize of 1.",
                    0);
        } else if (!others.isEmpty()) {
            IdOptimizer first = others.get(0);
            String all = IdOptimizer.text(others);
            throw Errors.error(
                    SqlState.EXCLUSION_VIOLATION,
                    "the optimizer %s would repeat ids of applications that use sequence \"%s\" with %s"
                            .formatted(optimizer, name, all),
                    "Use @SequenceGenerator with hibernate.id.optimizer.pooled.preferred=%s and allocationSize = %s. To change the optimizer instead, or to use @NextvalSequence, whose optimizer is none, stop those applications, and start this one with the Hibernate property nextval.replaceOptimizer=%s."
                            .formatted(first.kind().word(), first.size(), all),
                    0);
        }
    }
}
