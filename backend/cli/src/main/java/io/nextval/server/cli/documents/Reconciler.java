package io.nextval.server.cli.documents;

import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.server.cli.backup.CounterPages;
import io.nextval.server.cli.backup.CounterPositions;
import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.KeyIndex;
import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Gives a sequence the keys of numbers that it has skipped or issued. All pairs are compared with
 * each other and with the cluster before the first is written. A sequence without counters is
 * treated as one counter.
 */
public final class Reconciler {
    private static final int KEYS_AT_ONCE = 6_000;

    private final Connection cluster;
    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final Numbering numbering;

    /** The pairs of each counter, in the order of the sequence. */
    private final Map<CounterChoice, List<Document>> pairs = new LinkedHashMap<>();

    /** Counters that a restore did not know, at the end of the margin that they skip. */
    private final List<AdvanceCounters.Position> newCounters = new ArrayList<>();

    /** Counters that CLOSE has freed; they take keys, but no accounts. */
    private final Set<CounterChoice> freed = new HashSet<>();

    private final List<Document> unknown = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();

    /**
     * @param name with its schema
     */
    public Reconciler(Connection cluster, QualifiedName name, SequenceDefinition definition) {
        this.cluster = cluster;
        this.name = name;
        this.definition = definition;
        this.numbering = definition.numbering();
    }

    /** The conflicts, in words; if there are none, {@link #load} may follow. Changes nothing. */
    public List<String> check(List<Document> all) throws SQLException, IOException {
        Comparator<Document> ascending = Comparator.comparingLong(Document::number);
        Map<String, Map<String, Document>> bySeriesAndKey = new HashMap<>();
        for (Document pair :
                all.stream()
                        .sorted(definition.increment() > 0 ? ascending : ascending.reversed())
                        .toList()) {
            Document sameKey =
                    bySeriesAndKey
                            .computeIfAbsent(pair.series(), series -> new HashMap<>())
                            .putIfAbsent(pair.key(), pair);
            if (sameKey == null) {
                add(pair);
            } else if (sameKey.number() != pair.number()) {
                conflict(
                        pair,
                        "line " + sameKey.line() + " gives the key number " + sameKey.number());
            } else if (!isSameText(pair, sameKey.day())) {
                conflict(
                        pair,
                        "line "
                                + sameKey.line()
                                + " gives the key the date "
                                + Days.text(sameKey.day()));
            } else if (sameKey.state() != pair.state()) {
                conflict(
                        pair,
                        "line "
                                + sameKey.line()
                                + " says that the number is "
                                + sameKey.state().word());
            }
        }
        checkKeys();
        checkStart();
        if (numbering.hasCounters()) {
            checkCounters();
        } else {
            checkPosition();
        }
        if (conflicts.isEmpty() && definition.accounts()) {
            checkAccounts();
        }
        return conflicts;
    }

    private void add(Document pair) {
        List<Document> ofCounter =
                pairs.computeIfAbsent(counterOf(pair), counter -> new ArrayList<>(1));
        if (!ofCounter.isEmpty() && last(ofCounter).number() == pair.number()) {
            conflict(pair, "line " + last(ofCounter).line() + " gives the number another key");
        } else {
            ofCounter.add(pair);
        }
    }

    private static Document last(List<Document> some) {
        return some.get(some.size() - 1);
    }

    private CounterChoice counterOf(Document pair) {
        return new CounterChoice(
                pair.series(), CounterPositions.dayOfCounter(numbering, pair.day()));
    }

    /** Whether another date selects the pair's counter too, and prints its number alike. */
    private boolean isSameText(Document pair, int day) {
        return day == pair.day()
                || (numbering.periodStart(day) == numbering.periodStart(pair.day())
                        && Objects.equals(code(pair, day), code(pair, pair.day())));
    }

    private @Nullable String code(Document pair, int day) {
        return numbering.codeIfKnown(pair.series(), numbering.periodStart(day), day, pair.number());
    }

    private PackedKey keyOf(Document pair) {
        return PackedKey.of(
                numbering.hasCounters(), pair.series(), pair.key(), pair.day(), pair.number());
    }

    private void conflict(Document pair, String why) {
        conflicts.add(
                "line "
                        + pair.line()
                        + ", key "
                        + LogText.quoted(pair.key())
                        + ", number "
                        + pair.number()
                        + ": "
                        + why);
    }

    private void checkKeys() throws SQLException, IOException {
        KeyIndex known =
                KeyIndex.of(cluster, name::equals).getOrDefault(name, new KeyIndex(numbering));
        for (List<Document> ofCounter : pairs.values()) {
            for (Document pair : ofCounter) {
                PackedKey key = keyOf(pair);
                PackedKey had = known.find(key.hash());
                if (had != null && had.number() != pair.number()) {
                    conflict(
                            pair, "the key already has number " + had.number() + " in the cluster");
                } else if (had != null && !isSameText(pair, had.day())) {
                    conflict(
                            pair,
                            "the key already has the date "
                                    + Days.text(had.day())
                                    + " in the cluster");
                } else if (had == null && !definition.cycle() && known.hasNumberOf(key)) {
                    conflict(pair, "the number already has another key in the cluster");
                } else if (had == null) {
                    unknown.add(pair);
                }
            }
        }
    }

