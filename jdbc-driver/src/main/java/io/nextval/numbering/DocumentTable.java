package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * One physical table whose rows get their numbers after they have committed. Thread-safe. Each
 * method returns its connection before it ends, and takes at most 256 ids or changes.
 */
public interface DocumentTable {
    /** Where the date of a draw comes from. */
    enum Dates {
        /** The table has no date. */
        NONE,
        /** Each row has its own. */
        GIVEN,
        /** A row without one gets the cluster's. */
        SET_IF_NULL
    }

    /** Which server may answer a read. */
    enum Freshness {
        /** Any, so the rows may be old. Only a row that it returns proves anything. */
        ANY,
        /** The primary. It locks no row. */
        PRIMARY,
        /** The primary, by a locking read. It leaves out the rows that it cannot lock at once. */
        LOCKED
    }

    /**
     * The columns of the table.
     *
     * @param keepsOrder whether the table is a log, whose rows draw in the order of a search even
     *     while they are locked. A log has no date, series or drafts.
     */
    record Shape(boolean storesText, boolean hasSeries, Dates dates, boolean keepsOrder) {
        /**
         * Returns a statement for a suitable sequence. Its format, period and time zone are
         * examples.
         */
        public String createStatement(SequenceName sequence) {
            boolean isDated = dates != Dates.NONE;
            return "CREATE SEQUENCE "
                    + sequence.readable()
                    + (hasSeries ? " WITH SERIES" : "")
                    + (isDated ? " PER YEAR" : "")
                    + (dates == Dates.SET_IF_NULL ? " TIME ZONE 'UTC'" : "")
                    + (storesText ? isDated ? " FORMAT '{YYYY}-{N}'" : " FORMAT '{N}'" : "")
                    + " WITH ACCOUNTS PROTECTED, with the format and the period that you need";
        }
    }

    /** A row as it was when its number was drawn, and as it should become. */
    record Change(Document before, Document after) {}

    /** For messages. */
    String name();

    /** Has a place for the tenant if the table holds the documents of several sequences. */
    SequenceName sequence();

    /** The tenants that are known to use the table; empty if any tenant may. */
    default List<Object> tenants() {
        return List.of();
    }

    Shape shape();

    /** Whether a view or a policy may stand between the queries and the rows. */
    boolean mayHideRows() throws SQLException;

    /** Whether rows cannot be read before {@link #useZone}, because their dates are timestamps. */
    default boolean needsZone() {
        return false;
    }

    /** Takes the time zone of the sequence; null if it has none. */
    default void useZone(@Nullable ZoneId zone) {}

    /** Checks the set-up of the table, and returns a warning with a remedy for each weakness. */
    default List<String> warnings() throws SQLException {
        return List.of();
    }

    /** The id with this text; null if there can be none. */
    @Nullable Object id(String text);

    /**
     * The committed rows with these ids, by the id that was asked for. A row's own id differs from
     * that if it is a UUID in another case.
     */
    Map<Object, Document> read(List<Object> ids, Freshness freshness) throws SQLException;

    /**
     * The final rows without a number, oldest first. If there are more than the limit, it returns
     * the oldest of each series.
     */
    List<Document> due(int limit) throws SQLException;

    /** As {@link #due}, but only the rows of this row's tenant and series with an earlier date. */
    List<Document> dueBefore(Document row, int limit) throws SQLException;

    /** The final rows whose numbers look like a placeholder that the description does not name. */
    default List<Document> blank(int limit) throws SQLException {
        return List.of();
    }

    /**
     * The latest numbered rows of this row's tenant, if the table shows that {@code nextval attach}
     * has not given it its keys. Empty for a table that the command does not support.
     */
    default List<Document> numberedIfUnattached(Document row, int limit) throws SQLException {
        return List.of();
    }

    /** The rows that have these keys, from the primary. */
    List<Document> withKeys(List<UUID> keys) throws SQLException;

    /**
     * The keys that rows of other tables have too, each with the name of such a table. It knows the
     * tables of the same schema whose guards name the same sequence.
     */
    Map<UUID, String> otherTablesWith(List<UUID> keys) throws SQLException;

    /**
     * Commits the changes durably in one transaction. It leaves out a row that differs from {@link
     * Change#before}, or that another transaction has locked.
     *
     * @return the numbers that the changed rows have now, by id
     * @throws RowRefusal if the database refuses one of the rows; it has then stored nothing
     * @throws SQLException for any other error; the changes may have been committed
     */
    Map<Object, String> store(List<Change> changes) throws SQLException;

    /** One line of SQL with which an operator makes this change. */
    String updateStatement(Document numbered);

    /** The statement that creates a sequence for this table. */
    String createStatement(SequenceName sequence);

    /** Called before the first draw from a sequence. It may create the sequence, or refuse it. */
    default void prepare(SequenceName sequence) throws SQLException {}

    /** Called before each draw in a series. After an error, the rows of that series wait. */
    default void requireSeries(String series) throws SQLException {}

    /** Called whenever a pass holds a row. */
    default void held(Document row, Hold hold) {}

    /** An error that only some of a statement's rows have caused. */
    final class RowRefusal extends SQLException {
        public RowRefusal(SQLException cause) {
            super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
        }
    }
}
