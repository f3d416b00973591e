package io.nextval.numbering;

import io.nextval.numbering.KeyedDraws.Call;
import io.nextval.numbering.KeyedDraws.Drawn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The cluster's numbers and their accounts, as numbering after the commit needs them. Thread-safe.
 * Except for the first two methods, a sequence's name must have its schema.
 */
public interface Ledger {
    /**
     * A sequence with accounts.
     *
     * @param reportsNewKeys false for nodes before 0.4.0, whose draws never say that a key is new
     * @param formats its first FORMAT and the later ones
     * @param summaries null for nodes before 0.5.0, which have none
     */
    record Sequence(
            SequenceName name,
            boolean datesInOrder,
            boolean reportsNewKeys,
            List<String> formats,
            @Nullable Summaries summaries) {}

    /**
     * Says that a sequence may have summaries, which outlast its SUMMARIZE AFTER.
     *
     * @param recentAfter a document of a later date is too young to be summarized
     */
    record Summaries(LocalDate recentAfter) {}

    /** Null if the sequence does not exist, keeps no accounts, or is not readable. */
    @Nullable Sequence describe(SequenceName name) throws SQLException;

    /** The sequences with accounts that a name with {tenant} stands for. */
    Collection<SequenceName> ofTenants(SequenceName pattern) throws SQLException;

    /** See {@link KeyedDraws#draw}. */
    List<Drawn> draw(SequenceName sequence, boolean asText, List<Call> calls, boolean inOrder)
            throws SQLException;

    /** See {@link AccountCalls#end}. */
    long end(List<NumberRef> numbers, @Nullable String reason) throws SQLException;

    /** Reads all open numbers. */
    void open(SequenceName sequence, AccountCalls.Pages pages) throws SQLException;

    /** The accounts of a text or a bare number, in all periods of a series. */
    List<Account> find(SequenceName sequence, String series, Object codeOrNumber)
            throws SQLException;

    /** The accounts of some keys in some series. Unless only open ones are wanted, this scans. */
    List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException;

    /** The accounts of a series whose keys are later attempts. It scans as {@link #ofKeys} does. */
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

    /** The number of a text; null if it has none. It requires SELECT on the sequence. */
    @Nullable Long numberOf(SequenceName sequence, String series, String text) throws SQLException;
}
