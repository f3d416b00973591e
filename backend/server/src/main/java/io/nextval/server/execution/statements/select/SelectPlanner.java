package io.nextval.server.execution.statements.select;

import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.expressions.ExpressionTyper;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.RowSource.LimitedRow;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SelectItem;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.Program;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.Bound;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes the program of a SELECT of numbers, constants, parameters and what the session knows: the
 * driver makes the rows. For one statement.
 */
public final class SelectPlanner {
    private static final Set<String> PLAIN_TYPES =
            Set.of("int2", "int4", "int8", "numeric", "float8", "text", "bool", "timestamptz");

    private final String sessionSchema;
    private final Map<Integer, String> names;
    private final Schemas schemas;
    private final List<SequenceRef> sequences = new ArrayList<>();
    private final Map<SequenceRef, Integer> indexes = new HashMap<>();
    private final String[] parameterTypes;

    private SelectPlanner(
            int parameterCount, String sessionSchema, Map<Integer, String> names, Schemas schemas) {
        this.sessionSchema = sessionSchema;
        this.names = names;
        this.schemas = schemas;
        this.parameterTypes = new String[parameterCount];
        Arrays.fill(parameterTypes, "text");
    }

    /**
     * Makes the program of a SELECT.
     *
     * @param names values of the parameters that name a sequence, by their 1-based index; if one is
     *     missing the program only asks for it
     * @throws SqlException 3F000 unknown schema, 42602 bad name in a parameter, 0AX00 not served
     */
    public static Program plan(
            Select select, String sessionSchema, Map<Integer, String> names, Schemas schemas)
            throws SqlException {
        Expression.NumberFor number = NumberForStatement.in(select);
        if (number != null) {
            return NumberForStatement.plan(select, number, sessionSchema, names, schemas);
        }
        SelectPlanner planner =
                new SelectPlanner(select.parameterCount(), sessionSchema, names, schemas);
        List<Integer> wanted = nameParameters(select);
        planner.typeRows(select);
        if (!isPlain(select)) {
            return planner.computed(select, wanted);
        }
        planner.typeParameters(select);
        if (!names.keySet().containsAll(wanted)) {
            return planner.program(wanted, List.of(), RowSource.SINGLE);
        }
        List<ProgramColumn> columns = new ArrayList<>(select.items().size());
        for (SelectItem item : select.items()) {
            columns.add(planner.column(item));
        }
        return planner.program(List.of(), columns, rows(select, names));
    }

    private Program computed(Select select, List<Integer> wanted) throws SqlException {
        if (select.nodes().stream().noneMatch(Expression::isSequenceCall)) {
            throw castOfCast();
        } else if (!names.keySet().containsAll(wanted)) {
            List<SequenceReference> named =
                    select.nodes().stream()
                            .map(Expression::sequence)
                            .filter(Objects::nonNull)
                            .toList();
            List<ProgramColumn> unused =
                    new ComputedColumns(select, parameterTypes, named::indexOf).columns();
            return program(wanted, List.of(), RowSource.SINGLE);
        }
        ComputedColumns computed = new ComputedColumns(select, parameterTypes, this::sequence);
        List<ProgramColumn> columns = computed.columns();
        return program(List.of(), columns, rows(select, names).with(computed.inputs()));
    }

    /** Returns whether each column is one value with at most one cast. */
    private static boolean isPlain(Select select) {
        return select.subquery().isEmpty()
                && select.items().stream().allMatch(item -> isPlain(item.expression()));
    }

    private static boolean isPlain(Expression column) {
        if (!(column instanceof Expression.Cast cast)) {
            return isValue(column);
        }
        // A cast inside another is left out where it changes nothing.
        boolean plain =
                cast.operand() instanceof Expression.Cast inner
                        ? isValue(inner.operand())
                                && !(inner.operand() instanceof Expression.NumberFor)
                                && typeName(inner.operand()).equals(inner.typeName())
                        : isValue(cast.operand());
        return plain && isPlainType(cast.typeName());
    }

    /** Returns whether every client can cast a column to the type. */
    static boolean isPlainType(String type) {
        return PLAIN_TYPES.contains(type);
    }

    private static boolean isValue(Expression expression) {
        if (expression instanceof Expression.SetValue set) {
            return isWritten(set.value()) && isWritten(set.called());
        } else if (expression instanceof Expression.SessionValue session) {
            return session.name().equals("now") || !ExpressionTyper.readsClock(session);
        }
        return expression.isSequenceCall() || isWritten(expression);
    }

    private static boolean isWritten(Expression expression) {
        return expression instanceof Expression.Literal
                || expression instanceof Expression.Parameter;
    }

    private Program program(List<Integer> wanted, List<ProgramColumn> columns, RowSource rows) {
        return new Program(
                ProgramKind.ROWS,
                "SELECT",
                0,
                List.of(parameterTypes),
                wanted,
                columns,
                sequences,
                rows,
                List.of(),
                List.of());
    }

    /** The parameters whose values a program depends on: sequence names, and LIMIT. */
    static List<Integer> nameParameters(Select select) {
        TreeSet<Integer> parameters = new TreeSet<>();
        for (Expression node : select.nodes()) {
            if (node.sequence() instanceof SequenceReference.Argument a) {
                parameters.add(a.parameter());
            }
        }
        if (select.rows() instanceof LimitedRow limited) {
            parameters.add(limited.parameter());
        }
        return List.copyOf(parameters);
    }

