package io.nextval.server.execution.context;

import io.nextval.server.execution.errors.Hints;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The existing schemas, from this node's local copy or from a fresh read of the catalog. For one
 * attempt at one statement, on one thread.
 */
public final class Schemas {
    private static final Set<String> OF_THE_SYSTEM =
            Set.of("information_schema", "nextval", "pg_catalog");
    private static final String RESERVED_PREFIX = "pg_";

    /** The hint where the path is empty, as after a script of pg_dump. */
    private static final String NO_PATH = "write schema.name, or RESET search_path";

    /** What a statement does with the sequence whose schema it asks for. */
    public enum Use {
        CREATE,
        ALTER,
        DROP,
        /** An argument of nextval and the like. */
        FUNCTION
    }

    private final List<SchemaInfo> all;
    private boolean missed;

    public Schemas(List<SchemaInfo> all) {
        this.all = List.copyOf(all);
    }

    /** True if a schema was asked for that is not among these. */
    public boolean missed() {
        return missed;
    }

    /**
     * Returns the schema of a sequence name.
     *
     * @param sessionSchema for a name without one
     * @throws SqlException if it does not exist, as in PostgreSQL: 3F000 or 42P01; 42501 for a new
     *     sequence in a schema of the system
     */
    public SchemaInfo of(QualifiedName name, String sessionSchema, Use use) throws SqlException {
        String schema = nameOf(name, sessionSchema);
        for (SchemaInfo known : all) {
            if (known.name().equals(schema)) {
                return known;
            }
        }
        missed = true;
        if (use == Use.CREATE) {
            throw noneToCreateIn(name, schema);
        } else if (name.schema() == null || use == Use.FUNCTION || OF_THE_SYSTEM.contains(schema)) {
            throw missingSequence(name, schema, use);
        }
        throw unknown(schema, "schema \"" + schema + "\" does not exist");
    }

    /** True if the name is unqualified, or its schema exists. */
    public boolean has(QualifiedName name) {
        String schema = name.schema();
        if (schema == null
                || OF_THE_SYSTEM.contains(schema)
                || all.stream().anyMatch(known -> known.name().equals(schema))) {
            return true;
        }
        missed = true;
        return false;
    }

    /** True if there is a schema of this name that the user owns. */
    public boolean owns(Actor actor, String schema) {
        return all.stream()
                .anyMatch(known -> known.name().equals(schema) && actor.owns(known.owner()));
    }

    /**
     * Checks that a schema exists and is no schema of the system.
     *
     * @throws SqlException 3F000 or 42501
     */
    public void require(String schema) throws SqlException {
        if (OF_THE_SYSTEM.contains(schema)) {
            throw PermissionErrors.schema(schema);
        } else if (all.stream().noneMatch(known -> known.name().equals(schema))) {
            missed = true;
            throw unknown(schema, "schema \"" + schema + "\" does not exist");
        }
    }

    /** The name of that schema, whether it exists or not. */
    public static String nameOf(QualifiedName name, String sessionSchema) {
        String said = name.schema();
        return said == null ? sessionSchema : said;
    }

    private SqlException noneToCreateIn(QualifiedName name, String schema) {
        if (OF_THE_SYSTEM.contains(schema)) {
            return new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + schema,
                    "It is a system schema and cannot hold sequences.",
                    "",
                    0);
        }
        return unknown(
                schema,
                name.schema() == null
                        ? "no schema has been selected to create in"
                        : "schema \"" + schema + "\" does not exist");
    }

    private SqlException unknown(String schema, String message) {
        String hint =
                schema.isEmpty() ? NO_PATH : nearest(schema).map(Hints::didYouMean).orElse("");
        return new SqlException(SqlState.UNDEFINED_SCHEMA, message, "", hint, 0);
    }

    private SqlException missingSequence(QualifiedName name, String schema, Use use) {
        String said = name.schema() == null ? "" : name.schema() + ".";
        return new SqlException(
                SqlState.UNDEFINED_TABLE,
                (use == Use.DROP ? "sequence" : "relation")
                        + " \""
                        + said
                        + name.name()
                        + "\" does not exist",
                OF_THE_SYSTEM.contains(schema)
                        ? ""
                        : schema.isEmpty()
                                ? "The search path is empty."
                                : "The schema \"" + schema + "\" does not exist.",
                schema.isEmpty()
                        ? NO_PATH
                        : nearest(schema).map(n -> didYouMean(n, name)).orElse(""),
                0);
    }

    /** Names even the schema public, because the name without it is what has just failed. */
    private static String didYouMean(String schema, QualifiedName name) {
        return name.schema() == null
                ? "did you mean " + new QualifiedName(schema, name.name()).toSql() + "?"
                : Hints.didYouMean(schema, name.name());
    }

    private Optional<String> nearest(String schema) {
        return NearestName.of(schema, all.stream().map(SchemaInfo::name).toList());
    }

    /**
     * Checks that a schema of this name may be made, if there is none.
     *
     * @throws SqlException 42P06 or 42939 if the name is the system's
     */
    public static void checkNew(String schema) throws SqlException {
        if (schema.startsWith(RESERVED_PREFIX)) {
            throw new SqlException(
                    SqlState.RESERVED_NAME,
                    "unacceptable schema name \"" + schema + '"',
                    "The prefix \"pg_\" is reserved for system schemas.",
                    "",
                    0);
        } else if (OF_THE_SYSTEM.contains(schema)) {
            throw new SqlException(
                    SqlState.DUPLICATE_SCHEMA,
                    "schema \"" + schema + "\" already exists",
                    "",
                    "",
                    0);
        }
    }

    /**
     * Checks that a schema of this name may be dropped, if there is one.
     *
     * @throws SqlException 2BP01 if it is the system's
     */
    public static void checkDroppable(String schema) throws SqlException {
        if (OF_THE_SYSTEM.contains(schema)) {
            throw new SqlException(
                    SqlState.DEPENDENT_OBJECTS_EXIST,
                    "cannot drop schema "
                            + schema
                            + " because it is required by the database system",
                    "",
                    "",
                    0);
        }
    }
}
