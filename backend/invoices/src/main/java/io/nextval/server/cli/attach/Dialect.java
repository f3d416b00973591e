package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.List;

/** The SQL that differs between the databases. Stateless. */
sealed interface Dialect permits PostgresDialect, MySqlDialect, SqliteDialect {
    /** The digits of the UUID that frameworks write for a field that is not set. */
    String NIL = "0".repeat(32);

    /**
     * A trigger of the table.
     *
     * @param works false if it is disabled, or has a defect that can make a write fail
     * @param drop the statements that remove it
     */
    record Trigger(String name, String source, boolean works, List<String> drop) {
        /** Null for a trigger of the application. */
        Guard.@Nullable Role role() {
            return Guard.Role.of(source);
        }
    }

    /** Triggers that are created together, with the statements that remove them. */
    record Creation(List<String> create, List<String> drop) {}

    /**
     * The period of a row's date.
     *
     * @param isExact false if it is NULL near a period's boundary, for lack of time zones
     */
    record Period(String sql, boolean isExact) {}

    String quoted(String name);

    /** The literal has no control character, so that it can be printed. */
    String literal(String text);

    /** The literal for a value that the database has returned. */
    default String literalOf(Object value) {
        if (value instanceof Number) {
            return value.toString();
        } else if (value instanceof byte[] bytes) {
            return "x'" + HexFormat.of().formatHex(bytes) + '\'';
        }
        return literal(value.toString());
    }

    /** A text as an expression that equals only the same spelling. */
    String spelling(String text);

    /** Names a table or an index in the schema of a relation. */
    default String qualified(Relation relation, String name) {
        return (relation.schema() == null ? "" : quoted(relation.schema()) + '.') + quoted(name);
    }

    /** The type of a new key column. */
    String keyType();

    /** An expression for a new UUID that fits the column; null if none does. */
    @Nullable String newKey(Field key);

    /** A key as hexadecimal digits in lower case. */
    String keyDigits(Field key, String value);

    /** The condition for a key that is NULL, blank or the nil UUID. */
    default String lacksKey(Field key, String value) {
        return "coalesce(%s, '')\n      IN ('', '%s')".formatted(keyDigits(key, value), NIL);
    }

    /** The opposite of {@link #lacksKey}. */
    default String hasKey(Field key, String value) {
        return "coalesce(%s, '')\n    NOT IN ('', '%s')".formatted(keyDigits(key, value), NIL);
    }

    /** The condition for two keys that are not the same UUID. */
    default String keysDiffer(Field key, String one, String other) {
        return keyDigits(key, one) + "\n      <> " + keyDigits(key, other);
    }

    /** A column of the row OLD or NEW, as a subquery in FROM may select it. */
    default String selectable(Field column, String value) {
        return value;
    }

    /** The condition for two values that differ under their collation. NULL equals NULL. */
    String differ(String one, String other);

    /** As {@link #differ}, whatever the collation. */
    String differExactly(String one, String other);

    /** The condition for two values of a date column that differ by more than their precision. */
    String differInTime(Field date, String one, String other);

    /** The statement after which a session passes the guard. */
    String correction();

    /**
     * Writes statements for a script, so that they wait only briefly for a lock while writers queue
     * after them. No setting outlasts the result.
     *
     * @param separator a line break or a space
     */
    List<String> briefly(List<String> statements, String separator);

    /** Whether a statement has given up waiting for another transaction. */
    boolean isBusy(SQLException error);

    Step.Brief addColumn(String purpose, String table, String definition);

    /** Returns no statement if the guard must serve as the default. */
    List<String> setDefault(String table, String column, @Nullable String expression);

    /** The query for the names in the schema that an index or a trigger cannot have. */
    String takenNames(Relation relation);

    List<Trigger> triggers(TargetTable target) throws SQLException;

    /** The guard's triggers, whose names begin with this one. */
    Creation guard(GuardRules rules, String name, String mark) throws SQLException;

    /** The triggers that refuse a number which the numbering has not stored. */
    Creation strictGuard(GuardRules rules, String name, String mark);

    /** The trigger that refuses to delete an event without a number. */
    Creation deleteCheck(GuardRules rules, String name, String mark);

    /** A trigger that only has a mark. */
    Creation marker(TargetTable target, String name, String mark);

    /**
     * Returns the period of a date.
     *
     * @param type that of the date's column
     * @param stored the zone of a timestamp without an offset
     */
    Period period(String date, String type, Numbering numbering, ZoneId stored);

    /** A series as a text that is never NULL. */
    String seriesOrEmpty(String series);

    /** The expressions by which a unique index of these parts compares rows. */
    default List<String> compared(List<String> parts) {
        return parts;
    }

    /** Builds an index of one relation without blocking writes, as far as the database can. */
    List<String> createIndex(
            TargetTable target, Relation relation, String name, IndexDefinition index)
            throws SQLException;

    List<String> dropIndex(TargetTable target, Relation relation, String name, boolean hasColumn);

    /** Ends a statement of a script for the database's own client. */
    default String terminated(String statement) {
        return statement + ';';
    }
}
