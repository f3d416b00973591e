package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** The questions about a table and its numbered rows that only the inference asks. Thread-safe. */
public interface TableHistory {
    /** The dates from the first to the last, both included. */
    record Days(LocalDate first, LocalDate last) {}

    /**
     * What the server says about the table now. It names a table that has no numbers yet.
     *
     * @param place tells the table from any other, even from a copy. It may change at each restart
     * @param server as the place, but it stays the same if the table is dropped and created
     * @param storage changes when the table is truncated or rewritten; constant if that is unknown
     * @param fresh a name that no other table has, unless the user has configured one name twice
     * @param legacy the name that driver 0.4.0 derives, which two servers can share
     * @param database the database's name that the user has configured; null if there is none
     * @param mayHideRows whether a view or a policy stands between the queries and the rows
     */
    record Origin(
            String place,
            String server,
            String storage,
            String fresh,
            String legacy,
            @Nullable String database,
            boolean mayHideRows) {}

    /**
     * What a row has in a column other than that of the number.
     *
     * @param copyStatement copies that column to the rows without a number
     */
    record OtherColumn(String column, String value, String copyStatement) {}

    Origin origin() throws SQLException;

    /**
     * Reads the column that a name in the keys shows. Returns null if that is no other column of
     * this table, or if the row has NULL there.
     */
    @Nullable OtherColumn otherColumn(String name, Object id) throws SQLException;

    /** Whether a guard trigger keeps each row's number. */
    boolean isGuarded() throws SQLException;

    /**
     * Whether the application has a trigger on the table, which may rely on the order of the
     * numbers.
     */
    boolean hasOwnTriggers() throws SQLException;

    /**
     * The rows with a number that have the greatest ids, or the greatest below an id. It also
     * returns the rows that have a problem.
     */
    List<Document> numbered(@Nullable Object below, int limit) throws SQLException;

    /**
     * As {@link #numbered}, but only the rows of this row's tenant and series, by descending id.
     *
     * @param days null for any date
     */
    List<Document> numberedLike(
            Document row, @Nullable Days days, @Nullable Object below, int limit)
            throws SQLException;

    /** Whether a locking read of the table itself, which waits for locks, finds no such row. */
    boolean isDeleted(Object id) throws SQLException;
}
