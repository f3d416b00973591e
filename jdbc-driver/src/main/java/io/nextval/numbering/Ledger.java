package io.nextval.numbering;

import io.nextval.numbering.KeyedDraws.Call;
import io.nextval.numbering.KeyedDraws.Drawn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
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
     */
    record Sequence(SequenceName name, boolean datesInOrder, boolean reportsNewKeys) {}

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
}
