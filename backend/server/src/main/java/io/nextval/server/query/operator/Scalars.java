package io.nextval.server.query.operator;

import io.nextval.jdbc.functions.time.TimeCasts;
import io.nextval.jdbc.functions.value.Arithmetic;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueFunction;
import io.nextval.server.query.function.ObjectNames;
import io.nextval.server.query.function.PgFunctions;
import io.nextval.server.query.function.ScalarFunctions;
import io.nextval.server.query.function.SetFunction;
import io.nextval.server.query.function.TimeFunction;
import io.nextval.server.query.pattern.RegexFunctions;
import io.nextval.server.query.pattern.TextPattern;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.value.NamedOid;
import io.nextval.server.query.value.QueryCasts;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.server.query.value.Values;

import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlTrimFunction;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Expressions of Calcite's algebra as trees of small objects that compute them. Classes are not
 * made at run time, so any number of different queries leaves nothing behind.
 */
final class Scalars {
    private final Subqueries subqueries;

    Scalars(Subqueries subqueries) {
        this.subqueries = subqueries;
    }

    List<Scalar> build(List<? extends RexNode> expressions) {
        List<Scalar> scalars = new ArrayList<>(expressions.size());
        for (RexNode expression : expressions) {
            scalars.add(build(expression));
        }
        return List.copyOf(scalars);
    }

    Scalar build(RexNode expression) {
        if (expression instanceof RexInputRef column) {
            int index = column.getIndex();
            return (run, row) -> row[index];
        } else if (expression instanceof RexLiteral literal) {
            Object value = literal(literal);
            return (run, row) -> value;
        } else if (expression instanceof RexDynamicParam parameter) {
            int index = parameter.getIndex();
            return (run, row) -> run.parameter(index);
        } else if (expression instanceof RexFieldAccess access
                && access.getReferenceExpr() instanceof RexCorrelVariable outer) {
            CorrelationId id = outer.id;
            int index = access.getField().getIndex();
            return (run, row) -> run.outerRow(id)[index];
        } else if (expression instanceof RexSubQuery subquery) {
            return subqueries.scalar(subquery, build(subquery.getOperands()));
        } else if (expression instanceof RexOver) {
            throw QueryException.notSupported("a window function in this place");
        } else if (expression instanceof RexCall call) {
            boolean ofTime =
                    call.getOperator() instanceof TimeFunction
                            || TypeNames.isTime(Types.nameOf(call.getType()));
            return ofTime && isConstant(call) ? once(call(call)) : call(call);
        }
        throw QueryException.notSupported("an expression of this form");
    }

    private static boolean isConstant(RexNode node) {
        return node instanceof RexLiteral
                || node instanceof RexDynamicParam
                || (node instanceof RexCall call
                        && !(node instanceof RexSubQuery)
                        && call.operands.stream().allMatch(Scalars::isConstant));
    }

    /** Computes a constant once in a run, so that the text of a date is not read for each row. */
    private static Scalar once(Scalar constant) {
        return (run, row) ->
                run.once(constant, () -> Optional.ofNullable(constant.value(run, row)))
                        .orElse(null);
    }

    private static @Nullable Object literal(RexLiteral literal) {
        if (literal.isNull()) {
            return null;
        }
        RelDataType type = literal.getType();
        return switch (literal.getTypeName()) {
            case BOOLEAN -> literal.getValueAs(Boolean.class);
            case CHAR, VARCHAR -> literal.getValueAs(String.class);
            case SYMBOL -> literal.getValue();
            case TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL, FLOAT, REAL, DOUBLE -> {
                BigDecimal number = literal.getValueAs(BigDecimal.class);
                yield number == null ? null : QueryCasts.cast(number, Types.nameOf(type));
            }
            default ->
                    throw QueryException.notSupported(
                            "a literal of type "
                                    + type.getSqlTypeName().getName().toLowerCase(Locale.ROOT));
        };
    }

    private Scalar call(RexCall call) {
        return switch (call.getKind()) {
            case AND -> and(build(call.getOperands()));
            case OR -> or(build(call.getOperands()));
            case EQUALS,
                    NOT_EQUALS,
                    LESS_THAN,
                    LESS_THAN_OR_EQUAL,
                    GREATER_THAN,
                    GREATER_THAN_OR_EQUAL ->
                    comparison(call);
            case IS_DISTINCT_FROM -> distinct(call, true);
            case IS_NOT_DISTINCT_FROM -> distinct(call, false);
            case NOT -> {
                Scalar operand = build(call.operands.get(0));
                yield (run, row) ->
                        operand.value(run, row) instanceof Boolean flag ? (Object) !flag : null;
            }
            case IS_NULL, IS_UNKNOWN -> test(call, null, true);
            case IS_NOT_NULL -> test(call, null, false);
            case IS_TRUE -> test(call, true, true);
            case IS_NOT_TRUE -> test(call, true, false);
            case IS_FALSE -> test(call, false, true);
            case IS_NOT_FALSE -> test(call, false, false);
            case CASE -> choice(build(call.getOperands()));
            case COALESCE -> firstNotNull(build(call.getOperands()));
            case CAST -> cast(call);
            case REINTERPRET -> build(call.operands.get(0));
            case PLUS, MINUS, TIMES, DIVIDE, MOD -> arithmetic(call);
            case MINUS_PREFIX -> {
                Scalar operand = build(call.operands.get(0));
                String type = Types.nameOf(call.getType());
                yield (run, row) -> {
                    Object value = operand.value(run, row);
                    return value == null ? null : Arithmetic.negate(value, type);
                };
            }
            case PLUS_PREFIX -> build(call.operands.get(0));
            case LIKE, SIMILAR, POSIX_REGEX_CASE_SENSITIVE, POSIX_REGEX_CASE_INSENSITIVE ->
                    matching(call);
            case SEARCH -> build(RexUtil.expandSearch(subqueries.rexBuilder(), null, call));
            case TRIM -> trim(call);
            case ROW -> throw QueryException.notSupported("a row as a value");
            default -> function(call);
        };
    }