    private void checkStart() {
        for (Document pair : unknown) {
            if (!definition.cycle()
                    && Long.compare(pair.number(), definition.start())
                                    * Long.signum(definition.increment())
                            < 0) {
                conflict(
                        pair,
                        "the sequence starts at "
                                + definition.start()
                                + "; if the number is right, first run ALTER SEQUENCE "
                                + name.toSql()
                                + " START WITH "
                                + Objects.requireNonNull(pairs.get(counterOf(pair)))
                                        .get(0)
                                        .number());
            }
        }
    }

    private void checkPosition() throws SQLException {
        Document furthest = last(Objects.requireNonNull(pairs.get(CounterChoice.NONE)));
        try (java.sql.Statement statement = cluster.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT last_value, is_called FROM " + name.toSql())) {
            row.next();
            if (!definition.cycle() && isAhead(furthest, row.getLong(1), row.getBoolean(2))) {
                conflictAhead(furthest);
            }
        }
    }

    private boolean isAhead(Document pair, long lastValue, boolean called) {
        int order = Long.compare(pair.number(), lastValue) * Long.signum(definition.increment());
        return order > 0 || (order == 0 && !called);
    }

    private void conflictAhead(Document pair) {
        conflict(
                pair,
                "the sequence would issue this number again; if it is right, first run SELECT advance("
                        + literal(name.toSql())
                        + ", "
                        + pair.number()
                        + (pair.series().isEmpty()
                                ? ""
                                : ", series => "
                                        + literal(pair.series()).replaceAll("\\p{Cntrl}", " "))
                        + (pair.day() == Days.NONE
                                ? ""
                                : ", on_date => " + literal(Days.text(pair.day())))
                        + ")");
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private void checkCounters() throws SQLException {
        Map<CounterChoice, AdvanceCounters.Position> positions = new HashMap<>();
        CounterPages pages = new CounterPages(cluster, name, false);
        while (pages.hasNext()) {
            for (CounterPages.Counter counter : pages.next()) {
                CounterChoice choice = AdvanceCountersCommand.choice(counter.position());
                if (pairs.containsKey(choice)) {
                    positions.put(choice, counter.position());
                }
            }
        }
        pairs.forEach(
                (counter, ofCounter) ->
                        checkCounter(
                                counter,
                                last(ofCounter),
                                positions.get(counter),
                                pages.settings()));
    }

    private void checkCounter(
            CounterChoice counter,
            Document furthest,
            AdvanceCounters.@Nullable Position stored,
            CounterSettings settings) {
        boolean closed = settings.isPeriodClosed(numbering, counter.day());
        AdvanceCounters.Position position =
                stored != null
                        ? stored
                        : CounterPositions.ofNew(
                                definition, counter.series(), counter.day(), settings.skip());
        boolean ahead = isAhead(furthest, position.value(), position.called());
        if (closed && stored == null) {
            freed.add(counter);
        } else if (ahead && closed) {
            conflict(furthest, "its period was closed before the counter reached this number");
        } else if (ahead) {
            conflictAhead(furthest);
        } else if (stored == null) {
            newCounters.add(position);
        }
    }

    private void checkAccounts() throws SQLException {
        for (CounterChoice counter : pairs.keySet()) {
            for (String packed : accounts(counter, true)) {
                try {
                    execute(new AddAccounts(name, packed).toSql());
                } catch (SQLException e) {
                    if (!SqlState.UNIQUE_VIOLATION.equals(e.getSQLState())) {
                        throw e;
                    }
                    String series =
                            counter.series().isEmpty()
                                    ? ""
                                    : "series " + LogText.quoted(counter.series()) + ": ";
                    conflicts.add(
                            series + SqlErrorDetail.of(e).message().replaceAll("\\p{Cntrl}", " "));
                }
            }
        }
    }

    /** How many different pairs there are. */
    public int size() {
        return pairs.values().stream().mapToInt(List::size).sum();
    }

    /** How many of their keys the sequence did not know. */
    public int unknown() {
        return unknown.size();
    }

    /** Writes the pairs; the same again changes nothing. */
    public void load() throws SQLException {
        if (definition.accounts()) {
            // Accounts bring their keys, and create a new counter with its margin as a skipped
            // range.
            for (CounterChoice counter : pairs.keySet()) {
                for (String packed : accounts(counter, false)) {
                    execute(new AddAccounts(name, packed).toSql());
                }
            }
        } else {
            for (String sql : CounterPositions.statements(name, newCounters)) {
                execute(sql);
            }
        }
        List<Document> withoutAccount =
                unknown.stream()
                        .filter(pair -> !definition.accounts() || freed.contains(counterOf(pair)))
                        .toList();
        for (int from = 0; from < withoutAccount.size(); from += KEYS_AT_ONCE) {
            List<Document> some =
                    withoutAccount.subList(
                            from, Math.min(withoutAccount.size(), from + KEYS_AT_ONCE));
            for (String packed : PackedKey.pack(some.stream().map(this::keyOf).toList())) {
                execute(new AddKeys(name, packed).toSql());
            }
        }
    }

    private List<String> accounts(CounterChoice counter, boolean checkOnly) {
        List<Document> some =
                freed.contains(counter) ? List.of() : Objects.requireNonNull(pairs.get(counter));
        return new AccountBatch(checkOnly, counter, some.stream().map(this::entry).toList()).pack();
    }

    private AccountEntry entry(Document document) {
        return document.state() == Account.State.SETTLED
                ? AccountEntry.stored(document.number(), document.key()).on(document.day())
                : document.entry(System.currentTimeMillis());
    }

    private void execute(String sql) throws SQLException {
        try (java.sql.Statement statement = cluster.createStatement()) {
            statement.execute(sql);
        }
    }
}
