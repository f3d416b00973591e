package io.nextval.numbering.inferred;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Range;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * The questions about past accounts that only the inference asks. Thread-safe. A sequence's name
 * must have its schema.
 */
public interface AccountHistory {
    /** The accounts of later attempts in a series. Unless only open ones are wanted, this scans. */
    List<Account> laterAttempts(SequenceName sequence, String series, boolean openOnly)
            throws SQLException;

    /** The accounts of a series that were drawn last. */
    List<Account> latest(SequenceName sequence, String series, int count) throws SQLException;

    /** Up to this many accounts of the same counter on each side of an account. */
    List<Account> around(Account account, int count) throws SQLException;

    /**
     * Some open or settled accounts whose keys have a table's name or a later generation of it,
     * those of the latest generation first. In a large sequence, it may miss settled ones.
     */
    List<Account> ofName(SequenceName sequence, String name, boolean open, int count)
            throws SQLException;

    /**
     * The open or settled accounts that were drawn last with the key of a row, and under none of
     * these names. In a large sequence, it may miss settled ones.
     */
    List<Account> ofOtherNames(SequenceName sequence, Set<String> names, boolean open, int count)
            throws SQLException;

    /**
     * The summarized ranges of a series, in the order of their periods and draws.
     *
     * @param from leaves out the ranges with only earlier dates; null for none
     */
    List<Range> ranges(SequenceName sequence, String series, @Nullable LocalDate from)
            throws SQLException;

    /** Whether any series has a summarized range. */
    boolean hasRanges(SequenceName sequence) throws SQLException;

    /** As {@link #ofName}, for the ranges that show a last key. */
    List<Range> rangesOfName(SequenceName sequence, String name, int count) throws SQLException;

    /** As {@link #ofOtherNames}, for the ranges that show a last key. */
    List<Range> rangesOfOtherNames(SequenceName sequence, Set<String> names, int count)
            throws SQLException;

    /** The number of a text; null if it has none. It requires SELECT on the sequence. */
    @Nullable Long numberOf(SequenceName sequence, String series, String text) throws SQLException;
}
