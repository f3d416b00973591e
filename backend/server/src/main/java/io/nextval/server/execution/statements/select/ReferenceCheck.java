package io.nextval.server.execution.statements.select;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.NearestNames;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers a select of sequences that is sent as a text. Drivers run such a select themselves, and
 * send it only to learn whether all its sequences exist, before they draw from the first of them,
 * or because a CURRVAL has no value. Nothing is drawn or set here.
 */
public final class ReferenceCheck {
    private static final int READING = Privileges.USAGE | Privileges.SELECT;
    private static final QualifiedName NO_NAME = new QualifiedName(null, "");
    private static final Result ALL_EXIST = new Result(List.of(), List.of(), 0, List.of());

    private final ClusterView view;
    private final GroupReads reads;
    private final NearestNames names;

    public ReferenceCheck(ClusterView view, NearestNames names) {
        this.view = view;
        this.reads = new GroupReads(view);
        this.names = names;
    }

    /** True if the select calls a function of a sequence. */
    public static boolean ofSequences(Select select) {
        return select.nodes().stream().anyMatch(Expression::isSequenceCall);
    }

    /**
     * What one column asks for.
     *
     * @param sequence null for LASTVAL
     * @param privileges one of which it needs
     * @param undefined what is wrong with it even then; null for nothing
     */
    private record Asked(
            @Nullable SequenceName sequence,
            QualifiedName name,
            int privileges,
            @Nullable Frame undefined) {}

    /**
     * For a select for which {@link #ofSequences} holds: 42P01 for the first sequence that does not
     * exist, else 42501 for the first that the user may not use so or 55000 for the first value
     * that only the session knows, whichever comes first, else an empty result.
     *
     * @throws SqlException 42P01 unknown schema, 42602 bad name
     */
    public CompletableFuture<Frame> answer(Select select, Execute request, PlanningContext context)
            throws SqlException {
        Map<Integer, String> parameters = texts(request.parameters());
        List<Asked> asked = new ArrayList<>();
        Set<SequenceName> changed = new HashSet<>();
        boolean drawn = false;
        for (Expression expression : select.nodes()) {
            SequenceReference reference = expression.sequence();
            if (reference == null) {
                if (expression instanceof Expression.LastValue && !drawn) {
                    asked.add(new Asked(null, NO_NAME, 0, undefined("lastval")));
                }
                continue;
            }
            QualifiedName name = SelectPlanner.name(reference, parameters);
            String schema =
                    context.schemas().of(name, request.schema(), Schemas.Use.FUNCTION).name();
            SequenceName sequence = new SequenceName(schema, name.name());
            drawn |= expression instanceof Expression.NextValue;
            Frame undefined = null;
            if (!(expression instanceof Expression.CurrentValue)) {
                changed.add(sequence);
            } else if (!changed.contains(sequence)) {
                undefined = undefined("currval of sequence \"" + name.name() + '"');
            }
            asked.add(new Asked(sequence, name, needed(expression), undefined));
        }
        return with(asked, found -> answer(asked, found, context.actor()));
    }

    /** One of these is needed, as in PostgreSQL. */
    private static int needed(Expression expression) {
        if (expression instanceof Expression.NextValue) {
            return Privileges.USAGE | Privileges.UPDATE;
        }
        return expression instanceof Expression.CurrentValue ? READING : Privileges.UPDATE;
    }

    /**
     * The program itself, if the user may see what the CURRVALs in it give; 42501 for the first
     * that it may not. What does not exist passes: that is found out when the program is run.
     */
    public CompletableFuture<Frame> readable(Program program, Actor actor) {
        List<Asked> asked = new ArrayList<>();
        List<ColumnSource> sources = new ArrayList<>(program.rows().inputs());
        program.columns().forEach(column -> sources.add(column.source()));
        for (ColumnSource source : sources) {
            if (source instanceof ColumnSource.CurrentOf current) {
                SequenceRef sequence = program.sequences().get(current.sequence());
                QualifiedName name = new QualifiedName(null, sequence.name());
                asked.add(
                        new Asked(
                                new SequenceName(sequence.schema(), sequence.name()),
                                name,
                                READING,
                                null));
            }
        }
        return with(
                asked,
                found ->
                        CompletableFuture.completedFuture(
                                firstDenied(asked, found, actor, program)));
    }

    private static Frame undefined(String value) {
        return FailureFrames.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                value + " is not yet defined in this session");
    }

    /** Those of the parameters that are texts, by their 1-based index. */
    static Map<Integer, String> texts(List<@Nullable Object> parameters) {
        Map<Integer, String> texts = new HashMap<>();
        for (int i = 0; i < parameters.size(); i++) {
            if (parameters.get(i) instanceof String text) {
                texts.put(i + 1, text);
            }
        }
        return texts;
    }

    /** Continues with those sequences that exist, unless the slot map is not known yet. */
    private CompletableFuture<Frame> with(
            List<Asked> asked,
            Function<Map<SequenceName, SequenceInfo>, CompletableFuture<Frame>> next) {
        Set<SequenceName> sequences =
                asked.stream()
                        .map(Asked::sequence)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        return view.slots().isEmpty() && !sequences.isEmpty()
                ? CompletableFuture.completedFuture(new Redirect(RedirectReason.NOT_READY, 0, ""))
                : reads.named(sequences, NameLookup.INFO).thenCompose(next);
    }

    private CompletableFuture<Frame> answer(
            List<Asked> asked, Map<SequenceName, SequenceInfo> found, Actor actor) {
        for (Asked one : asked) {
            SequenceName sequence = one.sequence();
            if (sequence != null && !found.containsKey(sequence)) {
                Failure failure =
                        FailureFrames.of(
                                SqlState.UNDEFINED_TABLE,
                                "relation \""
                                        + AnswerMessages.shown(one.name())
                                        + "\" does not exist");
                return names.hinted(failure, sequence.schema(), sequence.name())
                        .thenApply(hinted -> hinted);
            }
        }
        return CompletableFuture.completedFuture(firstDenied(asked, found, actor, ALL_EXIST));
    }

    private static Frame firstDenied(
            List<Asked> asked,
            Map<SequenceName, SequenceInfo> found,
            Actor actor,
            Frame otherwise) {
        for (Asked one : asked) {
            SequenceInfo info = one.sequence() == null ? null : found.get(one.sequence());
            if (info != null && !actor.may(one.privileges(), info)) {
                return FailureFrames.of(PermissionErrors.sequence(one.name().name()));
            } else if (one.undefined() != null) {
                return one.undefined();
            }
        }
        return otherwise;
    }
}
