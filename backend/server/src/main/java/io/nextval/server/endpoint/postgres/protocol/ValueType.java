package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;
import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.values.Casts;
import io.nextval.jdbc.values.ColumnType;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.KeyText;
import io.nextval.wire.ValueText;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * The types of results, and those that clients may give parameters in, with PostgreSQL's oids and
 * formats. Values are those of the driver: Long, String, Boolean, BigDecimal, Double, Instant.
 */
public enum ValueType {
    BOOL(16, 1),
    INT8(20, 8),
    INT2(21, 2),
    INT4(23, 4),
    TEXT(25, -1),
    FLOAT8(701, 8),
    DATE(1082, 4),
    TIMESTAMP(1114, 8),
    INTERVAL(1186, 16),
    TIMESTAMPTZ(1184, 8),
    NUMERIC(1700, -1),
    // only for results
    INT2_ARRAY(1005, -1),
    INT4_ARRAY(1007, -1),
    INT8_ARRAY(1016, -1),
    NUMERIC_ARRAY(1231, -1),
    TEXT_ARRAY(1009, -1),

    // only for parameters
    BYTEA(17, -1),
    NAME(19, 64),
    OID(26, 4),
    FLOAT4(700, 4),
    UNKNOWN(705, -2),
    BPCHAR(1042, -1),
    VARCHAR(1043, -1),
    REGCLASS(2205, 4),
    UUID(2950, 16);

    /** 2000-01-01, from which PostgreSQL counts microseconds. */
    private static final long EPOCH_SECONDS = 946_684_800;

    private static final long MICROS = 1_000_000;

    private final int oid;
    private final int length;

    ValueType(int oid, int length) {
        this.oid = oid;
        this.length = length;
    }

