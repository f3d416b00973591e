package io.nextval.numbering.sql;

import io.nextval.numbering.sql.columns.DateColumn;
import io.nextval.numbering.sql.columns.DateType;
import io.nextval.numbering.sql.columns.DateType.Form;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;
import io.nextval.numbering.sql.database.TouchColumn;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/** Tells where the days of a table depend on a time zone that the user has not named. Stateless. */
final class DateWarnings {
    private static final String LACKS_OFFSET =
            " has timestamps without an offset, and such a row cannot be numbered. "
                    + DateColumn.NAME_THE_ZONE;

    private DateWarnings() {}

    static List<String> of(Database database, TableDescription table, DateColumn dates)
            throws SQLException {
        if (table.date() == null
                || !(table.date().type() instanceof DateType type)
                || !type.hasInstants()) {
            return List.of();
        }
        String date = "the date " + table.date().sql() + " of " + table.name();
        ZoneId zone = dates.zone();
        String ofEveryRow = ofEveryRow(table, dates);
        if (zone == null && type.isCast()) {
            return List.of(
                    date
                            + " follows the time zone of the database session, which can differ between machines, because "
                            + dates.lackOfZone());
        } else if (ofEveryRow != null) {
            return List.of(ofEveryRow);
        } else if (type.form() == Form.ZONED && namesUnusedZone(database, table, type)) {
            return List.of(
                    "timestamp-zone has no effect, because "
                            + date
                            + " has a time zone. Check that the application writes it with its offset, or sets its zone on each connection, and remove that setting");
        } else if (type.timestampZone() != null || type.form().isZoned()) {
            return List.of();
        } else if (type.form() == Form.SQLITE_DAY) {
            return sample(database, table, type) instanceof Number
                    ? List.of(
                            "%s is stored as a number, whose day is read in the time zone of this JVM, %s. Set timestamp-zone to the zone of the application that writes it"
                                    .formatted(date, ZoneId.systemDefault()))
                    : List.of();
        }
        return isLocal(zone) && mayLackOffset(sample(database, table, type))
                ? List.of(date + LACKS_OFFSET)
                : List.of();
    }

    /** Returns why the type of the date lets no row be numbered; null if it does not. */
    static @Nullable String ofEveryRow(TableDescription table, DateColumn dates) {
        if (table.date() == null
                || !(table.date().type() instanceof DateType type)
                || type.isCast()) {
            return null;
        }
        String date = "the date " + table.date().sql() + " of " + table.name();
        if (dates.zone() == null && (type.form().isZoned() || type.form().isLocal())) {
            return "no row can be numbered: " + date + " is a timestamp, and " + dates.lackOfZone();
        }
        return type.form().isLocal() && type.timestampZone() == null && isLocal(dates.zone())
                ? date + LACKS_OFFSET
                : null;
    }

    private static boolean isLocal(@Nullable ZoneId zone) {
        return zone != null && !zone.normalized().equals(ZoneOffset.UTC);
    }

    /** A zone other than UTC suggests that the application writes local times. */
    private static boolean namesUnusedZone(Database database, TableDescription table, DateType type)
            throws SQLException {
        if (!isLocal(type.timestampZone())) {
            return false;
        }
        TouchColumn touch = TouchColumn.of(table, database.probes());
        return touch == null || !touch.needsZone();
    }

    private static boolean mayLackOffset(@Nullable Object sample) {
        return sample == null || sample.toString().matches("[\\d-]{10}[T ][\\d:.,]+ *");
    }

    /** Any date of the table; null if there is none. */
    private static @Nullable Object sample(Database database, TableDescription table, DateType type)
            throws SQLException {
        String sql =
                "SELECT %1$s FROM %2$s WHERE %1$s IS NOT NULL"
                        .formatted(type.source(), table.table());
        List<Object> found =
                database.statement(
                        false,
                        connection -> {
                            try (PreparedStatement query = connection.prepareStatement(sql)) {
                                query.setMaxRows(1);
                                try (ResultSet row = query.executeQuery()) {
                                    return row.next() ? List.of(row.getObject(1)) : List.of();
                                }
                            }
                        });
        return found.isEmpty() ? null : found.get(0);
    }
}
