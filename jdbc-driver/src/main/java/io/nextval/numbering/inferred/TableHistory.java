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

    Origin origin() throws SQLException;

    /** Whether a guard trigger keeps each row's number. */
    boolean isGuarded() throws SQLException;

    /**
     * Whether the application has a trigger on the table, which may rely on the order of the
     * numbers.
     */
    boolean hasOwnTriggers() throws SQLException;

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
}
