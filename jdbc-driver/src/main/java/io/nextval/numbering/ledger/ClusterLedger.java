package io.nextval.numbering.ledger;

import io.nextval.numbering.Batches;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@link Ledger} of a cluster, through SQL. Thread-safe. */
public final class ClusterLedger implements Ledger {
    private static final int DRAW_SECONDS = 10;

    private final AccountCalls accounts;

    private final KeyedDraws draws;

    public ClusterLedger(AccountCalls accounts, KeyedDraws draws) {
        this.accounts = accounts;

        this.draws = draws;
    }

    @Override
    public @Nullable Sequence describe(SequenceName name) throws SQLException {
        SequenceName found = accounts.withAccounts(name);
        if (found == null) {
            return null;
        }
        Map<String, String> options = accounts.options(found);
        return new Sequence(
                found,
                options.getOrDefault("dates_in_order", "").startsWith("t"),
                options.getOrDefault("time_zone", "").isEmpty()
                        ? null
                        : ZoneId.of(options.get("time_zone")),
                Long.parseLong(options.getOrDefault("min_value", "1")) <= 0
                        && Long.parseLong(options.getOrDefault("max_value", "1")) >= 0);
    }

    @Override
    public Collection<SequenceName> ofTenants(SequenceName pattern) throws SQLException {
        return accounts.ofTenants(pattern).values();
    }

    @Override
    public List<Drawn> draw(SequenceName sequence, boolean asText, List<Call> calls)
            throws SQLException {
        return draws.draw(sequence, asText, calls, DRAW_SECONDS);
    }

    @Override
    public long settle(List<NumberRef> numbers) throws SQLException {
        return accounts.end(numbers, null);
    }

    @Override
    public void open(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        accounts.open(sequence, pages);
    }

    @Override
    public void openInferred(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        accounts.read(
                sequence,
                AccountCalls.OPEN
                        + " AND key LIKE '%@%:%' AND key NOT LIKE '"
                        + RowKey.KEYED
                        + ":%'",
                pages);
    }

    @Override
    public List<Account> find(SequenceName sequence, String series, Object codeOrNumber)
            throws SQLException {
        return accounts.find(sequence, series, codeOrNumber);
    }

    @Override
    public List<Account> following(Account account, int count) throws SQLException {
        return accounts.select(
                account.sequence(),
                account.series(),
                account.periodStart(),
                " AND number > ? ORDER BY number LIMIT ?",
                account.number(),
                count);
    }

    @Override
    public List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException {
        List<Account> found = new ArrayList<>();
        for (List<String> batch : Batches.of(keys)) {
            List<String> padded = Batches.padded(batch);
            found.addAll(
                    accounts.select(
                            sequence,
                            series.size() == 1 ? series.iterator().next() : "",
                            "",
                            (openOnly ? AccountCalls.OPEN : "")
                                    + " AND key IN ("
                                    + Batches.marks(padded.size())
                                    + ")",
                            padded.toArray()));
        }
        found.removeIf(account -> !series.contains(account.series()));
        return found;
    }
}
