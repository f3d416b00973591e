package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.LogGuard;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table that is being attached, with a snapshot of its catalog. One thread.
 *
 * @param rows reads the table without its key column, which may not exist yet
 * @param guard the guard of this sequence's numbers; null if there is none
 * @param takeover null if none is recorded
 * @param guardsDeletes whether it is attached as an event log
 * @param otherScopes see {@link Triggers.Found}
 * @param keySql the key column, as SQL
 * @param key the key column as it is, or as it will be added
 */
record TargetTable(
        Session session,
        InvoiceTable described,
        Dialect dialect,
        TableCatalog catalog,
        SqlTable rows,
        @Nullable Guard guard,
        @Nullable TakeoverRecord takeover,
        boolean guardsDeletes,
        Map<String, String> otherScopes,
        String keySql,
        Field key) {
    static final String DEFAULT_KEY = TableDescription.DEFAULT_KEY;

    private static final Pattern LENGTH = Pattern.compile("\\((\\d{1,9})\\)");

    /** Matches what an index cannot evaluate, or might not: other tables, the time, functions. */
    private static final Pattern NOT_PLAIN =
            Pattern.compile(
                    "(?i)\\b(select|current_\\w+|localtime\\w*)\\b|::|[\\p{L}_\"`]\\.|\\b(?!(?:in|not|and|or|coalesce|nullif|lower|upper)\\b)\\w+\\s*\\(");

    /**
     * Reads the catalog, and checks the description against it.
     *
     * @throws StartupException if the table cannot be attached
     */
    static TargetTable inspect(Session session, InvoiceTable described) throws SQLException {
        JdbcColumns columns = described.columns();
        TableFileText.check(described);
        String product = session.connection().getMetaData().getDatabaseProductName();
        Dialect dialect =
                switch (product) {
                    case "PostgreSQL" -> PostgresDialect.of(session);
                    case "MySQL", "MariaDB" ->
                            new MySqlDialect(session.holds("VERSION() LIKE '%MariaDB%'"));
                    case "SQLite" -> new SqliteDialect();
                    default ->
                            throw refusal(
                                    described,
                                    "the command supports PostgreSQL, MySQL, MariaDB and SQLite, not %s. Add the key column and the unique constraints by hand"
                                            .formatted(product));
                };
        TableCatalog catalog = TableCatalog.read(session.connection(), described.name());
        if (catalog == null) {
            throw refusal(
                    described, "there is no such table. Check its name, its schema and its quotes");
        } else if (catalog.isView()) {
            throw refusal(
                    described,
                    "it is a view. Describe its table instead, and select the rows with where");
        } else if (catalog.hasPolicy()) {
            throw refusal(
                    described,
                    "row-level security may hide its greatest numbers. Connect as a user with BYPASSRLS");
        }
        SqlTable rows = rows(session, described.withKey(null));
        Field number = catalog.field(described.columns().number());
        if (number == null || number.expression() != null) {
            throw refusal(
                    described,
                    "number-column must be the plain name of a column that an UPDATE can set");
        }
        String initial = number.initial() == null ? "NULL" : valueOf(number.initial());
        if (!initial.equalsIgnoreCase("NULL") && !initial.equals(columns.placeholder())) {
            throw refusal(
                    described,
                    "its column %s has the default '%s', so a new row would seem to have a number. Name that value with placeholder, or drop the default"
                            .formatted(columns.number(), initial));
        }
        Triggers.Found triggers = new Triggers(rows.database(), rows.description()).read();
        for (String other : triggers.otherNumbers()) {
            if (catalog.field(other) != null) {
                throw refusal(
                        described,
                        "the sequence already numbers its column %1$s, and gives each row only one number. Use another sequence for %2$s. If %2$s replaces %1$s, first follow docs/reference/attach.md#the-way-back"
                                .formatted(other, columns.number()));
            }
        }
        String omitted = LogGuard.omitted(described, triggers);
        if (omitted != null) {
            throw refusal(described, omitted);
        }
        Guard guard = triggers.guard();
        String keySql =
                requireNonNullElse(
                        described.columns().key(), guard == null ? DEFAULT_KEY : guard.key());
        String keyName = catalog.storedName(keySql);
        if (keyName == null) {
            throw refusal(described, "key-column must be the plain name of a column");
        }
        Field key =
                requireNonNullElse(
                        catalog.field(keySql),
                        new Field(keyName, dialect.keyType(), true, null, null));
        if (dialect.newKey(key) == null || key.expression() != null || key.equals(number)) {
            throw refusal(
                    described,
                    "the column %s (%s) cannot store a UUID. Name another key-column, or leave it out"
                            .formatted(keySql, key.type()));
        }
        TargetTable target =
                new TargetTable(
                        session,
                        described,
                        dialect,
                        catalog,
                        rows,
                        guard,
                        triggers.takeover(),
                        triggers.guardsDeletes(),
                        triggers.otherScopes(),
                        keySql,
                        key);
        target.checkExpressions();
        return target;
    }

    /** Removes the cast and the quotes that a catalog puts around a default. */
    private static String valueOf(String initial) {
        String literal = initial.replaceFirst("::[a-z ]+$", "");
        return literal.matches("(?s)'.*'") ? SqlQuotes.unquoted(literal) : literal;
    }

    /** A trigger with a wrong expression would fail only later, at the application's writes. */
    private void checkExpressions() {
        for (String sql : expressions()) {
            String names =
                    catalog.mentioned(sql).stream()
                            .map(field -> dialect.quoted(field.name()))
                            .collect(Collectors.joining(", "));
            if (!session.accepts(
                    "SELECT %s FROM (SELECT %s FROM %s WHERE 1 = 0) AS %s"
                            .formatted(sql, names.isEmpty() ? "1" : names, table(), alias()))) {
                throw refusal(
                        described,
                        "a trigger cannot evaluate %s. Name the table's columns without its schema, and use no comment"
                                .formatted(sql));
            }
        }
    }

    private List<String> expressions() {
        return Stream.of(
                        columns().series(),
                        columns().date(),
                        catalog.isPartitioned() ? columns().id() : null,
                        "CASE WHEN " + isFinal() + " THEN 1 END")
                .filter(Objects::nonNull)
                .toList();
    }

    static SqlTable rows(Session session, InvoiceTable table) throws SQLException {
        TableDescription description = table.describe(session);
        return new SqlTable(session, description, description.shape()::createStatement);
    }

    static StartupException refusal(InvoiceTable table, String problem) {
        return StartupException.usage("cannot attach " + table + ": " + problem);
    }

    /** The declared length of a column; the greatest integer if it has none. */
    static int length(Field field) {
        Matcher length = LENGTH.matcher(field.type());
        return length.find() ? Integer.parseInt(length.group(1)) : Integer.MAX_VALUE;
    }

    /** Whether a timestamp in this zone shows the day that the sequence uses. */
    static boolean isInZone(Numbering numbering, ZoneId stored) {
        return numbering.zone().isEmpty()
                || ZoneId.of(numbering.zone()).getRules().equals(stored.getRules());
    }

    /** Whether an index can surely evaluate it. */
    static boolean isPlain(String sql) {
        return !NOT_PLAIN.matcher(sql.replaceAll("'(?:[^']|'')*+'", "''")).find();
    }

    boolean conditionsArePlain() {
        return Stream.of(columns().series(), columns().date(), isFinal())
                .filter(Objects::nonNull)
                .allMatch(TargetTable::isPlain);
    }

    JdbcColumns columns() {
        return described.columns();
    }

    TableDescription description() {
        return rows.description();
    }

    /** The table, as the user has written it. */
    String table() {
        return described.name();
    }

    String sql(Relation relation) {
        return relation.equals(catalog.relation())
                ? table()
                : dialect.qualified(relation, relation.name());
    }

    /** The name by which an expression may refer to the table. */
    String alias() {
        return dialect.quoted(catalog.relation().name());
    }

    /** Reads the table with the key column under which it has been numbered, if it has one. */
    SqlTable keyedRows() throws SQLException {
        String column = guard != null && catalog.field(guard.key()) != null ? guard.key() : keySql;
        return catalog.field(column) == null ? rows : rows(session, described.withKey(column));
    }

    /** The mark of the table's triggers. */
    Guard newGuard() {
        return new Guard(described.sequenceName().readable(), keySql, columns().number());
    }

    /** What a row without a number has in the number's column. */
    String blank() {
        return requireNonNullElse(description().placeholder(), "NULL");
    }

    Field number() {
        return requireNonNull(catalog.field(columns().number()));
    }

    /** The columns that select a row's counter. */
    Set<Field> counterFields() {
        String sql =
                Objects.toString(columns().series(), "")
                        + ' '
                        + Objects.toString(columns().date(), "");
        return catalog.mentioned(catalog.expanded(sql));
    }

    boolean isGuardedWithKey() {
        return guard != null && guard.hasKey(keySql);
    }

    boolean hasKeyColumn() {
        return catalog.fields().contains(key);
    }

    String newKey() {
        return requireNonNull(dialect.newKey(key));
    }

    ZoneId timestampZone() {
        return requireNonNullElse(columns().timestampZone(), ZoneOffset.UTC);
    }

    /** As the description's, but without JDBC's escapes. */
    String isFinal() {
        String when = '(' + columns().when() + ')';
        return hasScope() ? '(' + columns().where() + ") AND " + when : when;
    }

    boolean hasScope() {
        return !columns().where().equals(TableDescription.ALL);
    }

    /** The literals that are no number. */
    List<String> blanks() {
        return Stream.of(
                        description().placeholder(),
                        description().shape().storesText() ? "''" : null)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** The table's CREATE TABLE, in MySQL, MariaDB and SQLite. */
    String definition() throws SQLException {
        String sql =
                dialect instanceof MySqlDialect
                        ? "SHOW CREATE TABLE " + table()
                        : "SELECT name, sql FROM sqlite_master WHERE type = 'table' AND lower(name) = lower(%s)"
                                .formatted(dialect.literal(catalog.relation().name()));
        return session.rows(sql).get(0).get(1);
    }

    /**
     * Runs statements and a query in a transaction that is rolled back, and read-only in
     * PostgreSQL.
     */
    List<List<String>> readOnly(List<String> first, String query) throws SQLException {
        Connections.Work<List<List<String>>> work =
                connection -> {
                    if (dialect instanceof PostgresDialect) {
                        session.execute("SET TRANSACTION READ ONLY");
                    }
                    session.execute(first);
                    return session.rows(query);
                };
        return rows.database().transaction(false, work);
    }

    /** What follows FROM for one row of the table in which every column is NULL. */
    String unknownRow() {
        return "(SELECT 1 AS nextval_one) AS nextval_one LEFT JOIN %s ON 1 = 0 LIMIT 1"
                .formatted(table());
    }

    boolean isValid(String condition) {
        return session.accepts("SELECT 1 FROM " + table() + " WHERE 1 = 0 AND " + condition);
    }

    boolean hasRow(String condition) throws SQLException {
        return !session.rows("SELECT 1 FROM " + table() + " WHERE " + condition + " LIMIT 1")
                .isEmpty();
    }

    /** The FROM and WHERE for the sequence's rows with a number. */
    String numberedRows() {
        return " FROM %s WHERE %s AND (%s)"
                .formatted(table(), description().hasNumber(), columns().where());
    }

    String count(String condition) throws SQLException {
        return session.rows("SELECT count(*) FROM " + table() + " WHERE " + condition)
                .get(0)
                .get(0);
    }
}
