package io.nextval.server.query.view;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The rows of {@code pg_type}, with PostgreSQL's oids: the types of columns, and {@code name},
 * whose size tells clients how long a name may be.
 */
public enum PgType {
    BOOL(16, 1, "B", 'c'),
    NAME(19, 64, "S", 'c'),
    INT8(20, 8, "N", 'd'),
    INT2(21, 2, "N", 's'),
    INT4(23, 4, "N", 'i'),
    TEXT(25, -1, "S", 'i'),
    FLOAT8(701, 8, "N", 'd'),
    DATE(1082, 4, "D", 'i'),
    TIMESTAMP(1114, 8, "D", 'd'),
    TIMESTAMPTZ(1184, 8, "D", 'd'),
    INTERVAL(1186, 16, "T", 'd'),
    NUMERIC(1700, -1, "N", 'i');

    private final long oid;
    private final long length;
    private final String category;
    private final char align;

    PgType(long oid, long length, String category, char align) {
        this.oid = oid;
        this.length = length;
        this.category = category;
        this.align = align;
    }

    /** The type of one of our short names. */
    static PgType of(String typeName) {
        for (PgType type : values()) {
            if (type.typeName().equals(typeName)) {
                return type;
            }
        }
        return TEXT;
    }

    /** The type with an oid, null if there is none. */
    public static @Nullable PgType of(long oid) {
        for (PgType type : values()) {
            if (type.oid == oid) {
                return type;
            }
        }
        return null;
    }

    public String typeName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public long oid() {
        return oid;
    }

    /** Returns the size of a value in bytes, or -1 if it varies. */
    long length() {
        return length;
    }

    boolean byValue() {
        return length > 0 && length <= Long.BYTES;
    }

    String category() {
        return category;
    }

    String align() {
        return String.valueOf(align);
    }

    String storage() {
        return length > 0 ? "p" : this == NUMERIC ? "m" : "x";
    }
}
