package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * One physical table whose rows get their numbers after they have committed. Thread-safe. Each
 * method returns its connection before it ends, and takes at most 257 ids or changes.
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

    /** The columns of the table. */
    record Shape(boolean storesText, boolean hasSeries, Dates dates) {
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

    /** The dates from the first to the last, both included. */
    record Days(LocalDate first, LocalDate last) {}

    /** A row as it was when its number was drawn, and as it should become. */
    record Change(Document before, Document after) {}

    /**
     * What the server says about the table now. It names a table that has no numbers yet.
     *
     * @param place tells the table from any other, even from a copy. It may change at each restart
     * @param fresh a name that no other table has, unless the user has configured one name twice
     * @param legacy the name that driver 0.4.0 derives, which two servers can share
     * @param database the database's name that the user has configured; null if there is none
     * @param mayHideRows whether a view or a policy stands between the queries and the rows
     */
    record Origin(
            String place,
            String fresh,
            String legacy,
            @Nullable String database,
            boolean mayHideRows) {}

    /** For messages. */
    String name();

    /** Has a place for the tenant if the table holds the documents of several sequences. */
    SequenceName sequence();

    /** The tenants that are known to use the table; empty if any tenant may. */
    default List<Object> tenants() {
        return List.of();
    }

    Shape shape();

    Origin origin() throws SQLException;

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

    /** The rows with a number that have the greatest ids, or the greatest below an id. */
    List<Document> numbered(@Nullable Object below, int limit) throws SQLException;

    /**
     * As {@link #numbered}, but only the rows of this row's tenant and series, by descending id. It
     * also returns the rows that have a problem.
     *
     * @param days null for any date
     */
    List<Document> numberedLike(
            Document row, @Nullable Days days, @Nullable Object below, int limit)
            throws SQLException;

    /** Whether a locking read of the table itself, which waits for locks, finds no such row. */
    boolean isDeleted(Object id) throws SQLException;

    /**
     * Commits the changes durably in one transaction. It leaves out a row that differs from {@link
     * Change#before}, or that another transaction has locked.
     *
     * @param isInTime is asked once a connection is there; if it denies, nothing is stored
     * @return the numbers that the changed rows have now, by id
     * @throws RowRefusal if the database refuses one of the rows; it has then stored nothing
     * @throws SQLException for any other error; the changes may have been committed
     */
    Map<Object, String> store(List<Change> changes, BooleanSupplier isInTime) throws SQLException;

    /** The statement with which an operator makes this change. */
    String updateStatement(Document numbered);

    /** The statement that creates a sequence for this table. */
    String createStatement(SequenceName sequence);

    /** Called before the first draw from a sequence. It may create the sequence, or refuse it. */
    default void prepare(SequenceName sequence) throws SQLException {}

    /**
     * Called whenever a pass holds a row.
     *
     * @param earlier the row with the number that it may have had; null if that is unknown
     * @param release the key that gives the row a new number; null if no key would
     */
    default void held(
            Document row, String reason, @Nullable Document earlier, @Nullable RowKey release) {}

    /** An error that only some of a statement's rows have caused. */
    final class RowRefusal extends SQLException {
        public RowRefusal(SQLException cause) {
            super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
        }
    }
}
