package io.nextval.server.execution.statements.select;

import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.ExpressionTyper;
import io.nextval.server.execution.expressions.RepeatedArgument;
import io.nextval.server.execution.expressions.Typed;
import io.nextval.sql.Parser;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SelectItem;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Execute;
import io.nextval.wire.Program;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Replaces the computed sequence names of a statement, such as {@code nextval('doc_' || ?)}, with
 * plain ones, so that planning and execution see only these. Stateless.
 *
 * <p>A compiled plan is cached for ever, so it cannot contain a name that depends on a parameter,
 * the clock or the session. For such a name, the first plan gives the driver the expression. The
 * driver evaluates it for each execution, and compiles the text once for each name that results.
 */
public final class ComputedNames {
    private static final Calculator.Leaves<RuntimeException> NO_VALUES = leaf -> leaf;

    /** Compiles a statement that has no computed names. */
    public interface Planner {
        Program plan(Statement statement) throws SqlException;
    }

    private ComputedNames() {}

    /** Returns the statement with the names that a request's parameters give. */
    public static Statement bound(
            Statement statement, Execute request, ClientInfo client, ClusterClock clock)
            throws SqlException {
        if (statement instanceof Explain explain
                && explain.statement() instanceof Select select
                && select.parameterCount() == 0) {
            return new Explain(bound(select, request, client, clock));
        }
        Map<SequenceReference, SequenceReference> plain = new HashMap<>();
        for (SequenceReference.Computed computed : in(statement)) {
            ArgumentEvaluator names =
                    new ArgumentEvaluator(request, client, clock, parameterCount(statement));
            plain.put(
                    computed,
                    (isRunByDriver(statement) ? names : names.of(RepeatedArgument.NAME))
                            .name(computed));
        }
        return plain.isEmpty()
                ? statement
                : renamed(statement, name -> plain.getOrDefault(name, name));
    }

    /**
     * Compiles a statement, or returns the plan that asks for its names.
     *
     * @param names what the driver has sent; computed names are numbered after the parameters
     */
    public static Program plan(Statement statement, Map<Integer, String> names, Planner planner)
            throws SqlException {
        List<SequenceReference.Computed> all = in(statement);
        if (all.isEmpty()) {
            return planner.plan(statement);
        }
        String[] types = new String[parameterCount(statement)];
        ExpressionTyper typer = ExpressionTyper.ofArguments(types);
        List<ColumnSource> expressions = new ArrayList<>();
        List<Integer> wanted = new ArrayList<>();
        Map<SequenceReference, SequenceReference> plain = new HashMap<>();
        boolean dated = false;
        for (SequenceReference.Computed computed : all) {
            if (!isRunByDriver(statement)) {
                RepeatedArgument.NAME.check(computed.name());
            }
            ColumnSource expression = typer.cast(computed.name(), "text");
            dated |= usesDates(expression);
            String name = constant(expression);
            if (name == null) {
                expressions.add(expression);
                int number = types.length + expressions.size();
                wanted.add(number);
                // Until the driver sends the name, any other gives the kind and the types.
                name = names.getOrDefault(number, "public.any" + number);
            }
            plain.put(computed, new SequenceReference.Named(Parser.sequenceName(name)));
        }
        Program program = planner.plan(renamed(statement, name -> plain.getOrDefault(name, name)));
        for (int i = 0; i < types.length; i++) {
            types[i] = types[i] == null ? program.parameterTypes().get(i) : types[i];
        }
        if (program.nameParameters().isEmpty() && names.keySet().containsAll(wanted)) {
            return new Program(
                    program.kind(),
                    program.tag(),
                    program.slot(),
                    List.of(types),
                    List.of(),
                    dated ? withoutKeyFrame(program.columns()) : program.columns(),
                    program.sequences(),
                    program.rows(),
                    program.actions(),
                    program.notices());
        }
        wanted.addAll(0, program.nameParameters());
        return new Program(
                ProgramKind.ROWS,
                program.tag(),
                0,
                List.of(types),
                wanted,
                List.of(),
                List.of(),
                RowSource.SINGLE.with(expressions),
                List.of(),
                List.of());
    }

