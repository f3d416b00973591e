package io.nextval.numbering;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import javax.sql.DataSource;

/** A table that is reached through a data source. Thread-safe. */
public final class JdbcRows implements DueRows {
    /**
     * The table and its columns, as SQL.
     *
     * @param when the condition for a final document
     * @param orderBy what tells the age of the documents of one date
     */
    public record Columns(
            String table,
            String id,
            String number,
            @Nullable String series,
            @Nullable String date,
            boolean setsDate,
            String when,
            String orderBy) {}

    /** See {@link CommittedRows#announce}. */
    public interface Listener {
        void numbered(Document document) throws Exception;
    }

    private enum Kind {
        INTEGER,
        TEXT,
        PADDED_TEXT,
        UUID,
        OTHER
    }

    private interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    private final DataSource source;
    private final Columns columns;
    private final SequenceName sequence;
    private final Listener listener;
    private final String selected;
    private final Kind idKind;
    private final Shape shape;
    private final String keyPrefix;

    /** Checks the table and its columns. */
    public JdbcRows(
            DataSource source,
            Columns columns,
            SequenceName sequence,
            @Nullable String database,
            Listener listener)
            throws SQLException {
        this.source = source;
        this.columns = columns;
        this.sequence = sequence;
        this.listener = listener;
        this.selected =
                String.join(
                        ", ",
                        columns.id,
                        columns.number,
                        requireNonNullElse(columns.series, "NULL"),
                        requireNonNullElse(columns.date, "NULL"),
                        "CASE WHEN " + columns.when + " THEN 1 ELSE 0 END");
        List<Kind> kinds = reading(this::describe);
        this.idKind = kinds.get(0);
        this.shape =
                new Shape(
                        kinds.get(1) != Kind.INTEGER,
                        columns.series != null,
                        columns.date == null
                                ? Dates.NONE
                                : columns.setsDate ? Dates.SET_IF_NULL : Dates.GIVEN);
        this.keyPrefix =
                reading(
                        connection ->
                                Databases.keyPrefix(
                                        connection,
                                        columns.table + '.' + columns.number,
                                        database,
                                        null));
    }

    /** Returns the kinds of the id and of the number. */
    private List<Kind> describe(Connection connection) throws SQLException {
        Databases.requireCommittedReads(connection);
        try (Statement statement = connection.createStatement();
                ResultSet none =
                        statement.executeQuery(
                                "SELECT "
                                        + selected
                                        + " FROM "
                                        + columns.table
                                        + " WHERE 1 = 0 ORDER BY "
                                        + columns.orderBy)) {
            ResultSetMetaData types = none.getMetaData();
            Kind id = kind(types, 1);
            Kind number = kind(types, 2);
            require(id != Kind.OTHER, columns.id, "must be an integer, a text or a UUID");
            require(
                    number != Kind.OTHER && number != Kind.UUID,
                    columns.number,
                    "must be an integer or a text");
            require(
                    types.isNullable(2) != ResultSetMetaData.columnNoNulls,
                    columns.number,
                    "must allow NULL, because a document commits without its number");
            require(
                    columns.series == null || kind(types, 3) != Kind.OTHER,
                    columns.series,
                    "must be an integer, a text or a UUID");
            require(
                    columns.date == null || types.getColumnTypeName(4).equalsIgnoreCase("date"),
                    columns.date,
                    "must be a DATE, which is one day in every time zone");
            return List.of(id, number);
        }
    }

    private void require(boolean condition, @Nullable String column, String rule)
            throws SQLException {
        if (!condition) {
            throw new SQLException(
                    "the column " + column + " of " + columns.table + " " + rule, "42804");
        }
    }

    private static Kind kind(ResultSetMetaData types, int column) throws SQLException {
        if (types.getColumnTypeName(column).equalsIgnoreCase("uuid")) {
            return Kind.UUID;
        }
        return switch (types.getColumnType(column)) {
            case Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL ->
                    Kind.INTEGER;
            case Types.VARCHAR, Types.NVARCHAR, Types.LONGVARCHAR, Types.LONGNVARCHAR -> Kind.TEXT;
            case Types.CHAR, Types.NCHAR -> Kind.PADDED_TEXT;
            default -> Kind.OTHER;
        };
    }

    @Override
    public String name() {
        return columns.table;
    }

