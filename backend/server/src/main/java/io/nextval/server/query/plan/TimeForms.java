package io.nextval.server.query.plan;

import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.server.query.function.Functions;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.sql.error.SqlState;

import org.apache.calcite.sql.SqlAbstractDateTimeLiteral;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.fun.SqlOverlapsOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

import java.util.List;
import java.util.Locale;

/** Writes the syntax of dates as calls of functions, and refuses the types of time of day. */
final class TimeForms {
    static final String AT_TIME_ZONE = "AT TIME ZONE";

    private TimeForms() {}

    /** Returns what stands for a node, which is the node itself unless it is such syntax. */
    static SqlNode written(SqlNode node) {
        SqlParserPos position = node.getParserPosition();
        if (node instanceof SqlIntervalLiteral || node.getKind() == SqlKind.INTERVAL) {
            throw refused(
                    "an interval of this form",
                    "write interval '1 hour' or n * interval '1 hour'",
                    position);
        } else if (node instanceof SqlUnknownLiteral literal && literal.tag.startsWith("TIME")) {
            throw timeOfDay(position);
        } else if (node instanceof SqlAbstractDateTimeLiteral escape) {
            // JDBC's {d '…'}, {t '…'} and {ts '…'}
            return cast(
                    SqlStdOperatorTable.CAST.createCall(
                            position,
                            SqlLiteral.createCharString(escape.toFormattedString(), position),
                            type(escape.getTypeName(), -1, position)));
        }
        if (!(node instanceof SqlCall call)) {
            return node;
        } else if (call.getKind() == SqlKind.CAST) {
            return cast(call);
        } else if (call.getKind() == SqlKind.EXTRACT
                && call.operand(0) instanceof SqlIntervalQualifier unit) {
            String name = unit.timeFrameName != null ? unit.timeFrameName : unit.getUnit().name();
            return Functions.call(
                    "extract",
                    position,
                    List.of(
                            SqlLiteral.createCharString(name.toLowerCase(Locale.ROOT), position),
                            call.operand(1)));
        } else if (call.getOperandList().stream().anyMatch(SqlIntervalQualifier.class::isInstance)
                || call.getOperator() instanceof SqlOverlapsOperator) {
            throw refused(
                    call.getOperator().getName().toLowerCase(Locale.ROOT) + " of this form",
                    "docs/reference/dates.md lists the operators and functions of dates",
                    position);
        } else if (call.getOperator().getName().equals(AT_TIME_ZONE)) {
            return Functions.call("timezone", position, List.of(call.operand(1), call.operand(0)));
        }
        return node;
    }

    private static SqlNode cast(SqlCall cast) {
        if (cast.operandCount() < 2 || !(cast.operand(1) instanceof SqlDataTypeSpec type)) {
            return cast;
        }
        SqlParserPos position = cast.getParserPosition();
        String name = type.getTypeName().toString().toLowerCase(Locale.ROOT);
        if (type.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec) {
            return cast;
        } else if (name.matches("time(tz|_tz|_with_local_time_zone)?")) {
            throw timeOfDay(type.getParserPosition());
        } else if (name.equals(Types.INTERVAL)) {
            return Functions.call(TimeRoutines.TO_INTERVAL, position, List.of(cast.operand(0)));
        } else if (name.startsWith(Types.INTERVAL + " ")) {
            String fields = name.substring(Types.INTERVAL.length() + 1);
            if (fields.contains(" ")) {
                throw refused("an interval with a precision", "leave the precision out", position);
            }
            return Functions.call(
                    TimeRoutines.TO_INTERVAL,
                    position,
                    List.of(cast.operand(0), SqlLiteral.createCharString(fields, position)));
        } else if (name.equals("timestamp_tz")
                && type.getTypeNameSpec() instanceof SqlBasicTypeNameSpec basic) {
            cast.setOperand(
                    1,
                    type(
                            SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE,
                            basic.getPrecision(),
                            position));
        }
        return cast;
    }

    private static SqlDataTypeSpec type(SqlTypeName name, int precision, SqlParserPos position) {
        return new SqlDataTypeSpec(new SqlBasicTypeNameSpec(name, precision, position), position);
    }

    private static QueryException timeOfDay(SqlParserPos position) {
        return refused("the type time", Functions.TIME_OF_DAY_HINT, position);
    }

    private static QueryException refused(String what, String hint, SqlParserPos position) {
        return new QueryException(
                SqlState.FEATURE_NOT_SUPPORTED,
                what + " is not supported",
                hint,
                position.getLineNum(),
                position.getColumnNum());
    }
}
