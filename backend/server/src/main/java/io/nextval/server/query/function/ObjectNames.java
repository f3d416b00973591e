package io.nextval.server.query.function;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.value.NamedOid;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.query.view.PgRows;
import io.nextval.server.query.view.PgType;
import io.nextval.server.query.view.SequenceLookup;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * Casts between names and oids: PostgreSQL's types regclass, regnamespace, regrole and regtype,
 * which are functions here too, and {@code to_regclass}.
 */
public final class ObjectNames {
    public static final String CLASS = "regclass";
    static final String NAMESPACE = "regnamespace";
    static final String ROLE = "regrole";
    static final String TYPE = "regtype";
    static final String CLASS_OR_NULL = "to_regclass";

    /** The names of all these functions. */
    public static final Set<String> FUNCTIONS = Set.of(CLASS, NAMESPACE, ROLE, TYPE, CLASS_OR_NULL);

    private static final String PG_CATALOG = "pg_catalog";

    private ObjectNames() {}

    /**
     * Casts a name or an oid.
     *
     * @param function one of {@link #FUNCTIONS}
     * @throws QueryException 42P01, 3F000 or 42704 for an unknown name
     */
    static @Nullable NamedOid of(String function, Object value, Execution run) {
        if (value instanceof NamedOid known) {
            return known;
        }
        String text = value instanceof String name ? name : "";
        if (text.equals("-")) {
            return new NamedOid(0, text);
        }
        boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
        if (digits || !(value instanceof String)) {
            long oid = ValueCasts.integer(value, "int8");
            String name = oid == 0 ? "-" : name(function, oid, run);
            return new NamedOid(oid, name == null ? String.valueOf(oid) : name);
        }
        return switch (function) {
            case NAMESPACE -> schema(text, run);
            case ROLE -> role(text, run);
            case TYPE -> type(text);
            default -> relation(text, function.equals(CLASS_OR_NULL), run);
        };
    }

    private static @Nullable String name(String function, long oid, Execution run) {
        return switch (function) {
            case NAMESPACE -> {
                String schema = PgRows.schemaName(oid, run.data());
                yield schema == null ? null : Identifier.quoteIfNeeded(schema);
            }
            case ROLE -> {
                for (UserInfo user : run.data().catalog().users()) {
                    if (user.id() == oid) {
                        yield Identifier.quoteIfNeeded(user.name());
                    }
                }
                yield null;
            }
            case TYPE -> {
                PgType type = PgType.of(oid);
                yield type == null ? null : TypeNames.displayName(type.typeName());
            }
            default -> relationName(oid, run);
        };
    }

    private static @Nullable String relationName(long oid, Execution run) {
        SequenceRow sequence = SequenceLookup.of(run).sequence(oid);
        if (sequence != null) {
            boolean visible = sequence.schema().equals(run.session().schema());
            return shown(visible ? null : sequence.schema(), sequence.name());
        }
        CatalogView view = PgRows.view(oid);
        return view == null ? null : viewName(view);
    }

    private static String viewName(CatalogView view) {
        return shown(view.schema().equals(PG_CATALOG) ? null : view.schema(), view.viewName());
    }

    private static String shown(@Nullable String schema, String name) {
        return new QualifiedName(schema, name).toSql();
    }

    private static @Nullable NamedOid relation(String text, boolean orNull, Execution run) {
        QualifiedName name = PgFunctions.sequence(text, run);
        boolean qualified = text.indexOf('.') >= 0;
        CatalogView view =
                qualified
                        ? CatalogView.find(String.valueOf(name.schema()), name.name())
                        : CatalogView.find(PG_CATALOG, name.name());
        if (view != null) {
            return new NamedOid(PgRows.oid(view), viewName(view));
        }
        SequenceRow sequence = SequenceLookup.of(run).sequence(name);
        if (sequence != null) {
            long oid = sequence.info().id();
            return new NamedOid(oid, String.valueOf(relationName(oid, run)));
        } else if (orNull) {
            return null;
        }
        throw QueryException.missing(name);
    }

    private static NamedOid schema(String text, Execution run) {
        String name = PgFunctions.sequence(text, run).name();
        Long oid = PgRows.schemaOid(name, run.data());
        if (oid == null) {
            throw new QueryException(
                    SqlState.UNDEFINED_SCHEMA,
                    "schema \"" + Texts.shorten(name) + "\" does not exist");
        }
        return new NamedOid(oid, Identifier.quoteIfNeeded(name));
    }

    private static NamedOid role(String text, Execution run) {
        String name = PgFunctions.sequence(text, run).name();
        for (UserInfo user : run.data().catalog().users()) {
            if (user.name().equals(name)) {
                return new NamedOid(user.id(), Identifier.quoteIfNeeded(name));
            }
        }
        throw new QueryException(
                SqlState.UNDEFINED_OBJECT, "role \"" + Texts.shorten(name) + "\" does not exist");
    }

    private static NamedOid type(String text) {
        for (PgType type : PgType.values()) {
            String shown = TypeNames.displayName(type.typeName());
            if (text.equals(type.typeName()) || text.equals(shown)) {
                return new NamedOid(type.oid(), shown);
            }
        }
        throw new QueryException(
                SqlState.UNDEFINED_OBJECT, "type \"" + Texts.shorten(text) + "\" does not exist");
    }
}
