package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.UUID;

/** The types that an id, a number or a series can have in the database. */
public enum ValueType implements ColumnType {
    INTEGER,
    TEXT,
    PADDED_TEXT,
    UUID_TYPE,
    BINARY_UUID,
    OTHER;

    private static final int UUID_BYTES = 16;

    public static ValueType of(ResultSetMetaData types, int column) throws SQLException {
        String name = types.getColumnTypeName(column);
        if (name.equalsIgnoreCase("uuid")) {
            return UUID_TYPE;
        } else if (name.matches("(?i)blob|bytea")
                || (name.matches("(?i)(var)?binary( varying)?|raw")
                        && types.getPrecision(column) == UUID_BYTES)) {
            return BINARY_UUID;
        }
        return switch (types.getColumnType(column)) {
            case Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL ->
                    INTEGER;
            case Types.VARCHAR, Types.NVARCHAR, Types.LONGVARCHAR, Types.LONGNVARCHAR -> TEXT;
            case Types.CHAR, Types.NCHAR -> PADDED_TEXT;
            default -> OTHER;
        };
    }

    public boolean isText() {
        return this == TEXT || this == PADDED_TEXT;
    }

    /** Null if the column cannot have this text as its value. */
    public @Nullable Object parse(String text) {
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
        if (this == BINARY_UUID) {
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
