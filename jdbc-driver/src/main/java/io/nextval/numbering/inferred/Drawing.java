package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.inferred.KnownKeys.Known;
import io.nextval.numbering.inferred.KnownKeys.Verdict;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.numberer.Draw;
import io.nextval.numbering.numberer.Draws;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gets the numbers for the rows of one sequence in one pass. It only collects the outcomes; the
 * pass acts on them. Used once, by one thread.
 */
final class Drawing {
    private static final int ATTEMPTS_MAX = 1_000;
    private static final int LATEST_ACCOUNTS = 1_000;

    /** No index serves a lookup by key, and the time of the scan grows with the keys. */
    private static final int SCANNED_ROWS_MAX = 16;

    /** New numbers that must not be stored before their rows are checked again. */
    final List<Draw> withdrawn = new ArrayList<>();

    private final Draws draws = new Draws();

    private final Sources sources;
    private final DocumentTable table;
    private final Ledger ledger;
    private final KnownKeys knownKeys;
    private final SummarizedKeys summarizedKeys;
    private final Sequence sequence;
    private final Names names;
    private final long passNanos;

    private record Answered(Document row, RowKey key, Drawn drawn) {}

    Drawing(
            Sources sources,
            KnownKeys knownKeys,
            SummarizedKeys summarizedKeys,
            Sequence sequence,
            Names names,
            long passNanos) {
        this.sources = sources;
        this.table = sources.table();
        this.ledger = sources.ledger();
        this.knownKeys = knownKeys;
        this.summarizedKeys = summarizedKeys;
        this.sequence = sequence;
        this.names = names;
        this.passNanos = passNanos;
    }

    /**
     * @param rows in the order in which they must get their numbers
     * @param listed the ids of those that a search has found
     */
    Draws run(List<Document> rows, Set<Object> listed) throws SQLException {
        Map<Document, RowKey> keys = new LinkedHashMap<>();
        Map<Object, RowKey> earlier = earlierKeys(rows, listed);
        Map<Document, Verdict> old = summarizedKeys.judge(sequence, names, rows);
        Map<Document, RowKey> released = sort(old);
        for (Document row : rows) {
            RowKey first = new RowKey(names.current(), row.id().toString(), 1);
            if (!old.containsKey(row) || released.containsKey(row)) {
                keys.put(row, released.getOrDefault(row, earlier.getOrDefault(row.id(), first)));
            }
        }
        boolean inOrder = Draw.needsOrder(rows, listed);
        for (int attempt = 1; !keys.isEmpty() && attempt <= ATTEMPTS_MAX; attempt++) {
            keys = draw(keys, inOrder);
        }
        keys.keySet()
                .forEach(
                        row ->
                                draws.refused.put(
                                        row,
                                        new SQLException(
                                                "its id has had "
                                                        + ATTEMPTS_MAX
                                                        + " void numbers; give it another id",
                                                "22023")));
        withdrawIfSummarized();
        return draws;
    }

    /** A key may have been summarized between the check and the draw. */
    private void withdrawIfSummarized() throws SQLException {
        List<Document> drawn =
                draws.numbers.stream()
                        .filter(draw -> draw.source() == Draw.Source.NEW)
                        .map(Draw::row)
                        .toList();
        Map<Document, Verdict> verdicts = summarizedKeys.judge(sequence, names, drawn);
        verdicts.values().removeIf(KnownKeys.DrawAgain.class::isInstance);
        draws.numbers.stream()
                .filter(draw -> verdicts.containsKey(draw.row()))
                .forEach(withdrawn::add);
        draws.numbers.removeAll(withdrawn);
        draws.waiting.addAll(verdicts.keySet());
    }

    /** The keys that already have numbers for some rows, and that are not their first ones. */
    private Map<Object, RowKey> earlierKeys(List<Document> rows, Set<Object> listed)
            throws SQLException {
        Map<Object, RowKey> found = new HashMap<>();
        Map<String, List<Document>> bySeries = new LinkedHashMap<>();
        for (Document row : rows) {
            Account held = knownKeys.heldBy(row);
            RowKey key = held == null ? null : RowKey.parse(held.key());
            if (key != null && names.isProven()) {
                found.put(row.id(), key);
            } else if (!names.earlier().isEmpty()) {
                bySeries.computeIfAbsent(row.seriesOrEmpty(), first -> new ArrayList<>()).add(row);
            }
        }
        List<Document> scanned =
                bySeries.values().stream()
                        .flatMap(List::stream)
                        .filter(row -> listed.contains(row.id()))
                        .toList();
        List<Account> accounts = new ArrayList<>();
        if (!scanned.isEmpty() && scanned.size() <= SCANNED_ROWS_MAX) {
            accounts.addAll(
                    ledger.ofKeys(
                            sequence.name(),
                            seriesOf(scanned),
                            keysUnderEarlierNames(scanned),
                            false));
        }
        for (String series : names.earlierAreRecent() ? bySeries.keySet() : Set.<String>of()) {
            accounts.addAll(sources.accounts().latest(sequence.name(), series, LATEST_ACCOUNTS));
        }
        for (Account account : accounts) {
            RowKey key = account.isVoid() ? null : RowKey.parse(account.key());
            if (key != null && names.earlier().contains(key.name())) {
                bySeries.getOrDefault(account.series(), List.of()).stream()
                        .filter(row -> row.id().toString().equals(key.id()))
                        .forEach(row -> found.putIfAbsent(row.id(), key));
            }
        }
        return found;
    }