    static Scalar and(List<Scalar> operands) {
        return (run, row) -> {
            boolean unknown = false;
            for (Scalar operand : operands) {
                Object value = operand.value(run, row);
                if (value == null) {
                    unknown = true;
                } else if (!(Boolean) value) {
                    return false;
                }
            }
            return unknown ? null : (Object) true;
        };
    }

    private static Scalar or(List<Scalar> operands) {
        return (run, row) -> {
            boolean unknown = false;
            for (Scalar operand : operands) {
                Object value = operand.value(run, row);
                if (value == null) {
                    unknown = true;
                } else if ((Boolean) value) {
                    return true;
                }
            }
            return unknown ? null : (Object) false;
        };
    }

    private Scalar comparison(RexCall call) {
        if (call.operands.get(0).getType().isStruct()) {
            throw QueryException.notSupported("comparing rows");
        }
        Scalar left = build(call.operands.get(0));
        Scalar right = build(call.operands.get(1));
        SqlKind kind = call.getKind();
        return (run, row) -> {
            Object a = left.value(run, row);
            Object b = right.value(run, row);
            return a == null || b == null ? null : (Object) holds(kind, Values.compare(a, b));
        };
    }

    /** Whether a comparison holds, given the result of comparing its two values. */
    static boolean holds(SqlKind kind, int order) {
        return switch (kind) {
            case EQUALS -> order == 0;
            case NOT_EQUALS -> order != 0;
            case LESS_THAN -> order < 0;
            case LESS_THAN_OR_EQUAL -> order <= 0;
            case GREATER_THAN -> order > 0;
            case GREATER_THAN_OR_EQUAL -> order >= 0;
            default -> throw QueryException.notSupported("the operator " + kind.sql);
        };
    }

    private Scalar distinct(RexCall call, boolean wanted) {
        Scalar left = build(call.operands.get(0));
        Scalar right = build(call.operands.get(1));
        return (run, row) -> {
            Object a = left.value(run, row);
            Object b = right.value(run, row);
            boolean same = (a == null || b == null) ? a == b : Values.compare(a, b) == 0;
            return same != wanted;
        };
    }

    private Scalar test(RexCall call, @Nullable Boolean asked, boolean wanted) {
        Scalar operand = build(call.operands.get(0));
        return (run, row) -> {
            Object value = operand.value(run, row);
            boolean is = asked == null ? value == null : asked.equals(value);
            return is == wanted;
        };
    }

    private static Scalar choice(List<Scalar> operands) {
        return (run, row) -> {
            int last = operands.size() - 1;
            for (int i = 0; i < last; i += 2) {
                if (Boolean.TRUE.equals(operands.get(i).value(run, row))) {
                    return operands.get(i + 1).value(run, row);
                }
            }
            return operands.get(last).value(run, row);
        };
    }

    private static Scalar firstNotNull(List<Scalar> operands) {
        return (run, row) -> {
            for (Scalar operand : operands) {
                Object value = operand.value(run, row);
                if (value != null) {
                    return value;
                }
            }
            return null;
        };
    }

    private Scalar cast(RexCall call) {
        Scalar operand = build(call.operands.get(0));
        RelDataType type = call.getType();
        if (type.isStruct()) {
            throw QueryException.notSupported("a row as a value");
        } else if (Types.isOid(type)) {
            return ofCatalog(ObjectNames.CLASS, call);
        }
        return (run, row) -> QueryCasts.cast(operand.value(run, row), type, run.clock());
    }

    private Scalar arithmetic(RexCall call) {
        Scalar left = build(call.operands.get(0));
        Scalar right = build(call.operands.get(1));
        Arithmetic.Operator kind = Arithmetic.Operator.valueOf(call.getKind().name());
        String type = Types.nameOf(call.getType());
        if (!Types.isNumber(call.getType())) {
            throw QueryException.notSupported(
                    "the operator " + call.getOperator().getName() + " for the type " + type);
        }
        return (run, row) -> {
            Object a = left.value(run, row);
            Object b = right.value(run, row);
            return a == null || b == null ? null : Arithmetic.binary(kind, a, b, type);
        };
    }

