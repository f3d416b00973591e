package io.nextval.server.query.plan;

import io.nextval.jdbc.functions.time.TimeRoutine;
import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.server.query.function.TimeFunction;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.sql.error.SqlState;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql2rel.SqlRexContext;
import org.apache.calcite.sql2rel.StandardConvertletTable;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/**
 * Types and converts the calls that {@link TimeRoutines} has, in the place of Calcite, whose dates
 * have other rules. The tree is not changed, so that an expression stays equal to its copy in GROUP
 * BY.
 */
final class TimeCalls {
    private TimeCalls() {}

    /** Returns whether a call has the name of a routine. */
    static boolean isNamed(SqlCall call) {
        return TimeRoutines.names().contains(name(call));
    }

    /** Returns whether a call can be nothing but a routine. */
    static boolean isCertain(SqlCall call) {
        return isNamed(call) && !TimeRoutines.isShared(name(call));
    }

    /**
     * Returns the routine that a call means, or null if the call is not about dates.
     *
     * @param typeOf gives the type of an operand, or null if it is not known
     * @throws QueryException 42883 if no routine takes the operands
     */
    static @Nullable TimeRoutine resolve(
            SqlCall call, Function<SqlNode, @Nullable RelDataType> typeOf) {
        if (!isNamed(call)) {
            return null;
        }
        List<String> types = new ArrayList<>();
        for (SqlNode operand : call.getOperandList()) {
            if (operand instanceof SqlDynamicParam) {
                types.add(TimeRoutines.PARAMETER);
            } else if (operand instanceof SqlCharStringLiteral
                    || SqlUtil.isNullLiteral(operand, false)) {
                types.add(TimeRoutines.UNKNOWN);
            } else {
                RelDataType type = typeOf.apply(operand);
                types.add(
                        type == null || type.getSqlTypeName() == SqlTypeName.NULL
                                ? TimeRoutines.UNKNOWN
                                : Types.nameOf(type));
            }
        }
        if (!isCertain(call) && types.stream().noneMatch(TypeNames::isTime)) {
            return null;
        }
        TimeRoutine routine = TimeRoutines.find(name(call), types);
        if (routine == null) {
            throw undefined(call, types);
        }
        return routine;
    }

    /** Converts a validated call to algebra. */
    static RexNode convert(SqlRexContext context, SqlCall call) {
        TimeRoutine routine = resolve(call, context.getValidator()::getValidatedNodeTypeIfKnown);
        if (routine == null) {
            return Objects.requireNonNull(StandardConvertletTable.INSTANCE.get(call))
                    .convertCall(context, call);
        }
        RexBuilder rex = context.getRexBuilder();
        List<RexNode> operands = new ArrayList<>();
        for (int i = 0; i < call.operandCount(); i++) {
            String typeName = routine.parameters().get(i);
            RelDataType type = Types.nullable(rex.getTypeFactory(), typeName);
            RexNode operand =
                    SqlUtil.isNullLiteral(call.operand(i), false)
                            ? rex.makeNullLiteral(type)
                            : context.convertExpression(call.operand(i));
            operands.add(
                    Types.nameOf(operand.getType()).equals(typeName)
                            ? operand
                            : rex.makeAbstractCast(type, operand, false));
        }
        return rex.makeCall(new TimeFunction(routine), operands);
    }

    private static String name(SqlCall call) {
        return call.getOperator().getName().toLowerCase(Locale.ROOT);
    }

    private static QueryException undefined(SqlCall call, List<String> types) {
        List<String> shown =
                types.stream()
                        .map(
                                type ->
                                        type.equals(TimeRoutines.PARAMETER)
                                                ? TimeRoutines.UNKNOWN
                                                : TypeNames.displayName(type))
                        .toList();
        String name = name(call);
        String state = SqlState.UNDEFINED_FUNCTION;
        String message = "function " + name + "(" + String.join(", ", shown) + ") does not exist";
        if (name.equals(TimeRoutines.TO_INTERVAL)) {
            state = SqlState.CANNOT_CAST;
            message = "cannot cast type " + shown.get(0) + " to interval";
        } else if (!(call.getOperator() instanceof SqlFunction)) {
            message =
                    "operator does not exist: "
                            + (shown.size() == 1
                                    ? name + " " + shown.get(0)
                                    : String.join(" " + name + " ", shown));
        }
        SqlParserPos position = call.getParserPosition();
        return new QueryException(
                state,
                message,
                "docs/reference/dates.md lists the operators and functions of dates",
                position.getLineNum(),
                position.getColumnNum());
    }
}
