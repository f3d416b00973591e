package io.nextval.numbering.simulation;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.ledger.Ledger;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** One process's connection to the {@link StateMachine}. */
record KeyedLedger(FaultyProcess process, StateMachine cluster, VirtualTime time)
        implements Ledger {
    @Override
    public Sequence describe(SequenceName name) throws SQLException {
        return process.callCluster("describe", () -> new Sequence(name, false, null, false));
    }

    @Override
    public Collection<SequenceName> ofTenants(SequenceName pattern) {
        throw new UnsupportedOperationException("the sequence's name has no tenant");
    }

    @Override
    public List<Drawn> draw(SequenceName sequence, boolean asText, List<Call> calls)
            throws SQLException {
        // The cluster may execute only a prefix of the calls. A refusal in it ends the rest.
        List<Drawn> drawn = new ArrayList<>(draw(calls.subList(0, (calls.size() + 1) / 2)));
        List<Call> rest = calls.subList(drawn.size(), calls.size());
        SQLException refusal =
                drawn.stream()
                        .map(Drawn::refusal)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        if (refusal != null) {
            rest.forEach(call -> drawn.add(new Drawn("", false, refusal)));
        } else if (!rest.isEmpty()) {
            drawn.addAll(draw(rest));
        }
        return drawn;
    }

    private List<Drawn> draw(List<Call> calls) throws SQLException {
        return process.callCluster(
                "draw " + calls.stream().map(Call::key).toList(),
                () -> calls.stream().map(cluster::draw).toList());
    }

    @Override
    public long settle(List<NumberRef> numbers) throws SQLException {
        return process.callCluster(
                "settle " + numbers.stream().map(NumberRef::text).toList(),
                () -> cluster.settle(numbers));
    }

    @Override
    public void open(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        pages.accept(process.callCluster("open", () -> cluster.select(Account::isOpen)));
    }

    @Override
    public void openInferred(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        open(sequence, pages);
    }

    @Override
    public List<Account> find(SequenceName sequence, String series, Object code)
            throws SQLException {
        return process.callCluster(
                "find " + code, () -> cluster.select(each -> each.code().equals(code)));
    }

    @Override
    public List<Account> following(Account account, int count) throws SQLException {
        return process.callCluster(
                "following " + account.code(),
                () ->
                        cluster.select(
                                each ->
                                        each.series().equals(account.series())
                                                && each.periodStart().equals(account.periodStart())
                                                && each.number() > account.number()
                                                && each.number() <= account.number() + count));
    }

    @Override
    public List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException {
        return process.callCluster(
                "ofKeys " + keys,
                () ->
                        cluster.select(
                                each ->
                                        series.contains(each.series())
                                                && keys.contains(each.key())
                                                && (each.isOpen() || !openOnly)));
    }
}
