package io.nextval.server.query.function;

import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.jdbc.functions.value.ValueFunction;
import io.nextval.server.query.pattern.RegexFunctions;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlState;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicFunction;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.InferTypes;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeTransforms;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The functions and operators that queries may use: a closed list, each of which {@code Scalars},
 * {@link ScalarFunctions}, {@link PgFunctions} or {@code Aggregates} can compute.
 */
public final class Functions implements SqlOperatorTable {
    /** The remainder has the type of the wider operand, Calcite's own that of the second. */
    public static final SqlOperator REMAINDER =
            SqlBasicFunction.create(SqlKind.MOD, common(), OperandTypes.EXACT_NUMERIC_EXACT_NUMERIC)
                    .withOperandTypeInference(InferTypes.FIRST_KNOWN);

    public static final Functions TABLE = new Functions();

    /** {@code ARRAY(SELECT …)}, of what array_agg has collected; the name is internal. */
    public static final String ARRAY_OF_QUERY = "array()";

    /** {@code array[index]}; the name is internal. */
    public static final String ELEMENT = "[]";

    /** {@code a & b}; the name is internal. */
    public static final String BIT_AND = "&()";

    /** What to do without the type {@code time}. */
    public static final String TIME_OF_DAY_HINT = "to_char(x, 'HH24:MI:SS') gives the time of day";

    /** Connection pools call it. It does nothing, because sessions hold no locks. */
    static final String NO_LOCKS = "pg_advisory_unlock_all";

    /** Always false; the PostgreSQL port gives a standby's answer itself. */
    static final String STANDBY = "pg_is_in_recovery";

    private static final String SYSTEM_SCHEMA = "pg_catalog";

    private final Map<String, List<SqlOperator>> byName = new TreeMap<>();

    private Functions() {
        for (SqlOperator operator : SqlStdOperatorTable.instance().getOperatorList()) {
            if (!(operator instanceof SqlFunction)) {
                add(operator);
            }
        }
        Stream.of(
                        SqlStdOperatorTable.AVG,
                        SqlStdOperatorTable.CAST,
                        SqlStdOperatorTable.COALESCE,
                        SqlStdOperatorTable.COUNT,
                        SqlStdOperatorTable.CURRENT_CATALOG,
                        SqlStdOperatorTable.CURRENT_SCHEMA,
                        SqlStdOperatorTable.CURRENT_USER,
                        SqlStdOperatorTable.EVERY,
                        SqlStdOperatorTable.LISTAGG,
                        SqlStdOperatorTable.MAX,
                        SqlStdOperatorTable.MIN,
                        REMAINDER,
                        SqlStdOperatorTable.NULLIF,
                        SqlStdOperatorTable.POSITION,
                        SqlStdOperatorTable.ROW_NUMBER,
                        SqlStdOperatorTable.SESSION_USER,
                        SqlStdOperatorTable.SINGLE_VALUE,
                        SqlStdOperatorTable.SUBSTRING,
                        SqlStdOperatorTable.SUM,
                        SqlStdOperatorTable.TRIM,
                        SqlStdOperatorTable.USER,
                        SqlLibraryOperators.BOOL_AND,
                        SqlLibraryOperators.BOOL_OR,
                        SqlLibraryOperators.ILIKE,
                        SqlLibraryOperators.INFIX_CAST,
                        SqlLibraryOperators.NOT_ILIKE,
                        SqlLibraryOperators.ARRAY_AGG,
                        SqlLibraryOperators.STRING_AGG,
                        new RowFunction(
                                RowFunction.SERIES, arguments(2, List.of("int8", "int8", "int8"))),
                        new RowFunction(RowFunction.KEYWORDS, OperandTypes.NILADIC),
                        new RowFunction(RowFunction.UNNEST, anyArguments(1, 1)))
                .forEach(this::add);
        ScalarFunctions.all().forEach(this::addScalar);
        addOwn();
        addTimes();
    }

