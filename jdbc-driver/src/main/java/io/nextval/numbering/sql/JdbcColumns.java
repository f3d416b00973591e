package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Shape;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.TableDescription.Column;
import io.nextval.numbering.sql.TableDescription.Naming;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;

/**
 * The table and the columns that a user has named, as SQL. Their types come from the database.
 *
 * @param key the column with each row's UUID; null if there is none
 * @param placeholder what the number's column has in place of NULL, as a value without quotes; null
 *     if nothing
 * @param timestampZone the zone of timestamps that have no offset; null if the user has named none
 * @param where the condition for the rows of the sequence
 * @param when the condition for a final document
 * @param orderBy what tells the age of the documents of one date; null for the default
 */
public record JdbcColumns(
        String table,
        String id,
        @Nullable String key,
        String number,
        @Nullable String placeholder,
        @Nullable String series,
        @Nullable String date,
        boolean setsDate,
        @Nullable ZoneId timestampZone,
        String where,
        String when,
        @Nullable String orderBy) {

    private enum Kind implements ColumnType {
        INTEGER,
        TEXT,
        PADDED_TEXT,
        UUID_TYPE,
        BINARY_UUID,
        DATE,
        OTHER;

        private static final int UUID_BYTES = 16;

        /** Null if the column cannot have this text as its value. */
        @Nullable Object parse(String text) {
            try {
                return switch (this) {
                    case INTEGER -> new BigDecimal(text).longValueExact();
                    case UUID_TYPE, BINARY_UUID -> UUID.fromString(text);
                    case PADDED_TEXT -> text.stripTrailing();
                    default -> text;
                };
            } catch (IllegalArgumentException | ArithmeticException e) {
                return null;
            }
        }

        @Override
        public @Nullable Object read(ResultSet row, int index) throws SQLException {
            if (this == DATE) {
                return row.getObject(index) == null ? null : row.getObject(index, LocalDate.class);
            } else if (this == BINARY_UUID) {
                byte[] bytes = row.getBytes(index);
                ByteBuffer halves =
                        bytes == null || bytes.length != UUID_BYTES ? null : ByteBuffer.wrap(bytes);
                return halves == null ? null : new UUID(halves.getLong(), halves.getLong());
            } else if (this == OTHER) {
                return row.getObject(index);
            }
            String text = row.getString(index);
            return text == null ? null : parse(text);
        }

        @Override
        public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
            if (this == BINARY_UUID && value instanceof UUID id) {
                statement.setBytes(
                        index,
                        ByteBuffer.allocate(UUID_BYTES)
                                .putLong(id.getMostSignificantBits())
                                .putLong(id.getLeastSignificantBits())
                                .array());
            } else {
                statement.setObject(index, value);
            }
        }
    }

    /** The column of the number takes any value that it has, and stores digits as an integer. */
    private record NumberType(boolean isText) implements ColumnType {
        @Override
        public @Nullable Object read(ResultSet row, int index) throws SQLException {
            return isText ? row.getString(index) : row.getObject(index);
        }

        @Override
        public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
            statement.setObject(index, isText ? value : Long.valueOf(value.toString()));
        }
    }

    /** Returns the connection's isolation level. */
    public static int requireCommittedReads(Connection connection) throws SQLException {
        int isolation = connection.getTransactionIsolation();
        if (isolation == Connection.TRANSACTION_READ_UNCOMMITTED) {
            throw new SQLException(
                    "the connection reads uncommitted rows, which do not prove a commit; use READ COMMITTED or a stricter level",
                    "25000");
        }
        return isolation;
    }

    /**
     * Checks the table and its columns.
     *
     * @param database the name that the user has configured; null if there is none
     */
    public TableDescription describe(
            Connections connections, SequenceName sequence, @Nullable String database)
            throws SQLException {
        List<Kind> kinds =
                connections.lend(
                        connection -> {
                            try {
                                return kinds(connection);
                            } finally {
                                if (!connection.isClosed() && !connection.getAutoCommit()) {
                                    connection.rollback();
                                }
                            }
                        });
        boolean storesText = kinds.get(1) != Kind.INTEGER;
        String inKeys = table + '.' + number;
        return new TableDescription(
                table,
                sequence,
                table,
                new Column(id, kinds.get(0)),
                kinds.get(0)::parse,
                key,
                new Column(number, new NumberType(storesText)),
                placeholder == null ? null : TableDescription.placeholder(placeholder, storesText),
                series == null
                        ? null
                        : new Column(
                                series,
                                kinds.get(2) == Kind.BINARY_UUID ? Kind.BINARY_UUID : Kind.OTHER),
                date == null ? null : new Column(date, Kind.DATE),
                null,
                new Shape(
                        key != null,
                        storesText,
                        series != null,
                        date == null ? Dates.NONE : setsDate ? Dates.SET_IF_NULL : Dates.GIVEN),
                where,
                when,
                TableDescription.ALL,
                requireNonNullElse(orderBy, id),
                new Naming(inKeys, inKeys, database, null));
    }

    /** Returns the kinds of the id, the number and the series. */
    private List<Kind> kinds(Connection connection) throws SQLException {
        int unused = requireCommittedReads(connection);
        String sql =
                "SELECT %s, %s, %s, %s, CASE WHEN (%s) AND (%s) THEN 1 ELSE 0 END FROM %s WHERE 1 = 0 ORDER BY %s"
                        .formatted(
                                id,
                                number,
                                requireNonNullElse(series, "NULL"),
                                requireNonNullElse(date, "NULL"),
                                where,
                                when,
                                table,
                                requireNonNullElse(orderBy, id));
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(sql)) {
            ResultSetMetaData types = none.getMetaData();
            List<Kind> kinds =
                    List.of(
                            kind(types, 1),
                            kind(types, 2),
                            series == null ? Kind.TEXT : kind(types, 3));
            require(kinds.get(0) != Kind.OTHER, id, "must be an integer, a text or a UUID");
            require(
                    List.of(Kind.INTEGER, Kind.TEXT, Kind.PADDED_TEXT).contains(kinds.get(1)),
                    number,
                    "must be an integer or a text");
            require(
                    placeholder != null || types.isNullable(2) != ResultSetMetaData.columnNoNulls,
                    number,
                    "must allow NULL, because a document commits without its number. Otherwise name the placeholder that it has until then");
            require(kinds.get(2) != Kind.OTHER, series, "must be an integer, a text or a UUID");
            require(
                    date == null || types.getColumnTypeName(4).equalsIgnoreCase("date"),
                    date,
                    "must be a DATE, which is one day in every time zone");
            require(
                    placeholder == null
                            || kinds.get(1) != Kind.INTEGER
                            || placeholder.matches("-?[0-9]{1,18}"),
                    number,
                    "is an integer, so its placeholder must be one too");
            require(
                    key == null || KeyType.of(connection, table, key) != null,
                    key,
                    "must hold a UUID, as that type, as a text or as 16 bytes");
            return kinds;
        }
    }

    private void require(boolean condition, @Nullable String column, String rule)
            throws SQLException {
        if (!condition) {
            throw new SQLException("the column " + column + " of " + table + " " + rule, "42804");
        }
    }

    private static Kind kind(ResultSetMetaData types, int column) throws SQLException {
        String name = types.getColumnTypeName(column);
        if (name.equalsIgnoreCase("uuid")) {
            return Kind.UUID_TYPE;
        } else if (name.matches("(?i)(var)?binary( varying)?|raw")
                && types.getPrecision(column) == Kind.UUID_BYTES) {
            return Kind.BINARY_UUID;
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
}