    private static Expression uncast(Expression expression) {
        Expression inner = expression;
        while (inner instanceof Expression.Cast cast) {
            inner = cast.operand();
        }
        return inner;
    }

    /** Infers parameter types from casts and functions; the others stay untyped. */
    private void typeParameters(Select select) {
        for (SelectItem item : select.items()) {
            Expression expression = item.expression();
            if (expression instanceof Expression.Cast cast) {
                type(cast.operand(), cast.typeName());
            }
            if (uncast(expression) instanceof Expression.SetValue set) {
                type(set.value(), "int8");
                type(set.called(), "bool");
            }
        }
    }

    private void typeRows(Select select) {
        if (select.rows() instanceof io.nextval.sql.statement.RowSource.Series series) {
            type(series.from(), "int8");
            type(series.to(), "int8");
        } else if (select.rows() instanceof LimitedRow limited) {
            parameterTypes[limited.parameter() - 1] = "int8";
        }
    }

    private void type(Expression expression, String typeName) {
        if (expression instanceof Expression.Parameter parameter) {
            parameterTypes[parameter.index() - 1] = typeName;
        }
    }

    private ProgramColumn column(SelectItem item) throws SqlException {
        Expression expression = item.expression();
        if (!(expression instanceof Expression.Cast cast)) {
            return new ProgramColumn(item.label(), typeName(expression), source(expression));
        }
        return new ProgramColumn(item.label(), cast.typeName(), source(uncast(cast)));
    }

    private static SqlException castOfCast() {
        return new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "a cast of a cast is not supported",
                "",
                "cast once, to the type of the result",
                0);
    }

    private static String typeName(Expression expression) {
        if (expression instanceof Expression.Literal literal) {
            return literal.typeName();
        } else if (expression instanceof Expression.SessionValue session) {
            return session.name().equals("now") ? "timestamptz" : "text";
        }
        return expression instanceof Expression.Parameter ? ProgramColumn.UNTYPED : "int8";
    }

    private ColumnSource source(Expression expression) throws SqlException {
        if (expression instanceof Expression.NextValue next) {
            return new ColumnSource.NextOf(sequence(next.sequence()));
        } else if (expression instanceof Expression.CurrentValue current) {
            return new ColumnSource.CurrentOf(sequence(current.sequence()));
        } else if (expression instanceof Expression.LastValue) {
            return new ColumnSource.Last();
        } else if (expression instanceof Expression.SetValue set) {
            return new ColumnSource.SetTo(
                    sequence(set.sequence()), source(set.value()), source(set.called()));
        } else if (expression instanceof Expression.Literal literal) {
            return new ColumnSource.Constant(literal.value());
        } else if (expression instanceof Expression.Parameter parameter) {
            return new ColumnSource.Argument(parameter.index());
        } else if (expression instanceof Expression.SessionValue session) {
            return new ColumnSource.Session(session.name());
        }
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "this expression is not supported", "", "", 0);
    }

    private int sequence(SequenceReference reference) throws SqlException {
        QualifiedName name = name(reference, names);
        String schema = schemas.of(name, sessionSchema, Schemas.Use.FUNCTION).name();
        SequenceRef used = new SequenceRef(schema, name.name(), Slots.of(schema, name.name()));
        Integer known = indexes.putIfAbsent(used, sequences.size());
        if (known != null) {
            return known;
        }
        sequences.add(used);
        return sequences.size() - 1;
    }

    /** The name that a reference stands for, with the values of the parameters at hand. */
    static QualifiedName name(SequenceReference reference, Map<Integer, String> names)
            throws SqlException {
        if (reference instanceof SequenceReference.Named named) {
            return named.name();
        }
        int parameter = ((SequenceReference.Argument) reference).parameter();
        String text = names.get(parameter);
        if (text == null) {
            throw new SqlException(
                    SqlState.WRONG_PARAMETER_COUNT,
                    "no sequence name was given for parameter " + parameter,
                    "",
                    "",
                    0);
        }
        return Parser.sequenceName(text);
    }

    private static RowSource rows(Select select, Map<Integer, String> names) throws SqlException {
        if (select.rows() instanceof io.nextval.sql.statement.RowSource.Series series) {
            return new RowSource(true, bound(series.from()), bound(series.to()));
        }
        return isLimitedToNothing(select, names)
                ? new RowSource(true, Bound.of(1), Bound.of(0))
                : RowSource.SINGLE;
    }

    /** Whether the statement has {@code LIMIT ?} with the value 0. */
    static boolean isLimitedToNothing(Select select, Map<Integer, String> names)
            throws SqlException {
        if (!(select.rows() instanceof LimitedRow limited)) {
            return false;
        }
        String limit = String.valueOf(names.get(limited.parameter())).strip();
        if (!limit.matches("[0-9]+")) {
            throw new SqlException(
                    SqlState.INVALID_LIMIT,
                    "LIMIT must be an integer that is not negative",
                    "",
                    "",
                    0);
        }
        return limit.matches("0+");
    }

    private static Bound bound(Expression expression) throws SqlException {
        if (expression instanceof Expression.Parameter parameter) {
            return Bound.parameter(parameter.index());
        }
        if (expression instanceof Expression.Literal literal
                && literal.value() instanceof Long number) {
            return Bound.of(number);
        }
        throw new SqlException(
                SqlState.UNDEFINED_FUNCTION,
                "generate_series takes two integers or parameters",
                "",
                "",
                0);
    }
}
