package io.nextval.server.cli.importing.source;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Queries a source, with a savepoint for each sequence. A failed read becomes a finding, and the
 * transaction continues. A lost connection ends the reading.
 */
public final class SourceReader {

    private final Connection connection;
    private final ReadOptions options;
    private final String quote;
    private final List<Finding> findings = new ArrayList<>();

    /** The columns that were compared with each sequence, by its name in the cluster. */
    private final Map<String, List<IdColumn>> columns = new HashMap<>();

    /** The columns that each sequence fills, by its name in the cluster. */
    private final Map<String, List<IdColumn>> filled = new HashMap<>();

    /** For each sequence that is named after a table, the key columns of that table. */
    private final Map<String, List<IdColumn>> namesakes = new HashMap<>();

    /** The quoted schema and name of each PostgreSQL sequence, by its name in the cluster. */
    private final Map<String, String> sqlNames = new HashMap<>();

    /** By the name in the cluster. */
    private final Map<String, MovableCounter> counters = new HashMap<>();

    /** The name of the sequence that is being read. */
    private String current = "";

    /** Reads one sequence. */
    interface Read {
        Finding read() throws SQLException;
    }

    /**
     * Creates a reader.
     *
     * @param quote the source's identifier quote
     */
    SourceReader(Connection connection, ReadOptions options, String quote) {
        this.connection = connection;
        this.options = options;
        this.quote = quote;
    }

    ReadOptions options() {
        return options;
    }

    List<Finding> findings() {
        return findings;
    }

    /** The ids in the columns of a sequence that was read; null if it has no known column. */
    @Nullable StoredIds ids(String name) {
        List<IdColumn> known = columns.get(name);
        return known == null ? null : new StoredIds(connection, this, known);
    }

    /** Returns the quoted schema and name of the sequence that is being read, and notes them. */
    String qualify(String schema, String name) {
        String qualified = quoted(schema) + "." + quoted(name);
        sqlNames.put(current, qualified);
        return qualified;
    }

    @Nullable String sqlName(String name) {
        return sqlNames.get(name);
    }

    /** Notes a column of the sequence that is being read. */
    void note(IdColumn column) {
        filled.computeIfAbsent(current, name -> new ArrayList<>()).add(column);
    }

    void noteNamesake(IdColumn column) {
        namesakes.computeIfAbsent(current, name -> new ArrayList<>()).add(column);
    }

    List<IdColumn> namesakeColumns(String name) {
        return namesakes.getOrDefault(name, List.of());
    }

    List<IdColumn> filledColumns(String name) {
        return filled.getOrDefault(name, List.of());
    }

    /** Notes the counter that is being read. */
    void note(MovableCounter counter) {
        counters.put(current, counter);
    }

    @Nullable MovableCounter counter(String name) {
        return counters.get(name);
    }

    /** Reads a sequence unless the filter excludes it. Records an error as a finding. */
    void add(String source, String name, Read read) throws SQLException {
        if (!options.wanted().test(name)) {
            return;
        }
        current = name;
        Savepoint before = connection.setSavepoint();
        try {
            findings.add(read.read());
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (state.startsWith("08") || connection.isClosed()) {
                throw e;
            }
            connection.rollback(before);
            findings.add(new Unreadable(source, name, reason(e)));
        } catch (IllegalArgumentException e) {
            findings.add(new Unreadable(source, name, String.valueOf(e.getMessage())));
        }
    }

    /** Runs a query with parameters, and passes each row to the taker. */
    void query(String sql, Jdbc.Visitor visitor, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            Jdbc.bind(statement, Arrays.asList(parameters));
            try (ResultSet rows = statement.executeQuery()) {
                refuseOld(statement.getWarnings());
                while (rows.next()) {
                    visitor.visit(rows);
                }
            }
        }
    }

    /** Rejects a stale listing, which a Nextval node without a quorum returns with a warning. */
    private static void refuseOld(@Nullable SQLWarning warning) throws SQLException {
        if (warning != null && SqlState.MAY_BE_OLD.equals(warning.getSQLState())) {
            throw new SQLException(warning.getMessage(), SqlState.CANNOT_CONNECT_NOW);
        }
    }

    /** The first column of the first row; null if there is none. */
    @Nullable String first(String sql, String... parameters) throws SQLException {
        String[] found = new String[1];
        query(sql, row -> found[0] = found[0] == null ? row.getString(1) : found[0], parameters);
        return found[0];
    }

    /** Executes a statement that changes a session setting. */
    void execute(String sql) throws SQLException {
        Jdbc.execute(connection, sql);
    }

    /** The greatest value of a column, or the least one if the sequence counts down. */
    @Nullable BigDecimal extreme(String schema, String table, String column, boolean ascending)
            throws SQLException {
        note(new IdColumn(schema, table, column));
        if (!options.compareColumns()) {
            return null;
        }
        columns.computeIfAbsent(current, name -> new ArrayList<>())
                .add(new IdColumn(schema, table, column));
        String sql =
                "SELECT "
                        + (ascending ? "MAX(" : "MIN(")
                        + quoted(column)
                        + ") FROM "
                        + quoted(schema)
                        + "."
                        + quoted(table);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getBigDecimal(1);
        } catch (SQLException e) {
            throw new SQLException(
                    "the column "
                            + schema
                            + "."
                            + table
                            + "."
                            + column
                            + " cannot be compared: "
                            + reason(e)
                            + "; grant SELECT on it, or use --no-columns",
                    e.getSQLState(),
                    e);
        }
    }

    String quoted(String name) {
        return SqlQuotes.identifier(name, quote);
    }

    /** Reads an integer column; throws if it is NULL. */
    static BigInteger integer(ResultSet row, String column) throws SQLException {
        BigDecimal number = row.getBigDecimal(column);
        if (number == null) {
            throw new SQLException(
                    "the source returned NULL for " + column, SqlState.INSUFFICIENT_PRIVILEGE);
        }
        return number.toBigInteger();
    }

    /** The error in one line. */
    public static String reason(SQLException e) {
        String message = e.getMessage() == null ? e.toString() : e.getMessage();
        return message.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
