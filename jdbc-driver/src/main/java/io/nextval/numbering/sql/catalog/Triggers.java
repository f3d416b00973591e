package io.nextval.numbering.sql.catalog;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the enabled triggers of one table from the catalog of PostgreSQL, MySQL, MariaDB or SQLite,
 * and finds the other tables whose guards name the same sequence. Thread-safe.
 */
public final class Triggers {
    // Each lists the table as SQL, whether it is the given one, and the trigger's source.
    private static final String POSTGRES =
            """
            SELECT CAST(CAST(c.oid AS regclass) AS text), CASE WHEN c.oid = own.oid THEN 1 ELSE 0 END, p.prosrc \
            FROM pg_class own JOIN pg_class c ON c.relnamespace = own.relnamespace \
            JOIN pg_trigger t ON t.tgrelid = c.oid JOIN pg_proc p ON p.oid = t.tgfoid \
            WHERE own.oid = to_regclass(?) AND t.tgenabled IN ('O', 'A') AND NOT t.tgisinternal \
            AND (c.oid = own.oid OR (strpos(p.prosrc, '%s') > 0 \
            AND NOT EXISTS (SELECT 1 FROM pg_inherits WHERE inhrelid = c.oid OR (inhrelid = own.oid AND inhparent = c.oid))))"""
                    .formatted(Guard.PREFIX);
    private static final String MYSQL =
            """
            SELECT CONCAT('`', REPLACE(event_object_schema, '`', '``'), '`.`', REPLACE(event_object_table, '`', '``'), '`'), \
            event_object_table = ?, action_statement FROM information_schema.triggers \
            WHERE event_object_schema = COALESCE(?, DATABASE())""";
    private static final String SQLITE =
            """
            SELECT '"' || replace(tbl_name, '"', '""') || '"', lower(tbl_name) = lower(?), sql \
            FROM sqlite_master WHERE type = 'trigger'""";

    private final Database database;
    private final TableDescription table;

    /**
     * The triggers of a schema that matter to one table.
     *
     * @param guard that of the number's column; null if there is none, or the user may not see it
     * @param takeover that of the guard's sequence; null if none is recorded
     * @param checksNumbers whether a trigger stands in for the unique index of the numbers
     * @param guardsDeletes whether the table is attached as an event log
     * @param siblings the guards of other tables, by the table as SQL
     * @param otherScopes the conditions of the other sequences that have a guard on the number's
     *     column, by the sequence
     * @param otherNumbers the table's other columns, as SQL, that have a guard of this sequence
     */
    public record Found(
            @Nullable Guard guard,
            @Nullable TakeoverRecord takeover,
            boolean checksNumbers,
            boolean guardsDeletes,
            Map<String, Guard> siblings,
            Map<String, String> otherScopes,
            List<String> otherNumbers) {}

    private record Trigger(String table, boolean isOwn, String source) {
        /** Returns null unless the trigger has this role. */
        @Nullable Guard as(Guard.Role role) {
            return Guard.Role.of(source) == role ? Guard.in(source) : null;
        }
    }

    public Triggers(Database database, TableDescription table) {
        this.database = database;
        this.table = table;
    }

    /** Finds nothing in another database, or if the table is an expression. */
    public Found read() throws SQLException {
        List<Trigger> all = triggers();
        Trigger guarding = own(all, Guard.Role.GUARD);
        Guard own = guarding == null ? null : guarding.as(Guard.Role.GUARD);
        Map<String, Guard> siblings = new TreeMap<>();
        Map<String, String> otherScopes = new TreeMap<>();
        List<String> otherNumbers = new ArrayList<>();
        for (Trigger each : all) {
            Guard guard = each.as(Guard.Role.GUARD);
            // After a rename of the sequence, both guards still have its earlier name.
            if (!each.isOwn
                    && guard != null
                    && (namesSequence(guard)
                            || (own != null && own.sequence().equals(guard.sequence())))) {
                siblings.put(each.table, guard);
            } else if (each.isOwn
                    && guard != null
                    && guard.protects(table.number().sql())
                    && !namesSequence(guard)) {
                String scope = Guard.scopeIn(each.source);
                if (scope != null || !otherScopes.containsKey(guard.sequence())) {
                    otherScopes.put(guard.sequence(), scope == null ? TableDescription.ALL : scope);
                }
            } else if (each.isOwn
                    && guard != null
                    && !guard.protects(table.number().sql())
                    && namesSequence(guard)) {
                otherNumbers.add(guard.number());
            }
        }
        Trigger takeover = own(all, Guard.Role.TAKEOVER);
        return new Found(
                own,
                takeover == null ? null : TakeoverRecord.in(takeover.source),
                own(all, Guard.Role.UNIQUE) != null
                        || (own(all, Guard.Role.STRICT) != null
                                && database.product().matches("MySQL|MariaDB")),
                own(all, Guard.Role.DELETE) != null,
                siblings,
                otherScopes,
                otherNumbers);
    }

    /** If a condition shares the table out, another sequence's trigger is for other rows. */
    private @Nullable Trigger own(List<Trigger> all, Guard.Role role) {
        Trigger own = null;
        for (Trigger each : all) {
            Guard guard = each.as(role);
            if (each.isOwn
                    && guard != null
                    && guard.protects(table.number().sql())
                    && (namesSequence(guard)
                            || (own == null && table.scope().equals(TableDescription.ALL)))) {
                own = each;
            }
        }
        return own;
    }

    private boolean namesSequence(Guard guard) {
        String name = table.sequence().readable();
        return guard.sequence().equals(name) || guard.sequence().endsWith('.' + name);
    }

    private List<Trigger> triggers() throws SQLException {
        TableName name = TableName.parse(table.table());
        if (name == null) {
            return List.of();
        }
        return switch (database.product()) {
            case "PostgreSQL" -> query(POSTGRES, name.sql());
            case "MySQL", "MariaDB" -> query(MYSQL, name.name(), name.schema());
            case "SQLite" -> query(SQLITE, name.name());
            default -> List.of();
        };
    }

    private List<Trigger> query(String sql, @Nullable Object... values) throws SQLException {
        Jdbc.Reader<Trigger> trigger =
                row ->
                        new Trigger(
                                row.getString(1),
                                row.getInt(2) == 1,
                                String.valueOf(row.getString(3)));
        return database.statement(false, connection -> Jdbc.list(connection, sql, trigger, values));
    }
}
