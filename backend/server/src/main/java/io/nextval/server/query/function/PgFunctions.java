package io.nextval.server.query.function;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.value.NamedOid;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.view.CatalogRows;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.query.view.PgRows;
import io.nextval.server.query.view.PgSettings;
import io.nextval.server.query.view.PgType;
import io.nextval.server.query.view.Relation;
import io.nextval.server.query.view.Scan;
import io.nextval.server.query.view.SequenceLookup;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * PostgreSQL's system information functions: privilege checks and names for OIDs. Their data is
 * fetched together with the data that the query scans. They return NULL for a NULL argument.
 */
public final class PgFunctions {
    static final String OF_SEQUENCE = "has_sequence_privilege";
    static final String OF_SCHEMA = "has_schema_privilege";
    static final Set<String> NAMES_OF_BOOLEANS = Set.of(OF_SEQUENCE, OF_SCHEMA);
    static final Set<String> NAMES_OF_TEXTS =
            Set.of(
                    "col_description",
                    "current_schemas",
                    "current_setting",
                    "format_type",
                    "obj_description",
                    "pg_encoding_to_char",
                    "pg_get_expr",
                    "pg_get_serial_sequence",
                    "pg_get_userbyid",
                    "pg_get_viewdef",
                    "pg_sequence_parameters");

    static final String LAST_VALUE = "pg_sequence_last_value";

    private static final String VISIBLE = "pg_table_is_visible";
    private static final int WITH_USER = 3;

    private static final String PARAMETERS = "pg_sequence_parameters";

    /** The functions whose argument is a sequence name. */
    private static final Set<String> BY_NAME =
            Set.of(OF_SEQUENCE, LAST_VALUE, ObjectNames.CLASS, ObjectNames.CLASS_OR_NULL);

    private PgFunctions() {}

    public static boolean isOne(String name) {
        return NAMES_OF_BOOLEANS.contains(name)
                || NAMES_OF_TEXTS.contains(name)
                || ObjectNames.FUNCTIONS.contains(name)
                || name.equals(LAST_VALUE)
                || name.equals(VISIBLE);
    }

    /** Returns the argument that identifies the object. */
    public static RexNode object(String name, List<RexNode> operands) {
        return operands.get(index(name, operands.size()));
    }

    private static int index(String name, int arguments) {
        return NAMES_OF_BOOLEANS.contains(name) && arguments == WITH_USER ? 1 : 0;
    }

    /**
     * Returns the scan that fetches a function's data.
     *
     * @param known whether the object's name is known before the fetch, so that only one sequence
     *     has to be read
     */
    public static Scan scan(String name, List<Scalar> arguments, boolean known) {
        CatalogView view =
                switch (name) {
                    case OF_SEQUENCE -> CatalogView.PG_SEQUENCES;
                    case OF_SCHEMA -> CatalogView.SCHEMATA;
                    case VISIBLE -> CatalogView.PG_CLASS;
                    case "obj_description" -> CatalogView.PG_DESCRIPTION;
                    case ObjectNames.CLASS, ObjectNames.CLASS_OR_NULL, PARAMETERS ->
                            CatalogView.PG_SEQUENCE;
                    case ObjectNames.NAMESPACE -> CatalogView.PG_NAMESPACE;
                    case "pg_get_userbyid", ObjectNames.ROLE -> CatalogView.PG_ROLES;
                    case LAST_VALUE -> CatalogView.PG_SEQUENCE;
                    default -> CatalogView.PG_TYPE;
                };
        if (!known || !BY_NAME.contains(name)) {
            return new Scan(new Relation.View(view), null, null);
        }
        Scalar object = arguments.get(index(name, arguments.size()));
        return new Scan(
                new Relation.View(view),
                (run, row) ->
                        object.value(run, row) instanceof String text && !isView(text)
                                ? sequence(text, run).schema()
                                : null,
                (run, row) ->
                        object.value(run, row) instanceof String text
                                ? sequence(text, run).name()
                                : null);
    }

