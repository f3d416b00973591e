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
 *
 * <p>The rule:
 *
 * <ol>
 *   <li>A row that may have lost a summarized number draws only if {@link SummarizedKeys} allows
 *       it.
 *   <li>A row draws with a key that already has a number for it, or else with its first key.
 *   <li>A new number belongs to its row.
 *   <li>A number that its key already had belongs to the row only if {@link KnownKeys} says so.
 *   <li>A row whose key is unusable draws again with a later key, up to a limit.
 *   <li>A new number is withdrawn if its row's key may have been summarized since step 1.
 * </ol>
 */
final class Drawing {
    /*
     * No number may reach two documents, and no document may get two numbers. The cluster gives one
     * key one number, so a new number is on no other document. It can still be its row's second
     * one, in two ways: the row has drawn under another key, which step 2 looks for, or the cluster
     * has summarized the key and takes it for a new one, which step 1 looks for. A summary can be
     * made between that check and the draw, so step 6 repeats the check. A number that is not new
     * may be that of another document with the same id, so it is never stored without a verdict.
     *
     * The order of the reads in step 4 matters: first the open accounts, then the rows. An instance
     * stores a number before it settles it, so a row that is unchanged after its account was seen
     * to have ended has not simply been numbered by another instance.
     */

    private static final int ATTEMPTS_MAX = 1_000;

    private final Draws draws = new Draws();

    private final DocumentTable table;
    private final Ledger ledger;
    private final EarlierKeys earlierKeys;
    private final KnownKeys knownKeys;
    private final SummarizedKeys summarizedKeys;
    private final Sequence sequence;
    private final Names names;
    private final long passNanos;

    /**
     * The outcomes of all rows.
     *
     * @param withdrawn new numbers that must not be stored before their rows are checked again
     */
    record Result(Draws draws, List<Draw> withdrawn) {}

    /** What the cluster has answered to the draw of one row. */
    private record Answer(Document row, RowKey key, Drawn drawn) {}

    Drawing(
            Sources sources,
            KnownKeys knownKeys,
            SummarizedKeys summarizedKeys,
            Sequence sequence,
            Names names,
            long passNanos) {
        this.table = sources.table();
        this.ledger = sources.ledger();
        this.earlierKeys = new EarlierKeys(sources, knownKeys, sequence, names);
        this.knownKeys = knownKeys;
        this.summarizedKeys = summarizedKeys;
        this.sequence = sequence;
        this.names = names;
        this.passNanos = passNanos;
    }

    /**
     * Applies the rule.
     *
     * @param rows in the order in which they must get their numbers
     * @param listed the ids of those that a search has found
     */
    Result run(List<Document> rows, Set<Object> listed) throws SQLException {
        Map<Document, RowKey> keys = chooseKeys(rows, listed);
        boolean inOrder = Draw.needsOrder(rows, listed);
        for (int attempt = 1; !keys.isEmpty() && attempt <= ATTEMPTS_MAX; attempt++) {
            List<Answer> others = takeNewNumbers(draw(keys, inOrder));
            keys = judgeKnownNumbers(others);
        }
        keys.keySet().forEach(this::refuseAfterLastAttempt);
        return new Result(draws, withdrawIfSummarized());
    }

    /** Steps 1 and 2. Returns the rows that draw, in their order, with their keys. */
    private Map<Document, RowKey> chooseKeys(List<Document> rows, Set<Object> listed)
            throws SQLException {
        Map<Object, RowKey> earlier = earlierKeys.of(rows, listed);
        Map<Document, Verdict> summarized = summarizedKeys.judge(sequence, names, rows);
        Map<Document, RowKey> released = follow(summarized);
        Map<Document, RowKey> keys = new LinkedHashMap<>();
        for (Document row : rows) {
            if (released.containsKey(row)) {
                keys.put(row, released.get(row));
            } else if (!summarized.containsKey(row)) {
                keys.put(row, earlier.getOrDefault(row.id(), firstKey(row)));
            }
        }
        return keys;
    }

    private RowKey firstKey(Document row) {
        return new RowKey(names.current(), row.id().toString(), 1);
    }

    /** Draws once for each row. */
    private List<Answer> draw(Map<Document, RowKey> keys, boolean inOrder) throws SQLException {
        List<Call> calls = new ArrayList<>();
        keys.forEach((row, key) -> calls.add(call(row, key)));
        Iterator<Drawn> drawn =
                ledger.draw(sequence.name(), table.shape().storesText(), calls, inOrder).iterator();
        List<Answer> answers = new ArrayList<>();
        keys.forEach((row, key) -> answers.add(new Answer(row, key, drawn.next())));
        return answers;
    }

    private static Call call(Document row, RowKey key) {
        return new Call(key.text(), row.series(), Objects.toString(row.date(), null));
    }

