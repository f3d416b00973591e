package io.nextval.server.cli.ids;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.tables.PrimaryCheck;
import io.nextval.server.cli.tables.SettingsFile;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads ids from one database of an id file. The first read takes the extremes of all its columns,
 * and no read keeps a connection, because a server may have a database for each tenant. One thread.
 */
final class IdDatabase {
    private static final Set<Integer> INTEGERS =
            Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    private static final Set<Integer> DECIMALS = Set.of(Types.NUMERIC, Types.DECIMAL);
    private static final int POSTGRES_MIN = 13;

    /** Also matches the URL of a driver that wraps PostgreSQL's. */
    private static final Pattern MAY_BE_POSTGRES = Pattern.compile("[\\w:-]*:(postgres|pgsql)");

    private final SourceDatabase source;
    private final SettingsFile.Line line;
    private final boolean mayLag;
    private final List<IdFile.Column> columns = new ArrayList<>();
    private final Map<IdFile.Column, Extremes> extremes = new HashMap<>();

    /**
     * They count only once the column is needed, because the user may have left out its sequence.
     */
    private final Map<IdFile.Column, StartupException> refusals = new HashMap<>();

    private record Extremes(
            ColumnRange range, @Nullable BigInteger least, @Nullable BigInteger greatest) {}

    private interface Query<T> {
        /**
         * @param id the column, and {@code from} its table, as SQL
         */
        T run(Statement statement, String id, String from) throws SQLException;
    }

    /**
     * @param mayLag whether the user has said that the database may lack rows
     */
    IdDatabase(SourceDatabase source, SettingsFile.Line line, boolean mayLag) {
        this.source = source;
        this.line = line;
        this.mayLag = mayLag;
    }

    void add(IdFile.Column column) {
        columns.add(column);
    }

    /**
     * Reads the sequences of this database's section; null if the database has no pattern and no
     * range. Any PostgreSQL may hold one, so it must be reachable.
     */
    @Nullable ResolvedFile resolve(IdSection section) throws IOException {
        SettingsFile.Line pattern = section.patternLine();
        if (pattern == null && !MAY_BE_POSTGRES.matcher(source.url()).lookingAt()) {
            return null;
        }
        try (Connection connection = connect()) {
            DatabaseMetaData database = connection.getMetaData();
            if (!database.getDatabaseProductName().equals("PostgreSQL")
                    || database.getDatabaseMajorVersion() < POSTGRES_MIN) {
                if (pattern != null) {
                    throw pattern.refusal(
                            "a pattern needs PostgreSQL %s or later; name each sequence of %s with sequence and columns"
                                    .formatted(POSTGRES_MIN, this));
                }
                return null;
            }
            connection.setAutoCommit(false);
            if (pattern == null && RangeRecord.readAll(connection).isEmpty()) {
                return null; // Reading the defaults of all tables would wait for their locks.
            }
            ResolvedFile file = section.resolve(connection);
            // Lost rows excuse no standby here: its primary may be using a later range.
            if (file.sequences().stream().anyMatch(each -> RangeRecord.of(each.comment()) != null)
                    || (pattern != null && !mayLag)) {
                PrimaryCheck.requireAllRows(connection, "SELECT 1");
            }
            connection.rollback();
            return file;
        } catch (SQLException e) {
            throw line.refusal("cannot read " + this + ": " + source.words(e));
        }
    }

    /** Returns the ids of a column that was added. */
    StoredIds read(IdFile.Column column, IdRule rule) throws IOException {
        try {
            if (extremes.isEmpty() && refusals.isEmpty()) {
                readAll();
            }
            Extremes found = extremes.get(column);
            if (found == null) {
                throw Objects.requireNonNull(refusals.get(column));
            }
            BigInteger last = rule.ascends() ? found.greatest() : found.least();
            if (last == null || !rule.isOutOfReach(last)) {
                return new StoredIds(found.range(), last, last);
            }
            String query =
                    rule.ascends()
                            ? "SELECT MAX(%1$s)%2$s WHERE %1$s <= %3$s"
                            : "SELECT MIN(%1$s)%2$s WHERE %1$s >= %3$s";
            try (Connection connection = connect()) {
                return run(
                        connection,
                        column,
                        (statement, id, from) ->
                                new StoredIds(
                                        found.range(),
                                        last,
                                        id(
                                                statement,
                                                query.formatted(id, from, rule.reach()),
                                                column)));
            }
        } catch (SQLException e) {
            throw line.refusal("cannot read " + this + ": " + source.words(e));
        }
    }

