package io.nextval.numbering.ledger;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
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
     * @param zone null if it has no TIME ZONE
     * @param reachesZero whether 0 is among its numbers
     */
    record Sequence(
            SequenceName name, boolean datesInOrder, @Nullable ZoneId zone, boolean reachesZero) {}

    /** Null if the sequence does not exist, keeps no accounts, or is not readable. */
    @Nullable Sequence describe(SequenceName name) throws SQLException;

    /** The sequences with accounts that a name with {tenant} stands for. */
    Collection<SequenceName> ofTenants(SequenceName pattern) throws SQLException;

    /** See {@link KeyedDraws#draw}. */
    List<Drawn> draw(SequenceName sequence, boolean asText, List<Call> calls) throws SQLException;

    /** Settles numbers, and returns how many were open. */
    long settle(List<NumberRef> numbers) throws SQLException;

    /** Reads all open numbers. */
    void open(SequenceName sequence, AccountCalls.Pages pages) throws SQLException;

    /** Reads the open numbers whose keys may be inferred ones. */
    void openInferred(SequenceName sequence, AccountCalls.Pages pages) throws SQLException;

    /** The accounts of a text or a bare number, in all periods of a series. */
    List<Account> find(SequenceName sequence, String series, Object codeOrNumber)
            throws SQLException;

    /** The accounts of the same counter with the next greater numbers, at most this many. */
    List<Account> following(Account account, int count) throws SQLException;

    /** The accounts of some keys in some series. Unless only open ones are wanted, this scans. */
    List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException;
}