    /**
     * Step 3. Returns the answers that need their accounts: the numbers that are not new, and those
     * whose rows take their dates from the cluster.
     */
    private List<Answer> takeNewNumbers(List<Answer> answers) {
        List<Answer> others = new ArrayList<>();
        for (Answer answer : answers) {
            SQLException refusal = answer.drawn.refusal();
            if (refusal != null) {
                draws.refused.put(answer.row, refusal);
            } else if (answer.drawn.isNew() && !needsDate(answer.row)) {
                take(answer, answer.row.date());
            } else {
                others.add(answer);
            }
        }
        return others;
    }

    private void take(Answer answer, @Nullable LocalDate date) {
        draws.numbers.add(
                new Draw(answer.row, answer.drawn.value(), ref(answer), date, Draw.Source.NEW));
    }

    private boolean needsDate(Document row) {
        return row.date() == null && table.shape().dates() == Dates.SET_IF_NULL;
    }

    /** Step 4, and the rest of step 3. Returns the rows that draw again, with their later keys. */
    private Map<Document, RowKey> judgeKnownNumbers(List<Answer> answers) throws SQLException {
        if (answers.isEmpty()) {
            return Map.of();
        }
        Map<NumberRef, Account> open = openAccounts(answers);
        Map<Object, Document> rowsNow = rowsOfEndedAccounts(answers, open);
        List<Known> known = new ArrayList<>();
        for (Answer answer : answers) {
            Document row = answer.row;
            Account account = open.get(ref(answer));
            if (account == null && !row.equals(rowsNow.get(row.id()))) {
                draws.waiting.add(row); // another instance has probably stored the number
            } else if (account == null) {
                known.add(new Known(row, endedAccount(answer)));
            } else if (needsDate(row) && account.date().isEmpty()) {
                refuse(row, "the sequence has no dates; set the document's date", "22004");
            } else if (answer.drawn.isNew()) {
                take(answer, LocalDate.parse(account.date()));
            } else {
                known.add(new Known(row, account));
            }
        }
        return follow(knownKeys.judge(sequence, names, known, passNanos));
    }

    /** Step 5: the limit. */
    private void refuseAfterLastAttempt(Document row) {
        refuse(
                row,
                "its id has had " + ATTEMPTS_MAX + " void numbers; give it another id",
                "22023");
    }

    /** Step 6. The rows of the withdrawn numbers wait for another pass. */
    private List<Draw> withdrawIfSummarized() throws SQLException {
        List<Document> drawn =
                draws.numbers.stream()
                        .filter(draw -> draw.source() == Draw.Source.NEW)
                        .map(Draw::row)
                        .toList();
        Map<Document, Verdict> doubts = summarizedKeys.judge(sequence, names, drawn);
        doubts.values().removeIf(KnownKeys.DrawAgain.class::isInstance); // these rows are released
        List<Draw> withdrawn =
                draws.numbers.stream().filter(draw -> doubts.containsKey(draw.row())).toList();
        draws.numbers.removeAll(withdrawn);
        draws.waiting.addAll(doubts.keySet());
        return withdrawn;
    }

    /** Records each verdict as its row's outcome. Returns the rows that draw, with their keys. */
    private Map<Document, RowKey> follow(Map<Document, Verdict> verdicts) {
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

    private void refuse(Document row, String message, String sqlState) {
        draws.refused.put(row, new SQLException(message, sqlState));
    }

    private Map<NumberRef, Account> openAccounts(List<Answer> answers) throws SQLException {
        Set<String> series =
                answers.stream().map(each -> each.row.seriesOrEmpty()).collect(Collectors.toSet());
        List<String> keys = answers.stream().map(each -> each.key.text()).toList();
        Map<NumberRef, Account> open = new HashMap<>();
        for (Account account : ledger.ofKeys(sequence.name(), series, keys, /* openOnly= */ true)) {
            open.put(account.keyRef(), account);
        }
        return open;
    }

    /** Most of these rows have their numbers by now, and their accounts then need no lookup. */
    private Map<Object, Document> rowsOfEndedAccounts(
            List<Answer> answers, Map<NumberRef, Account> open) throws SQLException {
        List<Object> ids =
                answers.stream()
                        .filter(each -> !open.containsKey(ref(each)))
                        .map(each -> each.row.id())
                        .toList();
        return ids.isEmpty() ? Map.of() : table.read(ids, Freshness.PRIMARY);
    }

    /** A key outlives an account that was forgotten, which was then no longer open. */
    private Account endedAccount(Answer answer) throws SQLException {
        String value = answer.drawn.value();
        NumberRef key = ref(answer);
        Object codeOrNumber = table.shape().storesText() ? value : Long.valueOf(value);
        return ledger.find(sequence.name(), key.series(), codeOrNumber).stream()
                .filter(account -> account.keyRef().equals(key))
                .findFirst()
                .orElseGet(() -> Account.assumed(key, value));
    }

    private NumberRef ref(Answer answer) {
        return NumberRef.ofKey(sequence.name(), answer.row.seriesOrEmpty(), answer.key.text());
    }
}
