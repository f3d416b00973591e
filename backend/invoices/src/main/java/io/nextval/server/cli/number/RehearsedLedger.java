package io.nextval.server.cli.number;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.ledger.Ledger;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A ledger that reads the cluster, but draws and settles nothing. A known key gets the number of
 * its account, and a new one the number that {@link Forecast} expects. For one thread.
 */
final class RehearsedLedger implements Ledger {
    private final Ledger ledger;
    private final Forecast forecast;

    /** By series and key, so that a second row with the same UUID finds its key known. */
    private final Map<List<String>, Account> keyed = new HashMap<>();

    private int newCount;

    RehearsedLedger(Ledger ledger, Forecast forecast) {
        this.ledger = ledger;
        this.forecast = forecast;
    }

    /** How many new numbers would have been drawn. */
    int newCount() {
        return newCount;
    }

    @Override
    public List<Drawn> draw(SequenceName sequence, boolean asText, List<Call> calls)
            throws SQLException {
        Set<String> series = calls.stream().map(Call::seriesOrEmpty).collect(Collectors.toSet());
        Map<List<String>, Account> known = new HashMap<>();
        ledger.ofKeys(sequence, series, calls.stream().map(Call::key).toList(), false)
                .forEach(account -> known.put(List.of(account.series(), account.key()), account));

        List<Drawn> outcomes = new ArrayList<>();
        for (Call call : calls) {
            List<String> key = List.of(call.seriesOrEmpty(), call.key());
            Account account = known.containsKey(key) ? known.get(key) : keyed.get(key);
            outcomes.add(
                    account != null
                            ? new Drawn(account.value(asText), false, null)
                            : drawNew(sequence, asText, call));
        }
        return outcomes;
    }

    private Drawn drawNew(SequenceName sequence, boolean asText, Call call) throws SQLException {
        try {
            Account account = forecast.next(sequence, asText, call);
            keyed.put(List.of(call.seriesOrEmpty(), call.key()), account);
            newCount++;
            return new Drawn(account.value(asText), true, null);
        } catch (SQLException e) {
            if (!SqlStates.isRefusal(e)) {
                throw e;
            }
            return new Drawn("", false, e);
        }
    }

    @Override
    public long settle(List<NumberRef> numbers) {
        return 0;
    }

    /** Open numbers on rows that have them are no part of a rehearsal. */
    @Override
    public void open(SequenceName sequence, AccountCalls.Pages pages) {}

    @Override
    public void openInferred(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        ledger.openInferred(sequence, pages);
    }

    @Override
    public List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException {
        List<Account> found = new ArrayList<>(ledger.ofKeys(sequence, series, keys, openOnly));
        for (String each : series) {
            keys.stream()
                    .map(key -> keyed.get(List.of(each, key)))
                    .filter(Objects::nonNull)
                    .forEach(found::add);
        }
        return found;
    }

    @Override
    public @Nullable Sequence describe(SequenceName name) throws SQLException {
        return ledger.describe(name);
    }

    @Override
    public Collection<SequenceName> ofTenants(SequenceName pattern) throws SQLException {
        return ledger.ofTenants(pattern);
    }

    @Override
    public List<Account> following(Account account, int count) throws SQLException {
        return ledger.following(account, count);
    }

    @Override
    public List<Account> find(SequenceName sequence, String series, Object codeOrNumber)
            throws SQLException {
        return ledger.find(sequence, series, codeOrNumber);
    }
}
