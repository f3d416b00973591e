package io.nextval.server.query.plan;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.query.function.Functions;
import io.nextval.server.query.function.ObjectNames;
import io.nextval.server.query.function.RowFunction;
import io.nextval.server.query.pattern.RegexFunctions;
import io.nextval.server.query.value.QueryException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Query;

import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlFloorFunction;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes what only PostgreSQL has as what the planner understands, in place: casts to types such as
 * regclass become functions, {@code x = ANY (ARRAY[…])} becomes IN, {@code pg_sequence_parameters}
 * a query of {@code pg_sequence}.
 */
final class PgForms extends SqlBasicVisitor<@Nullable Void> {
    private static final String PARAMETERS = "pg_sequence_parameters";

    /** Planning a list takes longer than running over an array. */
    private static final int WRITTEN_OUT_MAX = 100;

    /** The name that stands for the argument in the query. */
    private static final String ARGUMENT = "the oid";

    private static final String PARAMETERS_QUERY =
            "SELECT seqstart AS start_value, seqmin AS minimum_value, seqmax AS maximum_value,"
                    + " seqincrement AS increment, seqcycle AS cycle_option, seqcache AS"
                    + " cache_size, seqtypid AS data_type FROM pg_catalog.pg_sequence WHERE"
                    + " seqrelid = \""
                    + ARGUMENT
                    + '"';

    @Override
    public @Nullable Void visit(SqlCall call) {
        for (int i = 0; i < call.operandCount(); i++) {
            SqlNode operand = call.getOperandList().get(i);
            if (operand != null) {
                SqlNode written = call.getKind() == SqlKind.AS ? source(operand) : written(operand);
                if (written != operand) {
                    call.setOperand(i, written);
                }
                written.accept(this);
            }
        }
        return null;
    }

    @Override
    public @Nullable Void visit(SqlNodeList list) {
        for (int i = 0; i < list.size(); i++) {
            SqlNode written = written(list.get(i));
            list.set(i, written);
            written.accept(this);
        }
        return null;
    }

    private static SqlNode written(SqlNode node) {
        SqlNode source = source(node);
        if (source != node && node.getKind() == SqlKind.COLLECTION_TABLE) {
            SqlParserPos position = node.getParserPosition();
            return SqlStdOperatorTable.AS.createCall(
                    position, source, new SqlIdentifier(PARAMETERS, position));
        }
        return source;
    }