    /** The driver evaluates a name once for each execution; the server, once for each attempt. */
    private static boolean isRunByDriver(Statement statement) {
        return statement instanceof Select && NumberForStatement.in(statement) == null;
    }

    private static boolean usesDates(ColumnSource expression) throws SqlException {
        return Typed.nodes(expression).stream()
                .anyMatch(
                        node ->
                                node instanceof ColumnSource.Call call
                                        && TypeNames.isTime(call.typeName()));
    }

    /**
     * Makes the driver send {@code number_for} as a statement. A key frame carries only the name
     * that the driver has computed, so the server could not see whether it came from {@code
     * 'today'}.
     */
    private static List<ProgramColumn> withoutKeyFrame(List<ProgramColumn> columns) {
        return columns.stream()
                .map(
                        column ->
                                column.source() instanceof ColumnSource.NumberOfKey
                                        ? new ProgramColumn(
                                                column.label(),
                                                column.typeName(),
                                                new ColumnSource.Opaque())
                                        : column)
                .toList();
    }

    /** Returns the name if it is the same in every session and at any time; otherwise null. */
    private static @Nullable String constant(ColumnSource expression) throws SqlException {
        for (ColumnSource node : Typed.nodes(expression)) {
            boolean fixed =
                    node instanceof ColumnSource.Call call
                            ? !TypeNames.isTime(call.typeName())
                            : node instanceof ColumnSource.Constant;
            if (!fixed) {
                return null;
            }
        }
        try {
            return (String)
                    new Calculator(new SessionClock(ZoneOffset.UTC, Instant.EPOCH))
                            .value(expression, NO_VALUES);
        } catch (ValueException e) {
            throw Errors.error(e.sqlState(), String.valueOf(e.getMessage()), e.hint(), 0);
        }
    }

    private static List<SequenceReference.Computed> in(Statement statement) {
        Stream<@Nullable SequenceReference> references = Stream.empty();
        if (statement instanceof Select select) {
            references = select.nodes().stream().map(Expression::sequence);
        } else if (statement instanceof AccountCall call) {
            references = Stream.of(call.sequence());
        } else if (statement instanceof CounterCall call) {
            references = Stream.of(call.sequence());
        }
        return references
                .filter(SequenceReference.Computed.class::isInstance)
                .map(SequenceReference.Computed.class::cast)
                .distinct()
                .toList();
    }

    private static int parameterCount(Statement statement) {
        if (statement instanceof CounterCall call) {
            return call.parameterCount();
        }
        return statement instanceof AccountCall call
                ? call.parameterCount()
                : ((Select) statement).parameterCount();
    }

    private static Statement renamed(Statement statement, UnaryOperator<SequenceReference> names) {
        if (statement instanceof AccountCall call) {
            return new AccountCall(
                    call.function(),
                    call.label(),
                    names.apply(call.sequence()),
                    call.numbers(),
                    call.reason(),
                    call.named(),
                    call.parameterCount());
        } else if (statement instanceof CounterCall call) {
            return new CounterCall(
                    call.function(),
                    call.label(),
                    names.apply(call.sequence()),
                    call.values(),
                    call.named(),
                    call.around(),
                    call.parameterCount());
        }
        Select select = (Select) statement;
        return new Select(
                renamed(select.items(), names),
                select.rows(),
                select.parameterCount(),
                renamed(select.subquery(), names));
    }

    private static List<SelectItem> renamed(
            List<SelectItem> items, UnaryOperator<SequenceReference> names) {
        return items.stream()
                .map(item -> new SelectItem(item.label(), item.expression().renamed(names)))
                .toList();
    }
}
