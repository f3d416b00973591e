package io.nextval.jdbc.values;

import io.nextval.wire.IntervalValue;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;

/** The types that columns have, by the names that servers send. */
public enum ColumnType {
    INT2(Types.SMALLINT, Integer.class, 5, 6, true),
    INT8(Types.BIGINT, Long.class, 19, 20, true),
    INT4(Types.INTEGER, Integer.class, 10, 11, true),
    NUMERIC(Types.NUMERIC, BigDecimal.class, 0, 1_003, true),
    FLOAT8(Types.DOUBLE, Double.class, 17, 25, true),
    TIMESTAMPTZ(Types.TIMESTAMP_WITH_TIMEZONE, OffsetDateTime.class, 35, 35, false),
    DATE(Types.DATE, Date.class, 10, 10, false),
    TIMESTAMP(Types.TIMESTAMP, Timestamp.class, 26, 26, false),
    INTERVAL(Types.OTHER, String.class, 67, 67, false),
    ARRAY(Types.ARRAY, Array.class, 0, Integer.MAX_VALUE, false),
    BOOL(Types.BIT, Boolean.class, 1, 1, false),
    TEXT(Types.VARCHAR, String.class, 0, Integer.MAX_VALUE, false);

    public final int jdbcType;
    public final String className;
    public final int precision;
    public final int displaySize;
    public final boolean signed;

    ColumnType(int jdbcType, Class<?> javaType, int precision, int displaySize, boolean signed) {
        this.jdbcType = jdbcType;
        this.className = javaType.getName();
        this.precision = precision;
        this.displaySize = displaySize;
        this.signed = signed;
    }

    /** An unknown name stands for text. */
    public static ColumnType of(String typeName) {
        return switch (typeName) {
            case "int8" -> INT8;
            case "int4" -> INT4;
            case "int2" -> INT2;
            case "numeric" -> NUMERIC;
            case "float8" -> FLOAT8;
            case "timestamptz" -> TIMESTAMPTZ;
            case "date" -> DATE;
            case "timestamp" -> TIMESTAMP;
            case "interval" -> INTERVAL;
            case "bool" -> BOOL;
            case "_int2", "_int4", "_int8", "_numeric", "_text" -> ARRAY;
            default -> TEXT;
        };
    }

    /**
     * As {@link #read(Object)}, and also for an array, whose type is its element's after {@code _}.
     */
    public static Object read(String typeName, Object sent) throws SQLException {
        ColumnType type = of(typeName);
        return type == ARRAY
                ? new SqlArray(typeName.substring(1), sent.toString())
                : type.read(sent);
    }

    /** A date, timestamp or interval travels as its text: returns the value that it stands for. */
    public Object read(Object sent) throws SQLException {
        if (!(sent instanceof String text)) {
            return sent;
        }
        Object value =
                switch (this) {
                    case DATE, TIMESTAMP -> {
                        Instant time = Texts.instant(text, ZoneOffset.UTC);
                        LocalDateTime local =
                                time == null ? null : LocalDateTime.ofInstant(time, ZoneOffset.UTC);
                        yield local != null && this == DATE ? local.toLocalDate() : local;
                    }
                    case INTERVAL -> IntervalValue.parse(text);
                    default -> text;
                };
        if (value == null) {
            throw Errors.badConversion(text, name().toLowerCase(Locale.ROOT));
        }
        return value;
    }
}
