package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The ways in which a column can hold the UUID that is a row's key. */
public enum KeyType {
    /** The database's own type. */
    NATIVE,
    /** With or without hyphens, in either case. */
    TEXT,
    /** Sixteen bytes. */
    BINARY,
    /** A text or bytes, as any column of SQLite can have. */
    ANY;

    private static final int BYTES = 16;

    /** Only what {@link #spellings} finds again. */
    private static final Pattern SPELLING =
            Pattern.compile(
                    "(?=[^a-f]*$|[^A-F]*$)\\p{XDigit}{8}(-?)(?:\\p{XDigit}{4}\\1){3}\\p{XDigit}{12}");

    /** The SQLSTATE for a table without its key column. */
    public static final String MISSING = "42703";

    private static SQLException missing(String table, String column, SQLException cause) {
        return new SQLException(
                "the table %s has no key column %s, which says which document each row is. If Nextval has numbered the table without one, follow docs/reference/attach.md#add-the-key-to-a-numbered-table, and neither fill a column yourself nor name the id. Otherwise run nextval attach --apply to add it, or name the column that has a UUID for each row"
                        .formatted(table, column),
                MISSING,
                cause);
    }

    /**
     * Returns null for a column that cannot hold a UUID.
     *
     * @throws SQLException {@link #MISSING} if the table lacks the column
     */
    public static @Nullable KeyType of(Connection connection, String table, String column)
            throws SQLException {
        try {
            return probe(connection, table, column);
        } catch (SQLException e) {
            // SQLite reports no SQLSTATE.
            boolean isMissing =
                    String.valueOf(e.getSQLState()).matches("42703|42S22|42122|42X04|S0022")
                            || String.valueOf(e.getMessage())
                                    .matches(
                                            "(?s).*(no such column|Invalid column name|ORA-00904).*");
            throw isMissing ? missing(table, column, e) : e;
        }
    }

    private static @Nullable KeyType probe(Connection connection, String table, String column)
            throws SQLException {
        String sql = "SELECT " + column + " FROM " + table + " WHERE 1 = 0";
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(sql)) {
            ResultSetMetaData types = none.getMetaData();
            String name = types.getColumnTypeName(1).toLowerCase(Locale.ROOT);
            if (connection.getMetaData().getDatabaseProductName().equals("SQLite")) {
                return name.contains("int") ? null : ANY;
            } else if (name.matches("uuid|uniqueidentifier")) {
                return NATIVE;
            }
            return switch (types.getColumnType(1)) {
                case Types.CHAR,
                        Types.NCHAR,
                        Types.VARCHAR,
                        Types.NVARCHAR,
                        Types.LONGVARCHAR,
                        Types.LONGNVARCHAR ->
                        TEXT;
                case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY -> BINARY;
                default -> null;
            };
        }
    }

    /**
     * Reads a key of any type. Returns null for NULL, a blank text and the nil UUID, which
     * frameworks write for a field that is not set.
     *
     * @throws SQLException if the value is no UUID
     */
    public static @Nullable UUID read(ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        String text =
                value instanceof byte[] bytes
                        ? HexFormat.of().formatHex(bytes)
                        : Objects.toString(value, "").stripTrailing();
        if (text.isEmpty()) {
            return null;
        } else if (!SPELLING.matcher(text).matches()) {
            throw new SQLException(
                    "its key is not a UUID of 16 bytes, or of 32 digits in one case", "22P02");
        }
        String digits = text.replace("-", "");
        UUID key =
                new UUID(
                        HexFormat.fromHexDigitsToLong(digits, 0, BYTES),
                        HexFormat.fromHexDigitsToLong(digits, BYTES, 2 * BYTES));
        return key.equals(new UUID(0, 0)) ? null : key;
    }

    /** The values with which a column of this type can have the key. */
    public List<Object> spellings(UUID key) {
        String text = key.toString();
        String digits = text.replace("-", "");
        List<Object> texts =
                List.of(
                        text,
                        text.toUpperCase(Locale.ROOT),
                        digits,
                        digits.toUpperCase(Locale.ROOT));
        byte[] bytes = HexFormat.of().parseHex(digits);
        return switch (this) {
            case NATIVE -> List.of(key);
            case TEXT -> texts;
            case BINARY -> List.of(bytes);
            case ANY -> Stream.concat(texts.stream(), Stream.of(bytes)).toList();
        };
    }
}