    public static Scalar scalar(String name, List<Scalar> operands) {
        return (run, row) -> {
            @Nullable Object[] arguments = new @Nullable Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).value(run, row);
                if (arguments[i] == null && (i == 0 || NAMES_OF_BOOLEANS.contains(name))) {
                    return null;
                }
                if (arguments[i] instanceof NamedOid named) {
                    arguments[i] = named.oid();
                }
            }
            return value(name, arguments, run);
        };
    }

    private static @Nullable Object value(
            String name, @Nullable Object[] arguments, Execution run) {
        Object first = arguments[0];
        if (ObjectNames.FUNCTIONS.contains(name)) {
            return first == null ? null : ObjectNames.of(name, first, run);
        }
        return switch (name) {
            case OF_SEQUENCE, OF_SCHEMA -> PrivilegeChecks.has(name, arguments, run);
            case "format_type" -> typeName(first);
            case "pg_encoding_to_char" -> first instanceof Long id && id == 6 ? "UTF8" : "";
            case "pg_get_userbyid" ->
                    first instanceof Long id
                            ? run.data().catalog().userName(id, run.session())
                            : null;
            case "obj_description" -> description(oid(first), arguments, run);
            case "col_description", "pg_get_serial_sequence" -> null; // sequences have neither
            case "current_schemas" ->
                    ArrayTexts.of(
                            Boolean.TRUE.equals(first)
                                    ? new Object[] {"pg_catalog", run.session().schema()}
                                    : new Object[] {run.session().schema()});
            case "current_setting" -> PgSettings.value(String.valueOf(first), arguments, run);
            case LAST_VALUE -> lastValue(first, run);
            case PARAMETERS -> parameters(oid(first), run);
            case VISIBLE -> visible(oid(first), run);
            case "pg_get_viewdef" -> null; // views have no SQL definition
            default -> first; // pg_get_expr: expressions are stored as text
        };
    }

    private static @Nullable String typeName(@Nullable Object oid) {
        if (!(oid instanceof Long id) || id == 0) {
            return oid == null ? null : "-";
        }
        for (PgType type : PgType.values()) {
            if (type.oid() == id) {
                return TypeNames.displayName(type.typeName());
            }
        }
        return "???";
    }

    private static @Nullable String description(
            @Nullable Object oid, @Nullable Object[] arguments, Execution run) {
        boolean ofClass = arguments.length < 2 || "pg_class".equals(arguments[1]);
        SequenceInfo sequence = oid instanceof Long id && ofClass ? sequence(id, run) : null;
        return sequence == null ? null : sequence.comment();
    }

    private static @Nullable Boolean visible(@Nullable Object oid, Execution run) {
        if (!(oid instanceof Long id)) {
            return null;
        }
        SequenceInfo sequence = sequence(id, run);
        if (sequence != null) {
            return sequence.schema().equals(run.session().schema());
        }
        CatalogView view = PgRows.view(id);
        return view == null ? null : view.schema().equals("pg_catalog");
    }

    static @Nullable SequenceInfo sequence(long oid, Execution run) {
        SequenceRow row = SequenceLookup.of(run).sequence(oid);
        return row == null ? null : row.info();
    }

    /** Converts an argument to an OID; a text must be numeric. */
    private static @Nullable Object oid(@Nullable Object argument) {
        return argument instanceof String text
                ? (Object) ValueCasts.integer(text, "oid")
                : argument;
    }

    private static @Nullable Object lastValue(@Nullable Object sequence, Execution run) {
        NamedOid named = sequence == null ? null : ObjectNames.of(ObjectNames.CLASS, sequence, run);
        SequenceRow row = named == null ? null : SequenceLookup.of(run).sequence(named.oid());
        return row == null ? null : CatalogRows.lastValue(row, run);
    }

    private static @Nullable String parameters(@Nullable Object oid, Execution run) {
        SequenceRow row = oid instanceof Long id ? SequenceLookup.of(run).sequence(id) : null;
        if (row == null) {
            return null;
        }
        SequenceDefinition d = row.definition();
        return '('
                + Stream.of(d.start(), d.minValue(), d.maxValue(), d.increment(), d.cycle())
                        .map(ValueCasts::output)
                        .collect(Collectors.joining(","))
                + ','
                + d.cache()
                + ','
                + PgRows.type(d).oid()
                + ')';
    }

    /** Returns true for a system table's name, which takes precedence over a sequence's. */
    private static boolean isView(String text) {
        return CatalogView.find("pg_catalog", text.replace("pg_catalog.", "")) != null;
    }

    /** The sequence that a text names, as in {@code nextval('…')}. */
    static QualifiedName sequence(String text, Execution run) {
        try {
            QualifiedName name = Parser.sequenceName(text);
            return name.schema() == null
                    ? new QualifiedName(run.session().schema(), name.name())
                    : name;
        } catch (SqlException e) {
            throw new QueryException(e.sqlState(), String.valueOf(e.getMessage()), e.hint());
        }
    }
}
