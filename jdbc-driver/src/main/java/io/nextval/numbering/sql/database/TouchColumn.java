package io.nextval.numbering.sql.database;

import io.nextval.numbering.sql.columns.DateType.Form;
import io.nextval.numbering.sql.columns.StoredDates;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Column;
import io.nextval.numbering.sql.columns.TableDescription.Touch;
import io.nextval.numbering.sql.columns.TableName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The column that gets the current time together with a number. Immutable.
 *
 * <p>The time comes from the database's clock, so a statement that an operator runs later is right
 * too. The zone's offset comes from the JVM, because a database may not know the zone's name.
 */
public final class TouchColumn {
    /** The SQLSTATE for a column that cannot serve. */
    public static final String UNSUITABLE = "42804";

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final Touch touch;
    private final Form form;
    private final boolean isPostgres;

    private TouchColumn(Touch touch, Form form, boolean isPostgres) {
        this.touch = touch;
        this.form = form;
        this.isPostgres = isPostgres;
    }

    /**
     * Checks a table's touch column, and returns null if the description names none.
     *
     * @throws SQLException {@link #UNSUITABLE} if the column is missing, has another role, or is no
     *     timestamp
     */
    public static @Nullable TouchColumn of(TableDescription table, Probes probes)
            throws SQLException {
        Touch touch = table.touch();
        if (touch == null) {
            return null;
        }
        TableName name = TableName.parse(touch.sql());
        if (name == null || name.schema() != null) {
            throw unsuitable(table, touch, "is not the plain name of a column");
        }
        String role = otherRole(table, name.name());
        if (role != null) {
            throw unsuitable(
                    table, touch, "also gives a document its " + role + ", which must not change");
        }
        String product = probes.lend(each -> each.getMetaData().getDatabaseProductName());
        String type =
                probes.attempt(
                        probes.select(touch.sql()),
                        none -> none.getMetaData().getColumnTypeName(1).toLowerCase(Locale.ROOT));
        if (type == null) {
            throw unsuitable(table, touch, "does not exist, or the database's user cannot read it");
        }
        Form form =
                product.equals("SQLite") && type.matches("datetime|timestamp|text|.*char")
                        ? Form.SQLITE
                        : new DateTypes(probes, product).timestamp(type);
        if (form == null) {
            throw unsuitable(table, touch, "has the type " + type + ", which is no timestamp");
        }
        TouchColumn column = new TouchColumn(touch, form, product.equals("PostgreSQL"));
        if (probes.attempt(probes.select(column.now()), none -> true) == null) {
            throw new SQLException(
                    "the numbering cannot set a touch column in %s; remove it from the description of %s"
                            .formatted(product, table.name()),
                    UNSUITABLE);
        }
        return column;
    }

    /** The other parts can be expressions, such as {@code updated_at::date}. */
    private static @Nullable String otherRole(TableDescription table, String name) {
        Pattern use = Pattern.compile("(?iU)(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])");
        if (isIn(use, table.id())) {
            return "id";
        } else if (use.matcher(Objects.toString(table.key(), "")).find()) {
            return "key";
        } else if (isIn(use, table.number())) {
            return "number";
        } else if (isIn(use, table.series())) {
            return "series";
        }
        return isIn(use, table.date()) ? "date" : null;
    }

    private static boolean isIn(Pattern use, @Nullable Column column) {
        return column != null && use.matcher(column.sql()).find();
    }

    private static SQLException unsuitable(TableDescription table, Touch touch, String cause) {
        return new SQLException(
                "the touch column %s of %s %s. Name a timestamp column that only records the row's last change, or name none"
                        .formatted(touch.sql(), table.name(), cause),
                UNSUITABLE);
    }

    /** Whether the column has no time zone of its own, and so needs that of the description. */
    public boolean needsZone() {
        return !form.isZoned();
    }

    /** The item of a SET clause. It changes when the zone's offset does. */
    public String assignment() {
        return touch.sql() + " = " + now();
    }

    private String now() {
        ZoneOffset offset = touch.zone().getRules().getOffset(Instant.now());
        // In PostgreSQL, CURRENT_TIMESTAMP is the start of a transaction that a pool may have
        // begun.
        String instant = isPostgres ? "statement_timestamp()" : "CURRENT_TIMESTAMP";
        return switch (form) {
            case ZONED -> instant;
            case MYSQL_ZONED -> "CURRENT_TIMESTAMP(6)";
            case MYSQL_LOCAL ->
                    "UTC_TIMESTAMP(6) + INTERVAL " + offset.getTotalSeconds() + " SECOND";
            case SQLITE -> inSqlite(offset);
            // A cast would use the session's zone, so this adds the time since 1970.
            default ->
                    "TIMESTAMP '%s' + (%s - TIMESTAMP WITH TIME ZONE '1970-01-01 00:00:00+00:00')"
                            .formatted(
                                    TIMESTAMP.format(LocalDateTime.ofEpochSecond(0, 0, offset)),
                                    instant);
        };
    }

    /**
     * Rails and Django write microseconds, unless they are zero. JDBC stores an integer in the same
     * type of column, so an integer keeps its unit.
     */
    private String inSqlite(ZoneOffset offset) {
        return """
                CASE WHEN typeof(%1$s) <> 'integer' \
                THEN replace(strftime('%%Y-%%m-%%d %%H:%%M:%%f000', 'now', '%2$s seconds'), '.000000', '') \
                WHEN %1$s >= %3$s THEN strftime('%%s', 'now') * 1000 + substr(strftime('%%f', 'now'), 4) \
                ELSE strftime('%%s', 'now') + 0 END"""
                .formatted(touch.sql(), offset.getTotalSeconds(), StoredDates.MILLIS_MIN);
    }
}