    private void readAll() throws IOException, SQLException {
        try (Connection connection = connect()) {
            for (IdFile.Column column : columns) {
                try {
                    extremes.put(
                            column,
                            run(
                                    connection,
                                    column,
                                    (statement, id, from) ->
                                            new Extremes(
                                                    range(
                                                            statement,
                                                            "SELECT " + id + from + " WHERE 1 = 0",
                                                            column),
                                                    id(
                                                            statement,
                                                            "SELECT MIN(" + id + ")" + from,
                                                            column),
                                                    id(
                                                            statement,
                                                            "SELECT MAX(" + id + ")" + from,
                                                            column))));
                } catch (StartupException e) {
                    refusals.put(column, e);
                }
            }
        }
    }

    private <T> T run(Connection connection, IdFile.Column column, Query<T> query)
            throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            DatabaseMetaData database = connection.getMetaData();
            if (!mayLag) {
                PrimaryCheck.requireAllRows(
                        connection, "SELECT 1 FROM " + column.name().table(database));
            }
            // Without the alias, SQLite reads an unknown name in quotes as a text.
            return query.run(
                    statement,
                    "t." + column.name().column(database),
                    " FROM " + column.name().table(database) + " t");
        } catch (SQLException e) {
            throw column.line()
                    .refusal(
                            "cannot read %s in %s: %s (%s)%s"
                                    .formatted(
                                            column.name(),
                                            this,
                                            source.words(e),
                                            e.getSQLState(),
                                            PrimaryCheck.remedy(e)));
        } finally {
            connection.rollback();
        }
    }

    private Connection connect() throws IOException {
        try {
            return source.connect();
        } catch (StartupException e) {
            throw new StartupException(e.exitCode(), line.place() + ": " + e.getMessage(), e);
        }
    }

    private ColumnRange range(Statement statement, String query, IdFile.Column column)
            throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            ResultSetMetaData result = rows.getMetaData();
            int type = result.getColumnType(1);
            if (!INTEGERS.contains(type) && !(DECIMALS.contains(type) && result.getScale(1) <= 0)) {
                throw notIntegers(column, "has the type " + result.getColumnTypeName(1));
            }
            String name = result.getColumnTypeName(1).toLowerCase(Locale.ROOT);
            if (statement.getConnection().getMetaData().getDatabaseProductName().equals("SQLite")) {
                name = "bigint"; // whatever its declared type is
            } else if (DECIMALS.contains(type)) {
                name =
                        result.getPrecision(1) > 0
                                ? "numeric(" + result.getPrecision(1) + ",0)"
                                : "bigint";
            } else if (!result.isSigned(1)) {
                name += " unsigned";
            }
            return ColumnRange.of(column.name() + " in " + this, name);
        }
    }

    private @Nullable BigInteger id(Statement statement, String query, IdFile.Column column)
            throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            Object value = row.next() ? row.getObject(1) : null;
            if (value == null) {
                return null;
            } else if (!(value instanceof Number) || !Double.isFinite(row.getDouble(1))) {
                // SQLite stores any value in any column.
                throw notIntegers(column, "has a value that is no number");
            }
            return new BigDecimal(value.toString()).setScale(0, RoundingMode.DOWN).toBigInteger();
        }
    }

    private StartupException notIntegers(IdFile.Column column, String what) {
        return column.line()
                .refusal(
                        "%s in %s %s; name an integer column, or a view that converts this one"
                                .formatted(column.name(), this, what));
    }

    @Override
    public String toString() {
        return source.shown();
    }
}