    private Scalar matching(RexCall call) {
        List<Scalar> operands = build(call.getOperands());
        boolean fixed = call.operands.stream().skip(1).allMatch(Scalars::isFixed);
        TextPattern.Maker maker = TextPattern.maker(call.getOperator());
        return (run, row) -> {
            Object text = operands.get(0).value(run, row);
            Object pattern = operands.get(1).value(run, row);
            Object escape = operands.size() > 2 ? operands.get(2).value(run, row) : "\\";
            if (text == null || pattern == null || escape == null) {
                return null;
            }
            if (!fixed) {
                return maker.make((String) pattern, (String) escape)
                        .matches((String) text, run.budget());
            }
            TextPattern cached =
                    run.once(
                            operands,
                            () -> {
                                TextPattern made = maker.make((String) pattern, (String) escape);
                                run.budget().retain(made.bytes());
                                return made;
                            });
            return cached.matches((String) text, run.budget());
        };
    }

    /** True for what is the same for all rows of a run. */
    private static boolean isFixed(RexNode node) {
        RexNode value = RexUtil.removeCast(node);
        return value instanceof RexLiteral || value instanceof RexDynamicParam;
    }

    private Scalar trim(RexCall call) {
        List<Scalar> operands = build(call.getOperands());
        return (run, row) -> {
            Object flag = operands.get(0).value(run, row);
            Object characters = operands.get(1).value(run, row);
            Object text = operands.get(2).value(run, row);
            return characters == null || text == null
                    ? null
                    : Texts.trim(
                            (String) text,
                            (String) characters,
                            flag != SqlTrimFunction.Flag.TRAILING,
                            flag != SqlTrimFunction.Flag.LEADING);
        };
    }

    private Scalar function(RexCall call) {
        String name = call.getOperator().getName().toLowerCase(Locale.ROOT);
        if (call.getOperator() instanceof TimeFunction function) {
            return function.scalar(build(call.getOperands()));
        } else if (name.equals("= any")) {
            return quantified(build(call.getOperands()));
        } else if (call.operands.isEmpty()) {
            return (run, row) -> ScalarFunctions.ofSession(name, run);
        } else if (SetFunction.ofOperator(name) != null) {
            throw QueryException.notSupported("a set-returning function in this place");
        } else if (PgFunctions.isOne(name)) {
            return ofCatalog(name, call);
        }
        if (RegexFunctions.NAMES.contains(name)) {
            return expression(name, build(call.getOperands()));
        }
        ValueFunction function = ScalarFunctions.find(name);
        if (function == null) {
            throw QueryException.notSupported("the function or operator " + name);
        }
        boolean takesNull = function.takesNull();
        boolean takesNames = takesNull || name.startsWith("quote_");
        List<Scalar> operands = build(call.getOperands());
        String type = Types.nameOf(call.getType());
        // These functions compute in the type of their result.
        boolean ofNumber =
                function.result().equals(ValueFunction.FIRST)
                        || function.result().equals(ValueFunction.ROUNDED);
        return (run, row) -> {
            @Nullable Object[] arguments = new @Nullable Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).value(run, row);
                if (arguments[i] == null && !takesNull) {
                    return null;
                } else if (arguments[i] instanceof NamedOid named && !takesNames) {
                    arguments[i] = named.oid();
                } else {
                    arguments[i] = TimeCasts.shown(arguments[i], run.clock());
                }
            }
            if (ofNumber) {
                arguments[0] = QueryCasts.cast(arguments[0], type);
                return QueryCasts.cast(function.body().apply(arguments), type);
            }
            return function.body().apply(arguments);
        };
    }

    private static Scalar quantified(List<Scalar> operands) {
        return (run, row) -> {
            @Nullable Object[] arguments = new @Nullable Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).value(run, row);
            }
            return ScalarFunctions.quantified(
                    arguments, (text, type) -> QueryCasts.cast(text, type, run.clock()));
        };
    }

    private static Scalar expression(String name, List<Scalar> operands) {
        return (run, row) -> {
            @Nullable Object[] arguments = new @Nullable Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).value(run, row);
                if (arguments[i] == null) {
                    return null;
                }
            }
            return run.once(operands, RegexFunctions::new).value(name, arguments, run.budget());
        };
    }

    private Scalar ofCatalog(String name, RexCall call) {
        List<Scalar> arguments = build(call.getOperands());
        boolean known = isKnownText(PgFunctions.object(name, call.getOperands()));
        subqueries.scan(PgFunctions.scan(name, arguments, known));
        return PgFunctions.scalar(name, arguments);
    }

    /** True for a text that is there before anything is read. */
    private static boolean isKnownText(RexNode node) {
        boolean text = Types.nameOf(node.getType()).equals("text");
        return text
                && (node instanceof RexLiteral
                        || node instanceof RexDynamicParam
                        || (node.getKind() == SqlKind.CAST
                                && isKnownText(((RexCall) node).operands.get(0))));
    }
}