    @Override
    public SequenceName sequence() {
        return sequence;
    }

    @Override
    public Shape shape() {
        return shape;
    }

    @Override
    public String keyPrefix() {
        return keyPrefix;
    }

    @Override
    public @Nullable Object id(String text) {
        try {
            return switch (idKind) {
                case INTEGER -> new BigDecimal(text).longValueExact();
                case UUID -> UUID.fromString(text);
                case PADDED_TEXT -> text.stripTrailing();
                default -> text;
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null;
        }
    }

    private Object id(ResultSet row) throws SQLException {
        String text = row.getString(1);
        Object id = text == null ? null : id(text);
        if (id == null) {
            throw new SQLException(
                    columns.table
                            + " has the id "
                            + text
                            + "; an id must not be NULL, and a numeric one must be an integer of 64 bits",
                    "42804");
        }
        return id;
    }

    @Override
    public void announce(Document document) throws Exception {
        listener.numbered(document);
    }

    @Override
    public List<Object> due(int limit) throws SQLException {
        String sql =
                "SELECT %s FROM %s WHERE %s IS NULL AND (%s) ORDER BY %s%s"
                        .formatted(
                                columns.id,
                                columns.table,
                                columns.number,
                                columns.when,
                                columns.date == null ? "" : columns.date + ", ",
                                columns.orderBy);
        return reading(
                connection -> {
                    try (PreparedStatement query = connection.prepareStatement(sql)) {
                        query.setMaxRows(limit);
                        List<Object> ids = new ArrayList<>();
                        try (ResultSet row = query.executeQuery()) {
                            while (row.next()) {
                                ids.add(id(row));
                            }
                        }
                        return ids;
                    }
                });
    }

    @Override
    public Map<Object, Document> read(List<Object> ids) throws SQLException {
        List<Object> padded = Batches.padded(ids);
        String sql =
                "SELECT "
                        + selected
                        + " FROM "
                        + columns.table
                        + " WHERE "
                        + columns.id
                        + " IN ("
                        + Batches.marks(padded.size())
                        + ")";
        return reading(connection -> select(connection, sql, padded));
    }

    private Map<Object, Document> select(Connection connection, String sql, List<Object> ids)
            throws SQLException {
        Map<Object, Document> found = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < ids.size(); i++) {
                query.setObject(i + 1, ids.get(i));
            }
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    Object id = id(row);
                    found.put(
                            id,
                            new Document(
                                    id,
                                    null,
                                    Databases.text(row.getObject(3)),
                                    columns.date == null ? null : row.getObject(4, LocalDate.class),
                                    Databases.text(row.getObject(2)),
                                    row.getInt(5) == 1));
                }
            }
        }
        return found;
    }

    @Override
    public List<Change> store(List<Change> changes) throws SQLException {
        try (Connection connection = source.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                List<Change> made = update(connection, changes);
                connection.commit();
                return made;
            } catch (SQLException | RuntimeException e) {
                connection.rollback();
                throw e;
            } finally {
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    private List<Change> update(Connection connection, List<Change> changes) throws SQLException {
        List<Object> ids =
                Batches.padded(changes.stream().map(change -> change.before().id()).toList());
        Map<Object, Document> locked =
                select(
                        connection,
                        Databases.locking(
                                connection, selected, columns.table, columns.id, ids.size()),
                        ids);
        List<Change> made =
                changes.stream()
                        .filter(change -> change.before().equals(locked.get(change.before().id())))
                        .toList();
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE "
                                + columns.table
                                + " SET "
                                + columns.number
                                + " = ?"
                                + (columns.setsDate ? ", " + columns.date + " = ?" : "")
                                + " WHERE "
                                + columns.id
                                + " = ?")) {
            for (Change change : made) {
                String number = requireNonNull(change.after().number());
                update.setObject(1, shape.storesText() ? number : Long.valueOf(number));
                if (columns.setsDate) {
                    update.setObject(2, change.after().date());
                }
                update.setObject(columns.setsDate ? 3 : 2, change.after().id());
                update.addBatch();
            }
            Databases.updateEach(update);
        }
        return made;
    }

    private <T> T reading(Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            try {
                return work.with(connection);
            } finally {
                if (!connection.isClosed() && !connection.getAutoCommit()) {
                    connection.rollback();
                }
            }
        }
    }
}
