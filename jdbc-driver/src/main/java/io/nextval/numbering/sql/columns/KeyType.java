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

    private static final int DIGITS = 2 * BYTES;
    private static final int HYPHENS = 4;
    private static final UUID NIL = new UUID(0, 0);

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
        UUID key =
                value instanceof UUID uuid
                        ? uuid
                        : parse(
                                value instanceof byte[] bytes
                                        ? HexFormat.of().formatHex(bytes)
                                        : Objects.toString(value, "").stripTrailing());
        return key.equals(NIL) ? null : key;
    }

    /**
     * Takes only what {@link #spellings} finds again. Each search reads the key of every due row,
     * and a regular expression would be half of its cost.
     */
    static UUID parse(String text) throws SQLException {
        boolean hasHyphens = text.length() == DIGITS + HYPHENS;
        boolean isValid = hasHyphens || text.length() == DIGITS || text.isEmpty();
        boolean hasLower = false;
        boolean hasUpper = false;
        long high = 0;
        long low = 0;
        for (int i = 0; isValid && i < text.length(); i++) {
            char each = text.charAt(i);
            if (hasHyphens && (i == 8 || i == 13 || i == 18 || i == 23)) {
                isValid = each == '-';
            } else if (HexFormat.isHexDigit(each)) {
                hasLower |= each >= 'a';
                hasUpper |= each >= 'A' && each <= 'F';
                high = (high << 4) | (low >>> (Long.SIZE - 4));
                low = (low << 4) | HexFormat.fromHexDigit(each);
            } else {
                isValid = false;
            }
        }
        if (!isValid || (hasLower && hasUpper)) {
            throw new SQLException(
                    "its key is not a UUID of 16 bytes, or of 32 digits in one case", "22P02");
        }
        return new UUID(high, low);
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
