package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.CounterArguments;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.NamedArgument;
import io.nextval.sql.statement.NamedArgument.Name;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Splits the arguments of a call into those by position and those by name. For one call. */
final class ArgumentReader {
    static final List<Name> OF_COUNTER = List.of(Name.SERIES, Name.ON_DATE);
    static final List<Name> OF_KEY = List.of(Name.SERIES, Name.ON_DATE, Name.KEY);
    static final List<Name> OF_SETTLE = List.of(Name.SERIES, Name.ON_DATE, Name.KEY, Name.CODE);
    static final List<Name> OF_VOID = List.of(Name.values());

    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;
    private final List<SqlNode> positional = new ArrayList<>();
    private final List<NamedArgument> named = new ArrayList<>();
    private @Nullable SqlNode reason;

    ArgumentReader(SourceText source, NameReader names, ExpressionReader expressions) {
        this.source = source;
        this.names = names;
        this.expressions = expressions;
    }

    static boolean hasNamed(SqlCall call) {
        return call.getOperandList().stream().anyMatch(ArgumentReader::isNamed);
    }

    private static boolean isNamed(@Nullable SqlNode operand) {
        return operand != null && operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT;
    }

    /**
     * Reads the named arguments, and keeps the others for {@link #positional}.
     *
     * @param allowed the names that the function has; with {@code code}, the values may be arrays
     * @throws SqlException 42601 for a repeated name or a wrong order, 42883 for an unknown name
     */
    void read(SqlCall call, String function, List<Name> allowed) throws SqlException {
        for (SqlNode operand : call.getOperandList()) {
            int position = Positions.of(operand, source);
            if (isNamed(operand)) {
                SqlCall assignment = (SqlCall) operand;
                SqlIdentifier name = assignment.operand(1);
                add(
                        name(names.simple(name), function, allowed, Positions.of(name, source)),
                        assignment.operand(0),
                        allowed.contains(Name.CODE));
            } else if (named.isEmpty() && reason == null) {
                positional.add(operand);
            } else {
                throw Errors.error(
                        SqlState.SYNTAX_ERROR,
                        "positional argument cannot follow named argument",
                        "",
                        position);
            }
        }
    }

    List<SqlNode> positional() {
        return positional;
    }

    List<NamedArgument> named() {
        return named;
    }

    /** The argument {@code reason}, which is not among {@link #named}. */
    @Nullable SqlNode reason() {
        return reason;
    }

    /** Takes a positional argument as a named one, which then comes first. */
    void addFirst(Name name, SqlNode value) throws SqlException {
        add(name, value, false);
        named.add(0, named.remove(named.size() - 1));
    }

    private static Name name(String written, String function, List<Name> allowed, int position)
            throws SqlException {
        for (Name name : allowed) {
            if (name.word().equals(written)) {
                return name;
            }
        }
        throw Errors.error(
                SqlState.UNDEFINED_FUNCTION,
                "function "
                        + function
                        + " has no argument named \""
                        + Errors.shorten(written)
                        + '"',
                "its named arguments are "
                        + allowed.stream()
                                .map(Name::word)
                                .collect(Collectors.joining(", "))
                                .replaceFirst(", (\\w+)$", " and $1"),
                position);
    }

    private void add(Name name, SqlNode node, boolean takesArray) throws SqlException {
        if (name == Name.REASON ? reason != null : NamedArgument.find(named, name) != null) {
            throw Errors.error(
                    SqlState.SYNTAX_ERROR,
                    "argument name \"" + name.word() + "\" used more than once",
                    "",
                    Positions.of(node, source));
        } else if (name == Name.REASON) {
            reason = node;
        } else if (takesArray && node.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
            for (SqlNode element : ((SqlCall) node).getOperandList()) {
                addValue(name, element);
            }
        } else {
            addValue(name, node);
        }
    }

    private void addValue(Name name, SqlNode node) throws SqlException {
        int position = Positions.of(node, source);
        if (SqlUtil.isNullLiteral(node, true)) {
            throw CounterArguments.isNull(name, position);
        }
        boolean isDate = name == Name.ON_DATE;
        Expression value;
        try {
            value = isDate ? date(node) : new KeyReader(source, names, expressions).read(node);
            if (value == null && isDate && node.getKind() != SqlKind.LITERAL) {
                value = expressions.argument(node, name.word());
            }
        } catch (SqlException e) {
            throw e.sqlState().equals(SqlState.UNDEFINED_COLUMN)
                    ? Errors.error(
                            e.sqlState(),
                            e.getMessage(),
                            "write the value of " + name.word() + " in single quotes",
                            position)
                    : e;
        }
        if (value == null) {
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    name.word()
                            + " must be "
                            + (isDate ? "a date" : "a string, an integer, a UUID or bytes"),
                    "pass a constant or a parameter",
                    position);
        }
        named.add(new NamedArgument(name, value));
    }

    private @Nullable Expression date(SqlNode node) throws SqlException {
        if (node instanceof SqlCall cast
                && cast.getKind() == SqlKind.CAST
                && isDate(cast.operand(1))) {
            return date(cast.operand(0));
        }
        Expression value =
                node instanceof SqlUnknownLiteral literal && literal.tag.equalsIgnoreCase("date")
                        ? new Expression.Literal(literal.getValue(), "text")
                        : node instanceof SqlCharStringLiteral || node instanceof SqlDynamicParam
                                ? expressions.read(node)
                                : null;
        if (value instanceof Expression.Literal literal) {
            int unused =
                    Days.parse(
                            String.valueOf(literal.value()), "on_date", Positions.of(node, source));
        }
        return value;
    }

    private static boolean isDate(SqlNode type) {
        return type instanceof SqlDataTypeSpec spec
                && Identifier.fold(spec.getTypeName().toString()).equals("date");
    }
}