    private void addScalar(String name, ValueFunction function) {
        if (List.of("||", "position", "substring").contains(name)) {
            return; // these have their own syntax, so Calcite's operators declare them
        }
        SqlReturnTypeInference result =
                switch (function.result()) {
                    case "text" -> ReturnTypes.VARCHAR_NULLABLE;
                    case "int4" -> ReturnTypes.INTEGER_NULLABLE;
                    case "int8" -> ReturnTypes.BIGINT_NULLABLE;
                    case "float8" -> ReturnTypes.DOUBLE_NULLABLE;
                    case "bool" -> ReturnTypes.BOOLEAN_NULLABLE;
                    case ValueFunction.FIRST -> ReturnTypes.ARG0_NULLABLE;
                    case ValueFunction.COMMON -> common();
                    case ValueFunction.ROUNDED -> Functions::roundedType;
                    default -> throw new IllegalArgumentException(function.result());
                };
        if (function.isVariadic()) {
            boolean sameType = function.result().equals(ValueFunction.COMMON);
            own(name, result, sameType ? OperandTypes.SAME_VARIADIC : OperandTypes.ONE_OR_MORE);
        } else {
            own(name, result, arguments(function.required(), function.parameters()));
        }
    }

    private void addOwn() {
        SqlReturnTypeInference text = ReturnTypes.VARCHAR_NULLABLE;
        for (String function : List.of("version", "current_database", "current_schema")) {
            own(function, text, OperandTypes.NILADIC);
        }
        own(NO_LOCKS, text, OperandTypes.NILADIC);
        for (String function : PgFunctions.NAMES_OF_BOOLEANS) {
            own(function, ReturnTypes.BOOLEAN_NULLABLE, anyArguments(2, 3));
        }
        for (String function : PgFunctions.NAMES_OF_TEXTS) {
            own(function, text, anyArguments(1, 3));
        }
        for (String function : ObjectNames.FUNCTIONS) {
            own(
                    function,
                    binding -> Types.nullable(binding.getTypeFactory(), Types.REGCLASS),
                    anyArguments(1, 1));
        }
        for (SetFunction function : SetFunction.values()) {
            own(
                    function.operatorName(),
                    typeNamed(function.result()),
                    anyArguments(function.arguments(), function.arguments()));
        }
        own(PgFunctions.LAST_VALUE, ReturnTypes.BIGINT_NULLABLE, anyArguments(1, 1));
        own(RegexFunctions.REPLACE, text, arguments(3, List.of("text", "text", "text", "text")));
        own(RegexFunctions.FIND, text, arguments(2, List.of("text", "text")));
        own(RegexFunctions.SUBSTRING, text, arguments(2, List.of("text", "text")));
        own("= any", ReturnTypes.BOOLEAN_NULLABLE, anyArguments(4, 4));
        own(STANDBY, ReturnTypes.BOOLEAN_NULLABLE, OperandTypes.NILADIC);
        own("pg_table_is_visible", ReturnTypes.BOOLEAN_NULLABLE, anyArguments(1, 1));
    }

    private void addTimes() {
        for (String name : List.of("now", "transaction_timestamp", "statement_timestamp")) {
            own(name, typeNamed(Types.TIMESTAMPTZ), OperandTypes.NILADIC);
        }
        value("current_timestamp", typeNamed(Types.TIMESTAMPTZ));
        value("localtimestamp", typeNamed(Types.TIMESTAMP));
        value("current_date", typeNamed(Types.DATE));
        for (String name : List.of("current_time", "localtime")) {
            value(
                    name,
                    binding -> {
                        throw new QueryException(
                                SqlState.FEATURE_NOT_SUPPORTED,
                                name + " is not supported",
                                TIME_OF_DAY_HINT);
                    });
        }
        for (String name : TimeRoutines.names()) {
            if (!TimeRoutines.isShared(name)) {
                // The validator takes their types from TimeRoutines.
                own(name, ReturnTypes.VARCHAR_NULLABLE, OperandTypes.VARIADIC);
            }
        }
    }

    /** Adds a function that is written without parentheses. */
    private void value(String name, SqlReturnTypeInference type) {
        add(
                SqlBasicFunction.create(
                                name, type, OperandTypes.NILADIC, SqlFunctionCategory.SYSTEM)
                        .withSyntax(SqlSyntax.FUNCTION_ID));
    }