    /** The type of one of the driver's names. */
    public static ValueType of(String typeName) {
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
            case "_int2" -> INT2_ARRAY;
            case "_int4" -> INT4_ARRAY;
            case "_int8" -> INT8_ARRAY;
            case "_numeric" -> NUMERIC_ARRAY;
            case "_text" -> TEXT_ARRAY;
            default -> TEXT;
        };
    }

    /** The type of a parameter by the driver's name of it; a key may also be a UUID or bytes. */
    public static ValueType ofParameter(String typeName) {
        return switch (typeName) {
            case "uuid" -> UUID;
            case "bytea" -> BYTEA;
            default -> of(typeName);
        };
    }

    /** Returns the type with this lower-case SQL name, or null if it is not supported. */
    public static @Nullable ValueType named(String name) {
        return switch (name) {
            case "bigint" -> INT8;
            case "int", "integer" -> INT4;
            case "smallint" -> INT2;
            case "boolean" -> BOOL;
            case "decimal" -> NUMERIC;
            case "real" -> FLOAT4;
            case "float", "double precision" -> FLOAT8;
            case "character varying" -> VARCHAR;
            case "char", "character" -> BPCHAR;
            case "timestamp with time zone" -> TIMESTAMPTZ;
            case "timestamp without time zone" -> TIMESTAMP;
            default ->
                    Arrays.stream(values())
                            .filter(
                                    type ->
                                            type.element() == null
                                                    && type.name().equalsIgnoreCase(name))
                            .findFirst()
                            .orElse(null);
        };
    }

    /** The type of a parameter with this oid; null if there is none here. */
    public static @Nullable ValueType of(int oid) {
        for (ValueType type : values()) {
            if (type.oid == oid && type.element() == null) {
                return type;
            }
        }
        return null;
    }

    /** The type of an array's elements; null for any other type. */
    private @Nullable ValueType element() {
        return switch (this) {
            case INT2_ARRAY -> INT2;
            case INT4_ARRAY -> INT4;
            case INT8_ARRAY -> INT8;
            case NUMERIC_ARRAY -> NUMERIC;
            case TEXT_ARRAY -> TEXT;
            default -> null;
        };
    }

    public int oid() {
        return oid;
    }

    /** Returns the size of a value in bytes, or -1 if it varies. */
    int length() {
        return length;
    }

    /** Writes the value's length, then the value. */
    public void write(ByteBuf out, @Nullable Object value, boolean binary, ZoneId zone)
            throws SQLException {
        if (value == null) {
            out.writeInt(-1);
            return;
        }
        int start = out.writerIndex();
        out.writeInt(0);
        ValueType element = binary ? element() : null;
        if (element != null) {
            element.writeArray(out, ArrayTexts.elements(value.toString()), zone);
        } else if (binary && (this == DATE || this == TIMESTAMP || this == INTERVAL)) {
            BinaryTimes.write(out, ColumnType.valueOf(name()).read(value));
        } else if (binary) {
            writeBinary(out, Casts.to(value, name().toLowerCase(Locale.ROOT), zone), zone);
        } else {
            out.writeCharSequence(text(value, zone), StandardCharsets.UTF_8);
        }
        out.setInt(start, out.writerIndex() - start - Integer.BYTES);
    }

    /** Writes one dimension of values of this type, with the lower bound 1. */
    private void writeArray(ByteBuf out, List<@Nullable String> elements, ZoneId zone)
            throws SQLException {
        out.writeInt(1).writeInt(elements.contains(null) ? 1 : 0).writeInt(oid);
        out.writeInt(elements.size()).writeInt(1);
        for (String element : elements) {
            write(out, element, true, zone);
        }
    }

    private static String text(Object value, ZoneId zone) {
        return value instanceof Boolean flag ? (flag ? "t" : "f") : ValueText.of(value, zone);
    }

    private void writeBinary(ByteBuf out, @Nullable Object value, ZoneId zone) {
        if (value instanceof Long number) {
            switch (this) {
                case INT2 -> out.writeShort(number.intValue());
                case INT4 -> out.writeInt(number.intValue());
                default -> out.writeLong(number);
            }
        } else if (value instanceof Boolean flag) {
            out.writeBoolean(flag);
        } else if (value instanceof Double number) {
            out.writeDouble(number);
        } else if (value instanceof Instant time) {
            out.writeLong(
                    (time.getEpochSecond() - EPOCH_SECONDS) * MICROS + time.getNano() / 1_000);
        } else if (value instanceof BigDecimal decimal) {
            BinaryNumeric.write(out, decimal);
        } else if (value != null) {
            out.writeCharSequence(ValueText.of(value, zone), StandardCharsets.UTF_8);
        }
    }

    /**
     * Reads a parameter.
     *
     * @param oid its type as the client gave it, 0 for unknown
     * @throws SQLException 0A000 for a binary format that is not known here, or 22P03
     */
    public static Object read(byte[] bytes, int oid, boolean binary, ZoneId zone)
            throws SQLException {
        if (!binary) {
            return read(FrontendReader.utf8(bytes), oid, zone);
        }
        ValueType type = oid == 0 ? TEXT : of(oid);
        if (type == null) {
            throw new SQLFeatureNotSupportedException(
                    "a binary parameter of the type with oid " + oid + " is not supported",
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED);
        }
        if (type.length > 0 && type != NAME && type.length != bytes.length) {
            throw new SQLException(
                    "incorrect binary data format in bind parameter: type "
                            + type.name().toLowerCase(Locale.ROOT)
                            + " has "
                            + type.length
                            + " bytes, not "
                            + bytes.length,
                    bytes.length < type.length
                            ? SqlState.PROTOCOL_VIOLATION
                            : SqlState.INVALID_BINARY);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return switch (type) {
            case BOOL -> bytes[0] != 0;
            case BYTEA -> KeyText.bytea(bytes);
            case UUID -> new java.util.UUID(in.getLong(), in.getLong()).toString();
            case INT2 -> (long) in.getShort();
            case INT4 -> (long) in.getInt();
            case INT8 -> in.getLong();
            case OID, REGCLASS -> Integer.toUnsignedLong(in.getInt());
            case FLOAT4 -> Double.valueOf(Float.toString(in.getFloat()));
            case FLOAT8 -> in.getDouble();
            case NUMERIC -> BinaryNumeric.read(in);
            case DATE -> BinaryTimes.readDate(in);
            case INTERVAL -> BinaryTimes.readInterval(in);
            case TIMESTAMPTZ -> instant(in.getLong());
            case TIMESTAMP ->
                    instant(in.getLong())
                            .atOffset(ZoneOffset.UTC)
                            .toLocalDateTime()
                            .atZone(zone)
                            .withLaterOffsetAtOverlap()
                            .toInstant();
            default -> FrontendReader.utf8(bytes);
        };
    }

    /** Reads a parameter in text format. */
    public static Object read(String text, int oid, ZoneId zone) throws SQLException {
        ValueType type = of(oid);
        if (type == UUID || type == BYTEA) {
            return keyText(text, type);
        }
        Object value = type == null ? text : Casts.to(text, type.plainName(), zone);
        return value == null ? text : value;
    }

    /** The driver has neither type, so these values travel as their canonical text. */
    private static String keyText(String text, ValueType type) throws SQLException {
        try {
            return type == UUID ? KeyText.uuid(text, 0) : KeyText.bytea(text, 0);
        } catch (SqlException e) {
            throw ProtocolErrors.of(e, 0);
        }
    }

    private static Instant instant(long micros) {
        return Instant.ofEpochSecond(
                Math.floorDiv(micros, MICROS) + EPOCH_SECONDS,
                Math.floorMod(micros, MICROS) * 1_000);
    }

    /** Returns the driver's name for the type, which selects the cast. */
    public String plainName() {
        return switch (this) {
            case FLOAT4 -> "float8";
            case TIMESTAMP -> "timestamptz";
            case OID -> "int8";
            case NAME, UNKNOWN, BPCHAR, VARCHAR, REGCLASS -> "text";
            default -> name().toLowerCase(Locale.ROOT);
        };
    }
}
