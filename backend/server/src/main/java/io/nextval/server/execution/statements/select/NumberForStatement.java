package io.nextval.server.execution.statements.select;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.execution.context.Actors;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.IdempotencyKeys;
import io.nextval.server.execution.expressions.RepeatedArgument;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.RowSource.LimitedRow;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SelectItem;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Execute;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Executes {@code SELECT number_for('s', 'key')}. Thread-safe; never blocks.
 *
 * <p>To a driver this is a query that it may repeat freely, because the idempotency key guarantees
 * one number. The driver routes it by the slot in the plan.
 */
public final class NumberForStatement {

    private final ClusterView view;
    private final Actors actors;

    public NumberForStatement(ClusterView view) {
        this.view = view;
        this.actors = new Actors(view);
    }

    /** The {@code number_for} call of a statement; null for any other statement. */
    public static Expression.@Nullable NumberFor in(@Nullable Statement statement) {
        return statement instanceof Select select && select.items().size() == 1
                ? in(select.items().get(0).expression())
                : null;
    }

    private static Expression.@Nullable NumberFor in(Expression expression) {
        if (expression instanceof Expression.NumberFor number) {
            return number;
        }
        for (Expression operand : expression.operands()) {
            Expression.NumberFor number = in(operand);
            if (number != null) {
                return number;
            }
        }
        return null;
    }

    /**
     * Compiles the statement.
     *
     * @param names values of the parameters that name a sequence
     */
    static Program plan(
            Select select,
            Expression.NumberFor number,
            String sessionSchema,
            Map<Integer, String> names,
            Schemas schemas)
            throws SqlException {
        String[] types = new String[select.parameterCount()];
        Arrays.fill(types, "text");
        RepeatedArgument.KEY.check(number.key());
        IdempotencyKeys.type(number.key(), types);
        SelectItem item = select.items().get(0);
        String type = KeyColumn.type(item.expression(), types);
        if (select.rows() instanceof LimitedRow limited) {
            types[limited.parameter() - 1] = "int8";
        }
        List<Integer> wanted = SelectPlanner.nameParameters(select);
        if (!names.keySet().containsAll(wanted)) {
            return program(0, types, wanted, List.of(), List.of());
        } else if (SelectPlanner.isLimitedToNothing(select, names)) {
            throw new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "number_for with LIMIT 0 is not supported",
                    "",
                    "",
                    0);
        }
        QualifiedName name = SelectPlanner.name(number.sequence(), names);
        String schema = schemas.of(name, sessionSchema, Schemas.Use.FUNCTION).name();
        int slot = Slots.of(schema, name.name());

        return program(
                slot,
                types,
                List.of(),
                List.of(new ProgramColumn(item.label(), type, source(select, number))),
                List.of(new SequenceRef(schema, name.name(), slot)));
    }

    /** Tells the driver where the key is if a {@link NumberFor} frame can replace the statement. */
    private static ColumnSource source(Select select, Expression.NumberFor number) {
        if (select.items().get(0).expression() instanceof Expression.NumberFor
                && !(select.rows() instanceof LimitedRow)) {
            Expression key =
                    number.key() instanceof Expression.Cast cast && cast.typeName().equals("text")
                            ? cast.operand()
                            : number.key();
            if (key instanceof Expression.Parameter parameter) {
                return new ColumnSource.NumberOfKey(
                        0, new ColumnSource.Argument(parameter.index()));
            } else if (key instanceof Expression.Literal literal
                    && (literal.value() instanceof String || literal.value() instanceof Long)) {
                return new ColumnSource.NumberOfKey(0, new ColumnSource.Constant(literal.value()));
            }
        }
        return new ColumnSource.Opaque();
    }

    private static Program program(
            int slot,
            String[] types,
            List<Integer> wanted,
            List<ProgramColumn> columns,
            List<SequenceRef> sequences) {
        return new Program(
                ProgramKind.QUERY,
                "SELECT",
                slot,
                List.of(types),
                wanted,
                columns,
                sequences,
                RowSource.SINGLE,
                List.of(),
                List.of());
    }

    public Outcome execute(
            Select select, Expression.NumberFor number, Execute request, ClientInfo client) {
        try {
            ArgumentEvaluator arguments =
                    new ArgumentEvaluator(request, client, view.clock(), select.parameterCount());
            QualifiedName name =
                    number.sequence() instanceof SequenceReference.Computed computed
                            ? arguments.of(RepeatedArgument.NAME).name(computed).name()
                            : SelectPlanner.name(
                                    number.sequence(), texts(number, request.parameters()));
            String schema = Schemas.nameOf(name, request.schema());
            int slot = Slots.of(schema, name.name());
            int group = Slots.owner(view.slots(), slot);
            if (view.replica(group) == null) {
                return new Outcome.Answered(
                        new Redirect(RedirectReason.NOT_READY, Math.max(group, 0), ""));
            }
            Actor actor = actors.of(client.sessionUser());
            Command command =
                    new NumberForCommand(
                            actor.userId(),
                            actor.superuser(),
                            schema,
                            name.name(),
                            IdempotencyKeys.text(number.key(), request.parameters(), arguments),
                            false);
            return new Outcome.Shown(
                    new Outcome.Proposed(group, command, AnswerMessages.of(name, request.schema())),
                    KeyColumn.of(select, arguments)::on);
        } catch (CommandFormatException e) {
            return new Outcome.Answered(
                    FailureFrames.of(
                            SqlState.INVALID_PARAMETER_VALUE, String.valueOf(e.getMessage())));
        } catch (SqlException e) {
            return new Outcome.Answered(FailureFrames.of(e));
        }
    }

    /** Executes a frame. The driver has chosen the group, and follows MOVED itself. */
    public Outcome execute(NumberFor request, ClientInfo client) {
        try {
            Actor actor = actors.of(client.sessionUser());
            Command command =
                    new NumberForCommand(
                            actor.userId(),
                            actor.superuser(),
                            request.schema(),
                            request.name(),
                            request.key(),
                            false);
            return new Outcome.Shown(
                    new Outcome.Proposed(request.group(), command, AnswerMessages.NONE),
                    replies ->
                            new ObservedReplies(
                                    replies,
                                    frame ->
                                            frame instanceof Redirect
                                                    ? frame
                                                    : KeyColumn.retriable(frame)));
        } catch (CommandFormatException e) {
            return new Outcome.Answered(
                    FailureFrames.of(
                            SqlState.INVALID_PARAMETER_VALUE, String.valueOf(e.getMessage())));
        } catch (SqlException e) {
            return new Outcome.Answered(FailureFrames.of(e));
        }
    }

    private static Map<Integer, String> texts(
            Expression.NumberFor number, List<@Nullable Object> parameters) {
        Map<Integer, String> texts = new HashMap<>();
        if (number.sequence() instanceof SequenceReference.Argument argument
                && argument.parameter() <= parameters.size()
                && parameters.get(argument.parameter() - 1) instanceof String text) {
            texts.put(argument.parameter(), text);
        }
        return texts;
    }
}