    /**
     * PostgreSQL rounds no integers: it converts them to float8, or to numeric for a given scale.
     */
    private static RelDataType roundedType(SqlOperatorBinding call) {
        String type = Types.nameOf(call.getOperandType(0));
        boolean numeric =
                type.equals("numeric") || (call.getOperandCount() > 1 && !type.equals("float8"));
        return Types.nullable(call.getTypeFactory(), numeric ? "numeric" : "float8");
    }

    private static SqlReturnTypeInference typeNamed(String typeName) {
        return binding -> Types.nullable(binding.getTypeFactory(), typeName);
    }

    private void own(String name, SqlReturnTypeInference type, SqlOperandTypeChecker arguments) {
        SqlBasicFunction function =
                SqlBasicFunction.create(name, type, arguments, SqlFunctionCategory.SYSTEM);
        add(
                PgFunctions.isOne(name)
                        ? function.withOperandTypeInference(InferTypes.VARCHAR_1024)
                        : function);
    }

    /** Returns a call of one of our own functions. */
    public static SqlNode call(String name, SqlParserPos position, List<SqlNode> arguments) {
        for (SqlOperator operator : TABLE.byName.getOrDefault(name, List.of())) {
            if (operator instanceof SqlFunction) {
                return operator.createCall(position, arguments);
            }
        }
        throw new IllegalArgumentException(name);
    }

    private void add(SqlOperator operator) {
        byName.computeIfAbsent(operator.getName().toLowerCase(Locale.ROOT), n -> new ArrayList<>())
                .add(operator);
    }

    private static SqlReturnTypeInference common() {
        return ReturnTypes.LEAST_RESTRICTIVE.andThen(SqlTypeTransforms.TO_NULLABLE);
    }

    private static SqlOperandTypeChecker arguments(int required, List<String> types) {
        List<SqlTypeFamily> families = types.stream().map(Functions::family).toList();
        if (families.stream().allMatch(SqlTypeFamily.ANY::equals)) {
            return anyArguments(required, types.size());
        }
        // Calcite checks no types at all in a call that omits an optional argument.
        return required == types.size()
                ? OperandTypes.family(families)
                : OperandTypes.family(families.subList(0, required))
                        .or(OperandTypes.family(families));
    }

    private static SqlTypeFamily family(String type) {
        return switch (type) {
            case "text" -> SqlTypeFamily.CHARACTER;
            case "int4", "int8" -> SqlTypeFamily.INTEGER;
            case "number" -> SqlTypeFamily.NUMERIC;
            case "any", "nullable" -> SqlTypeFamily.ANY;
            default -> throw new IllegalArgumentException(type);
        };
    }

    /** Accepts any type, because an object is identified by its name or its OID. */
    private static SqlOperandTypeChecker anyArguments(int from, int to) {
        List<SqlTypeFamily> families = Collections.nCopies(to, SqlTypeFamily.ANY);
        return OperandTypes.family(families, i -> i >= from);
    }

    /** Returns a hint with the function that was probably meant, or empty. */
    public static String hint(String name) {
        List<String> functions =
                TABLE.byName.keySet().stream()
                        .filter(known -> known.matches("[a-z_]+"))
                        .filter(known -> !known.equals(name))
                        .toList();
        return NearestName.of(name, functions).map(near -> "did you mean " + near + "?").orElse("");
    }

    @Override
    public void lookupOperatorOverloads(
            SqlIdentifier name,
            @Nullable SqlFunctionCategory category,
            SqlSyntax syntax,
            List<SqlOperator> found,
            SqlNameMatcher matcher) {
        boolean ours =
                name.isSimple()
                        || (name.names.size() == 2 && name.names.get(0).equals(SYSTEM_SCHEMA));
        if (!ours) {
            return;
        }
        String last = name.names.get(name.names.size() - 1).toLowerCase(Locale.ROOT);
        for (SqlOperator operator : byName.getOrDefault(last, List.of())) {
            boolean function = syntax == SqlSyntax.FUNCTION && operator instanceof SqlFunction;
            if (function || operator.getSyntax().family == syntax.family) {
                found.add(operator);
            }
        }
    }

    @Override
    public List<SqlOperator> getOperatorList() {
        return byName.values().stream().flatMap(List::stream).toList();
    }
}