    private List<String> keysUnderEarlierNames(List<Document> rows) {
        return names.earlier().stream()
                .flatMap(
                        name ->
                                rows.stream()
                                        .map(
                                                row ->
                                                        new RowKey(name, row.id().toString(), 1)
                                                                .text()))
                .toList();
    }

    private static Set<String> seriesOf(List<Document> rows) {
        return rows.stream().map(Document::seriesOrEmpty).collect(Collectors.toSet());
    }

    /** Draws once for each row, and returns the keys of those that need another attempt. */
    private Map<Document, RowKey> draw(Map<Document, RowKey> keys, boolean inOrder)
            throws SQLException {
        List<Call> calls = new ArrayList<>();
        keys.forEach(
                (row, key) ->
                        calls.add(
                                new Call(
                                        key.text(),
                                        row.series(),
                                        Objects.toString(row.date(), null))));
        Iterator<Drawn> outcomes =
                ledger.draw(sequence.name(), table.shape().storesText(), calls, inOrder).iterator();
        List<Answered> unchecked = new ArrayList<>();
        keys.forEach(
                (row, key) -> {
                    Answered answered = new Answered(row, key, outcomes.next());
                    SQLException refusal = answered.drawn.refusal();
                    if (refusal != null) {
                        draws.refused.put(row, refusal);
                    } else if (answered.drawn.isNew() && !needsDate(row)) {
                        draws.numbers.add(newDraw(answered, row.date()));
                    } else {
                        unchecked.add(answered);
                    }
                });
        return unchecked.isEmpty() ? Map.of() : check(unchecked);
    }

    private boolean needsDate(Document row) {
        return row.date() == null && table.shape().dates() == Dates.SET_IF_NULL;
    }

    private NumberRef ref(Answered answered) {
        return NumberRef.ofKey(sequence.name(), answered.row.seriesOrEmpty(), answered.key.text());
    }

    private Draw newDraw(Answered answered, @Nullable LocalDate date) {
        return new Draw(answered.row, answered.drawn.value(), ref(answered), date, Draw.Source.NEW);
    }

    private Map<Document, RowKey> check(List<Answered> answers) throws SQLException {
        Map<NumberRef, Account> open = new HashMap<>();
        ledger.ofKeys(
                        sequence.name(),
                        seriesOf(answers.stream().map(Answered::row).toList()),
                        answers.stream().map(each -> each.key.text()).toList(),
                        true)
                .forEach(account -> open.put(account.keyRef(), account));
        // Mostly another instance has stored these, and their accounts need no lookup.
        List<Object> ended =
                answers.stream()
                        .filter(each -> !open.containsKey(ref(each)))
                        .map(each -> each.row.id())
                        .toList();
        Map<Object, Document> now =
                ended.isEmpty() ? Map.of() : table.read(ended, Freshness.PRIMARY);
        List<Known> known = new ArrayList<>();
        for (Answered each : answers) {
            Account account = open.get(ref(each));
            if (account == null && !each.row.equals(now.get(each.row.id()))) {
                draws.waiting.add(each.row);
            } else if (account != null && needsDate(each.row) && account.date().isEmpty()) {
                draws.refused.put(
                        each.row,
                        new SQLException(
                                "the sequence has no dates; set the document's date", "22004"));
            } else if (account != null && each.drawn.isNew()) {
                draws.numbers.add(newDraw(each, LocalDate.parse(account.date())));
            } else {
                known.add(new Known(each.row, account != null ? account : endedAccount(each)));
            }
        }
        return sort(knownKeys.judge(sequence, names, known, passNanos));
    }

    /** A key outlives an account that was forgotten, which was then no longer open. */
    private Account endedAccount(Answered answered) throws SQLException {
        String value = answered.drawn.value();
        NumberRef key = ref(answered);
        return ledger
                .find(
                        sequence.name(),
                        key.series(),
                        table.shape().storesText() ? value : Long.valueOf(value))
                .stream()
                .filter(account -> account.keyRef().equals(key))
                .findFirst()
                .orElseGet(() -> Account.assumed(key, value));
    }

    private Map<Document, RowKey> sort(Map<Document, Verdict> verdicts) {
        Map<Document, RowKey> again = new LinkedHashMap<>();
        verdicts.forEach(
                (row, verdict) -> {
                    if (verdict instanceof KnownKeys.Store store) {
                        draws.numbers.add(store.draw());
                    } else if (verdict instanceof KnownKeys.DrawAgain next) {
                        again.put(row, next.key());
                    } else if (verdict instanceof KnownKeys.Held held) {
                        draws.held.put(row, held.hold());
                    } else if (verdict instanceof KnownKeys.Refused refused) {
                        draws.refused.put(row, refused.cause());
                    } else {
                        draws.waiting.add(row);
                    }
                });
        return again;
    }
}
