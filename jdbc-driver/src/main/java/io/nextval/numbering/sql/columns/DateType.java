package io.nextval.numbering.sql.columns;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;

/**
 * Reads a date column in a way that depends on the time zone of neither the JVM nor the session.
 * The exception is {@link Form#SQLITE_DAY}. Immutable.
 *
 * @param source the SQL that has this form: the column, or the timestamp that it casts to a date
 * @param isCast whether the user has named such a cast
 * @param timestampZone the zone of timestamps without an offset; null if the user has named none
 */
public record DateType(Form form, String source, boolean isCast, @Nullable ZoneId timestampZone)
        implements ColumnType {
    /** How a database stores the date. */
    public enum Form {
        DAY,
        /** A timestamp without an offset. */
        LOCAL,
        /** A timestamp that is an instant. */
        ZONED,
        /** MySQL's DATETIME. It is selected as a text, because drivers can shift it. */
        MYSQL_LOCAL,
        /** MySQL's TIMESTAMP. It is selected as seconds, because the session's zone shifts it. */
        MYSQL_ZONED,
        TEXT,
        /** A text or a number, as any column of SQLite can have. */
        SQLITE,
        /**
         * The same in a column that is declared as a DATE. JDBC's {@code setDate} stores the
         * instant of midnight in the JVM's zone there.
         */
        SQLITE_DAY;

        public boolean isZoned() {
            return this == ZONED || this == MYSQL_ZONED;
        }

        public boolean isLocal() {
            return this == LOCAL || this == MYSQL_LOCAL;
        }

        boolean isOfSqlite() {
            return this == SQLITE || this == SQLITE_DAY;
        }
    }

    /** The SQL whose value {@link #read} expects. */
    String selected() {
        return switch (form) {
            case MYSQL_LOCAL -> "CAST(" + source + " AS CHAR)";
            case MYSQL_ZONED -> "UNIX_TIMESTAMP(" + source + ")";
            default -> source;
        };
    }

    @Override
    public boolean hasInstants() {
        return form != Form.DAY;
    }

    /** The zone of timestamps without an offset. */
    ZoneId localZone() {
        return requireNonNullElse(timestampZone, ZoneOffset.UTC);
    }

    @Override
    public @Nullable Object read(ResultSet row, int index) throws SQLException {
        // Without a zone of the sequence, the cast is selected as the user wrote it.
        if (form == Form.DAY || (isCast && row.getMetaData().getColumnType(index) == Types.DATE)) {
            return row.getObject(index) == null ? null : row.getObject(index, LocalDate.class);
        }
        Object value =
                switch (form) {
                    case LOCAL -> row.getObject(index, LocalDateTime.class);
                    case ZONED -> row.getObject(index, OffsetDateTime.class);
                    case MYSQL_ZONED -> seconds(row.getBigDecimal(index));
                    case SQLITE_DAY -> sqliteDay(row, index);
                    default -> row.getObject(index) == null ? null : stored(row.getString(index));
                };
        return value instanceof LocalDateTime local
                ? (timestampZone == null ? local : local.atZone(timestampZone).toInstant())
                : value instanceof OffsetDateTime zoned
                        ? zoned.toInstant()
                        : value instanceof ZonedDateTime zoned && form != Form.SQLITE_DAY
                                ? zoned.toInstant()
                                : value;
    }

    private static @Nullable Instant seconds(@Nullable BigDecimal seconds) {
        if (seconds != null && seconds.signum() == 0) {
            throw new DateTimeException("it is 0000-00-00");
        }
        return seconds == null ? null : Instant.ofEpochSecond(seconds.longValue());
    }

    private Temporal stored(String text) {
        Temporal value = parsed(text);
        if (value == null) {
            throw new DateTimeException(
                    "'" + text + "' is not like 2026-03-02 or 2026-03-02T10:00:00Z");
        }
        return value;
    }

    private @Nullable Temporal parsed(String text) {
        return form.isOfSqlite() && text.matches("-?\\d+(\\.\\d+)?(e\\+\\d+)?")
                ? StoredDates.ofNumber(Double.parseDouble(text))
                : StoredDates.ofText(text);
    }

    /** A value at midnight, or without an offset, stands for its own day. */
    private @Nullable Temporal sqliteDay(ResultSet row, int index) throws SQLException {
        Object stored = row.getObject(index);
        if (stored == null) {
            return null;
        }
        Temporal value = parsed(stored.toString());
        if (stored instanceof Double julian && julian < StoredDates.MILLIS_MIN / 1_000.0) {
            return row.getObject(index, LocalDate.class); // setDate with date_class=real
        } else if (stored instanceof Number number) {
            value = StoredDates.ofNumber(number.doubleValue());
        } else if (value == null) {
            return row.getObject(index, LocalDate.class); // with the URL's date_string_format
        }
        if (value == null) {
            throw new DateTimeException(stored + " is no count of seconds or milliseconds");
        } else if (value instanceof Instant instant) {
            value = instant.atZone(requireNonNullElse(timestampZone, ZoneId.systemDefault()));
        }
        return value instanceof ZonedDateTime zoned && !isMidnight(zoned)
                ? zoned
                : LocalDate.from(value);
    }

    private static boolean isMidnight(ZonedDateTime time) {
        return time.isEqual(time.with(LocalTime.MIDNIGHT));
    }

    @Override
    public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
        statement.setObject(index, form == Form.TEXT ? value.toString() : value);
    }
}
