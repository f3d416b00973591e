package io.nextval.numbering.sql.database;

import io.nextval.numbering.sql.columns.DateType;
import io.nextval.numbering.sql.columns.DateType.Form;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.columns.ValueType;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out how a table stores its date. */
record DateTypes(Probes probes, String product) {
    private static final Pattern CAST =
            Pattern.compile(
                    "(?is)\\(?(.+?)\\)?\\s*::\\s*date|cast\\s*\\((.+)\\s+as\\s+date\\s*\\)|date\\s*\\((.+)\\)");
    private static final Pattern NAMES_ZONE =
            Pattern.compile("(?i)at\\s+time\\s+zone|timezone\\s*\\(|convert_tz|unix_timestamp");

    /** Null if the column can have no date. */
    @Nullable DateType of(String column, @Nullable ZoneId timestampZone) throws SQLException {
        Form form = probe(column);
        String source = form == Form.DAY ? castColumn(column.strip()) : null;
        if (source != null) {
            Form inner = probe(source);
            if (inner != null && inner.isZoned()) {
                return new DateType(inner, source, true, timestampZone);
            }
        }
        return form == null ? null : new DateType(form, column, false, timestampZone);
    }

    private @Nullable Form probe(String column) throws SQLException {
        Optional<Form> found =
                probes.attempt(probes.select(column), result -> Optional.ofNullable(form(result)));
        return found == null ? null : found.orElse(null);
    }

    /** The column that an expression casts to a date; null if it does anything else. */
    private static @Nullable String castColumn(String sql) {
        Matcher cast = CAST.matcher(sql);
        if (!cast.matches()) {
            return sql.matches("(?s)\\(.*\\)")
                    ? castColumn(sql.substring(1, sql.length() - 1).strip())
                    : null;
        }
        String inner = cast.replaceFirst("$1$2$3").strip();
        return TableName.parse(inner) == null ? null : inner;
    }

    /** Whether the numbering can store a day in the column. */
    boolean takesDays(DateType type) throws SQLException {
        return type.form() == Form.SQLITE
                ? probes.query(
                        probes.select(type.source()),
                        none -> none.getMetaData().getColumnTypeName(1).matches("(?i)text|.*char"))
                : !type.form().isZoned() && !type.form().isLocal();
    }

    /** Whether an expression computes its date from a zoned timestamp, in the session's zone. */
    boolean followsSession(DateType type) throws SQLException {
        String sql = type.source();
        if (type.form().isZoned()
                || TableName.parse(sql) != null
                || NAMES_ZONE.matcher(sql).find()) {
            return false;
        }
        for (Map.Entry<String, String> column : probes.columns().entrySet()) {
            Form form = timestamp(column.getValue());
            if (form != null
                    && form.isZoned()
                    && sql.matches("(?is).*\\b" + Pattern.quote(column.getKey()) + "\\b.*")) {
                return true;
            }
        }
        return false;
    }

    /** Whether MySQL's default time zone has another offset than this one, in winter or summer. */
    boolean serverDiffersFrom(ZoneId zone) throws SQLException {
        for (Month month : List.of(Month.JANUARY, Month.JULY)) {
            LocalDateTime noon = Year.now(zone).atMonth(month).atDay(15).atTime(LocalTime.NOON);
            String sql =
                    "SELECT TIMESTAMPDIFF(SECOND, '%1$s', CONVERT_TZ('%1$s', '+00:00', @@global.time_zone)) <> %2$s"
                            .formatted(
                                    noon.toLocalDate() + " 12:00:00",
                                    zone.getRules().getOffset(noon).getTotalSeconds());
            if (probes.holds(sql)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Form form(ResultSet none) throws SQLException {
        String type = none.getMetaData().getColumnTypeName(1).toLowerCase(Locale.ROOT);
        if (product.equals("SQLite")) {
            return type.equals("date") ? Form.SQLITE_DAY : Form.SQLITE;
        } else if (type.equals("date")) {
            return Form.DAY;
        }
        return ValueType.of(none.getMetaData(), 1).isText() ? Form.TEXT : timestamp(type);
    }

    /** Null unless a type with this name, in lower case, is a timestamp. */
    @Nullable Form timestamp(String type) {
        if (product.equals("SQLite") || !type.matches("timestamp.*|(small)?datetime.*")) {
            return null;
        } else if (product.matches("MySQL|MariaDB")) {
            return type.equals("timestamp") ? Form.MYSQL_ZONED : Form.MYSQL_LOCAL;
        }
        return type.matches("timestamptz|datetimeoffset|.* with (local )?time zone")
                ? Form.ZONED
                : Form.LOCAL;
    }
}
