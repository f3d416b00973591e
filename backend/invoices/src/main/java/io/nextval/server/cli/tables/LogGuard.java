package io.nextval.server.cli.tables;

import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/**
 * Compares the key {@code event-log} of a description with the table's guard. An old copy of a
 * table file lacks the key, and a command that trusted it would take purged events for numbers that
 * were never issued.
 */
public final class LogGuard {
    private LogGuard() {}

    /** Returns the refusal of a description that omits the key for a log; otherwise null. */
    public static @Nullable String omitted(InvoiceTable table, Triggers.Found triggers) {
        return triggers.guardsDeletes() && !table.isEventLog()
                ? "it is attached as an event log. Add event-log = true to its description, or first follow docs/reference/attach.md#the-way-back"
                : null;
    }

    /** Returns the refusal of a table that may be a log whose guard is hidden; otherwise null. */
    public static @Nullable String undecided(
            InvoiceTable table, Triggers.Found triggers, String product) {
        boolean mayBeLog =
                table.eventLog() == null
                        && table.columns().series() == null
                        && table.columns().date() == null
                        && table.columns().when().equals(TableDescription.ALL);
        return mayBeLog && triggers.guard() == null && product.matches("MySQL|MariaDB")
                ? "this user sees no guard, so the table may be an event log whose newest events are deleted. Add event-log = true or event-log = false to its table file, or connect as a user with the TRIGGER privilege"
                : null;
    }

    /** Refuses to number a log by an outdated description, which may lose its order. */
    public static void requireDeclared(InvoiceTable table, SqlTable rows) throws SQLException {
        Triggers.Found triggers;
        try {
            triggers = new Triggers(rows.database(), rows.description()).read();
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return; // The numbering's own checks report an unreadable catalog.
        }
        String refusal = omitted(table, triggers);
        if (refusal != null) {
            throw new SQLException(refusal, "42000");
        }
    }

    /** Returns a warning for a declared log that is not attached as one; otherwise null. */
    public static @Nullable String warning(InvoiceTable table, SqlTable rows) {
        if (!table.isEventLog()) {
            return null;
        }
        Triggers.Found triggers;
        try {
            triggers = new Triggers(rows.database(), rows.description()).read();
        } catch (SQLException e) {
            return null; // The numbering's own checks report an unreadable catalog.
        }
        return triggers.guard() != null && !triggers.guardsDeletes()
                ? table
                        + " is not attached as an event log, so no guard keeps its waiting events, and its accounts may fill the cluster's memory. Run nextval attach --apply with this table file"
                : null;
    }
}
