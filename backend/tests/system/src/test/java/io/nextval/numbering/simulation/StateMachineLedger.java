package io.nextval.numbering.simulation;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.AccountHistory;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.Range;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** One instance's connection to the {@link StateMachine}. */
final class StateMachineLedger implements Ledger, AccountHistory {
    static final SequenceName SEQUENCE = new SequenceName("public", "invoices");

    private final Instance instance;
    private final StateMachine cluster;
    private final Guarantee guarantee;

    StateMachineLedger(Instance instance, StateMachine cluster, Guarantee guarantee) {
        this.instance = instance;
        this.cluster = cluster;
        this.guarantee = guarantee;
    }

    @Override
    public Sequence describe(SequenceName name) throws SQLException {
        Summaries summaries = cluster.summarizes() ? new Summaries(instance.recentAfter()) : null;
        return instance.callCluster(
                "describe",
                () ->
                        new Sequence(
                                SEQUENCE,
                                false,
                                true,
                                List.of(StateMachine.FORMAT),
                                summaries,
                                null,
                                false));
    }

    @Override
    public Collection<SequenceName> ofTenants(SequenceName pattern) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Drawn> draw(
            SequenceName sequence, boolean asText, List<Call> calls, boolean inOrder)
            throws SQLException {
        return instance.callCluster(
                "draw " + calls.stream().map(Call::key).toList(),
                () -> calls.stream().map(cluster::draw).toList());
    }

    @Override
    public long end(List<NumberRef> numbers, @Nullable String reason) throws SQLException {
        long begin = instance.process.nanoTime();
        return instance.callCluster(
                (reason == null ? "settle " : "void ")
                        + numbers.stream().map(NumberRef::text).toList(),
                () -> {
                    if (reason != null) {
                        numbers.forEach(
                                number ->
                                        guarantee.voiding(
                                                cluster.find(number),
                                                instance.process.nanoTime() - begin));
                    }
                    return numbers.stream().filter(number -> cluster.end(number, reason)).count();
                });
    }

    @Override
    public void open(SequenceName sequence, AccountCalls.Pages pages) throws SQLException {
        pages.accept(select("open", Account::isOpen));
    }

    @Override
    public List<Account> find(SequenceName sequence, String series, Object code)
            throws SQLException {
        return select("find " + code, account -> account.code().equals(code));
    }

    @Override
    public List<Account> ofKeys(
            SequenceName sequence, Set<String> series, List<String> keys, boolean openOnly)
            throws SQLException {
        return select(
                "ofKeys " + keys,
                account ->
                        series.contains(account.series())
                                && keys.contains(account.key())
                                && (account.isOpen() || !openOnly));
    }

    @Override
    public List<Account> laterAttempts(SequenceName sequence, String series, boolean openOnly)
            throws SQLException {
        return select(
                "laterAttempts",
                account ->
                        account.series().equals(series)
                                && account.key().contains(" [attempt ")
                                && (account.isOpen() || !openOnly));
    }

    @Override
    public List<Account> latest(SequenceName sequence, String series, int count)
            throws SQLException {
        return select("latest", account -> account.series().equals(series)).stream()
                .sorted(Comparator.comparing(Account::number).reversed())
                .limit(count)
                .toList();
    }

    @Override
    public List<Account> around(Account center, int count) throws SQLException {
        return instance.callCluster(
                "around " + center.code(),
                () -> {
                    guarantee.lookedForLosses(instance.database, center);
                    return cluster.selectWithRanges(
                            account ->
                                    account.series().equals(center.series())
                                            && account.number() != center.number()
                                            && Math.abs(account.number() - center.number())
                                                    <= count);
                });
    }

    @Override
    public List<Account> ofName(SequenceName sequence, String name, boolean open, int count)
            throws SQLException {
        return select(
                        "ofName " + name,
                        account ->
                                account.state().equals(open ? "open" : "settled")
                                        && (account.key().startsWith(name + ':')
                                                || account.key().startsWith(name + '~')))
                .stream()
                .sorted(Comparator.comparing(Account::key).reversed())
                .limit(count)
                .toList();
    }

    @Override
    public List<Account> ofOtherNames(
            SequenceName sequence, Set<String> names, boolean open, int count) throws SQLException {
        return select(
                        "ofOtherNames " + names,
                        account ->
                                account.state().equals(open ? "open" : "settled")
                                        && hasOtherName(account.key(), names))
                .stream()
                .sorted(Comparator.comparing(Account::drawnMillis).reversed())
                .limit(count)
                .toList();
    }

    @Override
    public List<Range> rangesOfOtherNames(SequenceName sequence, Set<String> names, int count)
            throws SQLException {
        return instance.callCluster(
                "rangesOfOtherNames " + names,
                () ->
                        cluster.ranges().stream()
                                .filter(range -> hasOtherName(range.lastKey(), names))
                                .sorted(Comparator.comparing(Range::drawnMillis).reversed())
                                .limit(count)
                                .toList());
    }

    private static boolean hasOtherName(String key, Set<String> names) {
        return !key.isEmpty() && names.stream().noneMatch(name -> key.startsWith(name + ':'));
    }

    @Override
    public List<Range> ranges(SequenceName sequence, String series, @Nullable LocalDate from)
            throws SQLException {
        return instance.callCluster(
                "ranges",
                () ->
                        cluster.ranges().stream()
                                .filter(range -> range.series().equals(series))
                                .toList());
    }

    @Override
    public boolean hasRanges(SequenceName sequence) throws SQLException {
        return instance.callCluster("hasRanges", () -> !cluster.ranges().isEmpty());
    }

    @Override
    public List<Range> rangesOfName(SequenceName sequence, String name, int count)
            throws SQLException {
        return instance.callCluster(
                "rangesOfName " + name,
                () ->
                        cluster.ranges().stream()
                                .filter(
                                        range ->
                                                range.lastKey().startsWith(name + ':')
                                                        || range.lastKey().startsWith(name + '~'))
                                .toList());
    }

    @Override
    public Long numberOf(SequenceName sequence, String series, String text) {
        throw new UnsupportedOperationException();
    }

    private List<Account> select(String what, Predicate<Account> condition) throws SQLException {
        return instance.callCluster(what, () -> cluster.select(condition));
    }
}
