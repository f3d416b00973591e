package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.wire.program.ColumnSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Types the expressions of one statement and turns them into the calls of a compiled plan. */
public final class ExpressionTyper {
    private static final ColumnSource NOW = new ColumnSource.Session("now");
    private static final Set<String> ARRAY_ELEMENTS =
            Set.of("int2", "int4", "int8", "numeric", "text");

    private final Coercions casts;
    private final Signatures signatures;
    private final Context context;

    /** Types what depends on the statement: sequence functions, columns and aggregates. */
    public interface Context {
        Typed of(Expression expression) throws SqlException;
    }

    /**
     * @param parameterTypes receives the type of each parameter that an expression determines
     */
    public ExpressionTyper(String[] parameterTypes, Context context) {
        this.casts = new Coercions(parameterTypes);
        this.signatures = new Signatures(casts);
        this.context = context;
    }

    /** A typer for arguments, which consist of constants, parameters and session values. */
    public static ExpressionTyper ofArguments(String[] parameterTypes) {
        return new ExpressionTyper(
                parameterTypes,
                expression -> {
                    throw Errors.notSupported(
                            "a sequence function, column or aggregate in this place", 0);
                });
    }

    /**
     * Returns whether an expression calls {@code now()} or a synonym; see {@link RepeatedArgument}.
     */
    public static boolean readsClock(Expression expression) {
        return expression.nodes().stream()
                .anyMatch(
                        node ->
                                node instanceof Expression.SessionValue value
                                        && !sessionValue(value.name()).type().equals("text"));
    }

    /**
     * Types an expression.
     *
     * @throws SqlException 42883, 42804 or 42846 for types that do not fit
     */
    public Typed type(Expression expression) throws SqlException {
        if (expression instanceof Expression.Literal literal) {
            String type = literal.typeName().equals("text") ? Typed.UNKNOWN : literal.typeName();
            return new Typed(new ColumnSource.Constant(literal.value()), type);
        } else if (expression instanceof Expression.Parameter parameter) {
            return new Typed(new ColumnSource.Argument(parameter.index()), Typed.UNKNOWN);
        } else if (expression instanceof Expression.SessionValue value) {
            return sessionValue(value.name());
        } else if (expression instanceof Expression.Cast cast) {
            return casts.cast(type(cast.operand()), cast.typeName());
        } else if (expression instanceof Expression.Call call && !call.isAggregate()) {
            return signatures.call(call, operands(call));
        }
        return context.of(expression);
    }

    /** Types an expression; a literal or parameter without a type becomes text. */
    public Typed known(Expression expression) throws SqlException {
        Typed typed = type(expression);
        return typed.isUnknown() ? new Typed(casts.to(typed, "text"), "text") : typed;
    }

    /** Types an expression with an explicit cast. */
    public ColumnSource cast(Expression expression, String type) throws SqlException {
        return casts.cast(type(expression), type).source();
    }

    /**
     * Types the argument of a function.
     *
     * @param what names the argument in errors
     * @throws SqlException 42883 unless it has the type or an implicit cast to it
     */
    public ColumnSource argument(Expression expression, String type, String what)
            throws SqlException {
        Typed typed = type(expression);
        if (!Coercions.isImplicit(typed, type)) {
            String wanted = TypeNames.displayName(type);
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    what + " must be of type " + wanted + ", not " + typed.displayName(),
                    type.equals(TypeNames.DATE)
                            ? "write a date in quotes, as '2026-03-31'; for a timestamp, name its zone, as in (now() AT TIME ZONE 'Asia/Kolkata')::date"
                            : "cast the argument to " + wanted,
                    0);
        }
        return casts.to(typed, type);
    }

    /** Types {@code min}, {@code max}, {@code count} or {@code array_agg}. */
    public Typed aggregate(Expression.Call call) throws SqlException {
        if (call.operands().size() > 1) {
            throw Signatures.undefined(call, operands(call));
        }
        Typed argument =
                known(call.operands().isEmpty() ? Expression.Literal.TRUE : call.operands().get(0));
        String type = argument.type();
        if (call.name().equals("count")) {
            type = "int8";
        } else if (call.name().equals("array_agg")) {
            if (!ARRAY_ELEMENTS.contains(type)) {
                throw Errors.notSupported("array_agg of " + argument.displayName(), 0);
            }
            type = '_' + type;
        } else if (type.equals("bool")) {
            throw Signatures.undefined(call, List.of(argument));
        }
        return new Typed(new ColumnSource.Aggregate(call.name(), argument.source()), type);
    }

    private List<Typed> operands(Expression.Call call) throws SqlException {
        List<Typed> operands = new ArrayList<>();
        for (Expression operand : call.operands()) {
            operands.add(type(operand));
        }
        return operands;
    }

    private static Typed sessionValue(String name) {
        return switch (name) {
            case "now" -> new Typed(NOW, TypeNames.TIMESTAMPTZ);
            case "current_date" -> Typed.call(Calculator.CAST, TypeNames.DATE, List.of(NOW));
            case "localtimestamp" -> Typed.call(Calculator.CAST, TypeNames.TIMESTAMP, List.of(NOW));
            default -> new Typed(new ColumnSource.Session(name), "text");
        };
    }
}
