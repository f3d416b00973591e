package io.nextval.numbering.sql.columns;

import io.nextval.numbering.sql.columns.DateType.Form;
import io.nextval.numbering.sql.columns.TableDescription.Column;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** A table's dates as days in the time zone of its sequence. Thread-safe. */
public final class DateColumn {
    /** Applications store UTC or their local time, and the two differ in the day near midnight. */
    public static final String NAME_THE_ZONE =
            "Set timestamp-zone to the zone in which the application stores such timestamps, even if that is UTC";

    private static final LocalDate FIRST_DAY = LocalDate.of(1, 1, 1);
    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);

    private final TableDescription table;
    private final Column column;

    /** Null if a framework converts the values. */
    private final @Nullable DateType type;

    private volatile @Nullable ZoneId zone;

    public DateColumn(TableDescription table, Column column) {
        this.table = table;
        this.column = column;
        this.type = column.type() instanceof DateType own ? own : null;
    }

    public void useZone(@Nullable ZoneId ofSequence) {
        zone = ofSequence;
    }

    public @Nullable ZoneId zone() {
        return zone;
    }

    /** Whether the database cannot compare the values as days. */
    public boolean hasInstants() {
        return column.type().hasInstants();
    }

    /** The SQL whose value {@link #read} expects. */
    public String selected() {
        return type == null || (type.isCast() && zone == null) ? column.sql() : type.selected();
    }

    /** For PostgreSQL, a value whose text is the same in every session. */
    public String version() {
        return type != null && type.form() == Form.ZONED
                ? "EXTRACT(epoch FROM " + type.source() + ")"
                : column.sql();
    }

    /**
     * Returns a row's day, or null if it has none.
     *
     * @throws DateTimeException if the value is no day that a sequence takes
     */
    public @Nullable LocalDate read(ResultSet row, int index) throws SQLException {
        Object value = column.type().read(row, index);
        ZoneId in = zone;
        if (value instanceof ZonedDateTime time) {
            value = in == null ? time.toLocalDate() : time.toInstant();
        }
        if (value instanceof LocalDateTime local) {
            if (in != null && !in.normalized().equals(ZoneOffset.UTC)) {
                throw new DateTimeException(
                        "it is a timestamp without an offset. " + NAME_THE_ZONE);
            }
            value = local.toInstant(ZoneOffset.UTC);
        }
        if (value instanceof Instant instant) {
            if (in == null) {
                throw new DateTimeException("it is a timestamp, and " + lackOfZone());
            }
            value = LocalDate.ofInstant(instant, in);
        }
        LocalDate day = (LocalDate) value;
        if (day != null && (day.isBefore(FIRST_DAY) || day.isAfter(LAST_DAY))) {
            throw new DateTimeException("it is not in the years 1 to 9999; correct it");
        }
        return day;
    }

    public String lackOfZone() {
        return "the sequence has no time zone that tells its day. With the zone of your business in place of UTC, run in Nextval: ALTER SEQUENCE %s TIME ZONE 'UTC'"
                .formatted(table.sequence().readable());
    }

    /**
     * The assignment that moves a row to a day, and a timestamp to its noon. Null if there is none,
     * because the date is computed, or its time zone or its way of storage is unknown.
     */
    public @Nullable String assignment(LocalDate day) {
        String target = type == null ? column.sql() : type.source();
        ZoneId in = zone;
        if (table.setsDate()) {
            return column.assignment("'" + day + "'");
        } else if (TableName.parse(target) == null) {
            return null;
        } else if (!hasInstants()
                || (type != null && (type.form() == Form.TEXT || type.form() == Form.SQLITE_DAY))) {
            return column.assignment("'" + day + "'");
        } else if (type == null || in == null) {
            return null;
        }
        ZonedDateTime noon = day.atTime(LocalTime.NOON).atZone(in);
        String local = text(noon.withZoneSameInstant(type.localZone()), "");
        return target
                + " = "
                + switch (type.form()) {
                    case ZONED -> text(noon, "xxx");
                    case MYSQL_ZONED -> "FROM_UNIXTIME(" + noon.toEpochSecond() + ")";
                    case SQLITE ->
                            "CASE WHEN typeof(%1$s) = 'text' THEN %2$s WHEN %1$s >= %3$s THEN %4$s000 ELSE %4$s END"
                                    .formatted(
                                            target,
                                            local,
                                            StoredDates.MILLIS_MIN,
                                            noon.toEpochSecond());
                    default -> local;
                };
    }

    private static String text(ZonedDateTime time, String offset) {
        return "'"
                + DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss" + offset, Locale.ROOT)
                        .format(time)
                + "'";
    }
}