    /** As {@link #written}, for what has its name already. */
    private static SqlNode source(SqlNode original) {
        SqlNode node = TimeForms.written(original);
        if (node instanceof SqlNumericLiteral number && !number.isExact()) {
            return numeric(number);
        }
        if (!(node instanceof SqlCall call)) {
            return node;
        }
        SqlParserPos position = call.getParserPosition();
        if (call.getKind() == SqlKind.CAST
                && call.operandCount() > 1
                && call.operand(1) instanceof SqlDataTypeSpec type) {
            return cast(call, type);
        } else if (call.getOperator() instanceof SqlQuantifyOperator quantifier
                && call.operand(1) instanceof SqlNodeList list
                && list.size() == 1) {
            return quantified(call, quantifier, list.get(0));
        } else if (call.getKind() == SqlKind.EQUALS
                && call.operand(0) instanceof SqlIdentifier
                && isElement(call.operand(1))) {
            // An element is a text here; ANY casts it to the type of the column.
            SqlNode array = Functions.call("array", position, List.of(call.operand(1)));
            return compared("=", false, call.operand(0), array, position);
        } else if (call.getKind() == SqlKind.AS && call.operandCount() == 2) {
            return named(call);
        } else if (call.getKind() == SqlKind.UNNEST && call.operandCount() == 1) {
            return rows(RowFunction.UNNEST, call);
        } else if (call.getKind() == SqlKind.COLLECTION_TABLE
                && (isRowFunction(call.operand(0))
                        || isFunction(call.operand(0), RowFunction.KEYWORDS))
                && !(((SqlCall) call.operand(0)).getOperator() instanceof RowFunction)) {
            SqlCall function = call.operand(0);
            return rows(function.getOperator().getName().toLowerCase(Locale.ROOT), function);
        } else if (isFunction(call, "substring")
                && call.operandCount() == 2
                && call.operand(1) instanceof SqlCharStringLiteral) {
            return Functions.call(RegexFunctions.SUBSTRING, position, call.getOperandList());
        } else if (isFunction(call, "substring")
                && call.operandCount() == 3
                && call.operand(1) instanceof SqlCharStringLiteral
                && call.operand(2) instanceof SqlCharStringLiteral) {
            throw new QueryException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "substring with a SIMILAR pattern is not supported",
                    "write positions as integers, without quotes, or use substring(text FROM 'regular expression')",
                    position.getLineNum(),
                    position.getColumnNum());
        } else if (call.getOperator().equals(SqlStdOperatorTable.ITEM)) {
            return Functions.call(Functions.ELEMENT, position, call.getOperandList());
        } else if (call.getOperator() instanceof SqlFloorFunction function) {
            return Functions.call(
                    function.getName().toLowerCase(Locale.ROOT), position, call.getOperandList());
        } else if (call.getOperator().getName().equals("&")) {
            return Functions.call(Functions.BIT_AND, position, call.getOperandList());
        } else if (call.getKind() == SqlKind.BITXOR) {
            return Functions.call("power", position, call.getOperandList());
        } else if (call.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
            return Functions.call("array", position, call.getOperandList());
        } else if (call.getKind() == SqlKind.ARRAY_QUERY_CONSTRUCTOR) {
            return arrayOf(call.operand(0), position);
        } else if (call.getKind() == SqlKind.COLLECTION_TABLE && isParameters(call.operand(0))) {
            SqlCall function = call.operand(0);
            return SqlStdOperatorTable.LATERAL.createCall(
                    position, parameters(PARAMETERS_QUERY, function.operand(0)));
        } else if (call.getKind() == SqlKind.DOT
                && isParameters(call.operand(0))
                && call.operand(1) instanceof SqlIdentifier field) {
            SqlCall function = call.operand(0);
            String name = SqlQuotes.identifier(field.getSimple());
            return SqlStdOperatorTable.SCALAR_QUERY.createCall(
                    position,
                    parameters(
                            "SELECT " + name + " FROM (" + PARAMETERS_QUERY + ") p",
                            function.operand(0)));
        }
        return node;
    }

    /**
     * {@code ARRAY(SELECT …)}: the elements that array_agg collects, and an empty array for none.
     */
    private static SqlNode arrayOf(SqlNode query, SqlParserPos position) {
        SqlIdentifier element = new SqlIdentifier("element", position);
        SqlNode named =
                SqlStdOperatorTable.AS.createCall(
                        position, query, new SqlIdentifier("elements", position), element);
        SqlNode collected = SqlLibraryOperators.ARRAY_AGG.createCall(position, element);
        SqlNode one =
                new SqlSelect(
                        position,
                        null,
                        SqlNodeList.of(collected),
                        named,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);
        return Functions.call(
                Functions.ARRAY_OF_QUERY,
                position,
                List.of(SqlStdOperatorTable.SCALAR_QUERY.createCall(position, one)));
    }

    /** A constant such as {@code 1e3} is a double in Calcite, and a numeric in PostgreSQL. */
    private static SqlNode numeric(SqlNumericLiteral number) {
        SqlParserPos position = number.getParserPosition();
        return SqlStdOperatorTable.CAST.createCall(
                position,
                SqlLiteral.createCharString(
                        number.getValueAs(BigDecimal.class).toString(), position),
                new SqlDataTypeSpec(
                        new SqlBasicTypeNameSpec(SqlTypeName.DECIMAL, position), position));
    }

    /** Whether this is {@code array[i]}, or the element {@code (record).x} of an expanded array. */
    private static boolean isElement(SqlNode node) {
        return node instanceof SqlCall call
                && (call.getOperator().equals(SqlStdOperatorTable.ITEM)
                        || (call.getKind() == SqlKind.DOT
                                && call.operand(1) instanceof SqlIdentifier field
                                && field.names.equals(List.of("x"))));
    }

    private static boolean isParameters(SqlNode node) {
        return isFunction(node, PARAMETERS) && ((SqlCall) node).operandCount() == 1;
    }

    private static boolean isRowFunction(SqlNode node) {
        return isFunction(node, RowFunction.SERIES) || isFunction(node, RowFunction.UNNEST);
    }

    private static boolean isFunction(SqlNode node, String name) {
        return node instanceof SqlCall call
                && call.getOperator() instanceof SqlFunction function
                && function.getName().equalsIgnoreCase(name);
    }

    /** Functions after FROM may use the columns of what stands before them. */
    private static SqlNode rows(String name, SqlCall function) {
        SqlParserPos position = function.getParserPosition();
        SqlNode known = Functions.call(name, position, function.getOperandList());
        return SqlStdOperatorTable.LATERAL.createCall(
                position, SqlStdOperatorTable.COLLECTION_TABLE.createCall(position, known));
    }

    /** The one column of {@code generate_series(…) AS n} is called n too. */
    private static SqlNode named(SqlCall as) {
        SqlNode rows = as.operand(0);
        boolean one =
                rows.getKind() == SqlKind.UNNEST
                        || (rows.getKind() == SqlKind.COLLECTION_TABLE
                                && isRowFunction(((SqlCall) rows).operand(0)));
        return one
                ? SqlStdOperatorTable.AS.createCall(
                        as.getParserPosition(), source(rows), as.operand(1), as.operand(1))
                : as;
    }

    /** The tree of a query in which an expression takes the place of {@link #ARGUMENT}. */
    private static SqlNode parameters(String query, SqlNode argument) {
        try {
            SqlNode tree = Parser.queryTree(new Query(query, 0));
            tree.accept(
                    new SqlBasicVisitor<@Nullable Void>() {
                        @Override
                        public @Nullable Void visit(SqlCall call) {
                            for (int i = 0; i < call.operandCount(); i++) {
                                if (call.getOperandList().get(i) instanceof SqlIdentifier name
                                        && name.isSimple()
                                        && name.getSimple().equals(ARGUMENT)) {
                                    call.setOperand(i, argument);
                                }
                            }
                            return super.visit(call);
                        }
                    });
            return tree;
        } catch (SqlException e) {
            throw new IllegalStateException("the parser rejects " + query, e);
        }
    }

    private static SqlNode cast(SqlCall cast, SqlDataTypeSpec type) {
        if (type.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec) {
            return source(cast.operand(0)); // arrays are texts
        }
        if (!(type.getTypeNameSpec() instanceof SqlUserDefinedTypeNameSpec)) {
            return cast;
        }
        List<String> names = type.getTypeName().names;
        String name = names.get(names.size() - 1).toLowerCase(Locale.ROOT);
        if (name.startsWith("regproc")) {
            return cast.operand(0); // functions are known by their names here
        }
        return ObjectNames.FUNCTIONS.contains(name)
                ? Functions.call(name, cast.getParserPosition(), List.of(cast.operand(0)))
                : cast;
    }

    /** {@code x = ANY (array)}; the elements of one that is written out are a list of IN. */
    private static SqlNode quantified(SqlCall call, SqlQuantifyOperator quantifier, SqlNode array) {
        SqlParserPos position = call.getParserPosition();
        if (array.getKind() == SqlKind.ARRAY_QUERY_CONSTRUCTOR) {
            return quantifier.createCall(position, call.operand(0), ((SqlCall) array).operand(0));
        }
        boolean all = quantifier.getKind() == SqlKind.ALL;
        SqlKind comparison = quantifier.comparisonKind;
        SqlNodeList written = elements(array);
        SqlNodeList elements =
                written != null && written.size() <= WRITTEN_OUT_MAX ? written : null;
        SqlOperator in =
                comparison == SqlKind.EQUALS && !all
                        ? SqlStdOperatorTable.IN
                        : comparison == SqlKind.NOT_EQUALS && all
                                ? SqlStdOperatorTable.NOT_IN
                                : null;
        if (in != null && elements != null) {
            return elements.isEmpty()
                    ? SqlLiteral.createBoolean(all, position)
                    : in.createCall(position, call.operand(0), elements);
        }
        return compared(comparison.sql, all, call.operand(0), array, position);
    }

    private static SqlNode compared(
            String operator, boolean all, SqlNode value, SqlNode array, SqlParserPos position) {
        return Functions.call(
                "= any",
                position,
                List.of(
                        SqlLiteral.createCharString(operator, position),
                        SqlLiteral.createCharString(all ? "ALL" : "ANY", position),
                        value,
                        array));
    }

    private static @Nullable SqlNodeList elements(SqlNode array) {
        SqlParserPos position = array.getParserPosition();
        if (array instanceof SqlCall call && call.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
            return new SqlNodeList(call.getOperandList(), position);
        } else if (array instanceof SqlCharStringLiteral literal) {
            List<SqlNode> elements = new ArrayList<>();
            for (String element : ArrayTexts.elements(literal.getValueAs(String.class))) {
                elements.add(
                        element == null
                                ? SqlLiteral.createNull(position)
                                : SqlLiteral.createCharString(element, position));
            }
            return new SqlNodeList(elements, position);
        } else if (array instanceof SqlCall cast
                && cast.getKind() == SqlKind.CAST
                && cast.operand(1) instanceof SqlDataTypeSpec type
                && type.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec collection) {
            SqlNodeList elements = elements(cast.operand(0));
            if (elements != null) {
                SqlDataTypeSpec of = new SqlDataTypeSpec(collection.getElementTypeName(), position);
                elements.replaceAll(e -> SqlStdOperatorTable.CAST.createCall(position, e, of));
            }
            return elements;
        }
        return null;
    }
}
