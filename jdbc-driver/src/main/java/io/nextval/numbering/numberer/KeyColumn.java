package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.Hold;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.migration.InferredDraw;
import io.nextval.numbering.migration.MissedSwitch;
import io.nextval.numbering.migration.OpenInferredDraws;
import io.nextval.numbering.numberer.Draw.Source;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Takes each row's idempotency key from its key column. Thread-safe.
 *
 * <p><b>Why that suffices.</b> A UUID names one document, wherever its row is. The cluster gives
 * each key one number, so every instance gets the same number for the row, after any crash,
 * failover or copy of the database. Nothing here voids a number, so any instance may store an open
 * one at any time. Two things can contradict the account of a known key, and both hold the row:
 * another date, and another row with the same key.
 */
final class KeyColumn {
    private static final int ATTEMPTS_MAX = 1_000;

    /** Other tables of the sequence may have drawn between the rows of one. */
    private static final int NEIGHBOURS_PER_ROW = 8;

    private static final String RUNBOOK = "See docs/incidents/held-documents.md";

    private final DocumentTable table;
    private final Ledger ledger;
    private final OpenInferredDraws inferred;
    private final MissedSwitch missedSwitch;

    /** A row with the cluster's answer for one of its keys. */
    private record Answer(Document row, NumberRef key, Drawn drawn) {}

    KeyColumn(Numberer.Parts parts) {
        this.table = parts.table();
        this.ledger = parts.ledger();
        this.inferred = new OpenInferredDraws(table, ledger);
        this.missedSwitch = new MissedSwitch(table, ledger);
    }

    /**
     * Gets the numbers for due rows of one sequence. Of two rows with one key, the second waits,
     * and its next turn finds the key known.
     *
     * @param due in the order in which they must get their numbers
     */
    Draws draw(Sequence sequence, List<Document> due) throws SQLException {
        Draws draws = new Draws();
        Set<UUID> keys = new HashSet<>();
        List<Document> open = new ArrayList<>();
        Map<Object, InferredDraw> earlier = inferred.of(sequence.name(), due);
        SQLException unswitched = missedSwitch.refusal(sequence.name(), due);
        for (Document row : due) {
            InferredDraw draw = earlier.get(row.id());
            if (draw != null && !OpenNumbers.isOld(draw.account())) {
                draws.waiting.add(row); // the instance that has drawn it may still store it
            } else if (draw != null) {
                draws.held.put(row, drawnWithoutKey(draw));
            } else if (row.key() == null) {
                draws.refused.put(row, lacksKey());
            } else if (unswitched != null) {
                draws.refused.put(row, unswitched);
            } else if (keys.add(row.key())) {
                open.add(row);
            } else {
                draws.waiting.add(row);
            }
        }
        for (int attempt = 1; !open.isEmpty() && attempt <= ATTEMPTS_MAX; attempt++) {
            open = decide(sequence, draw(sequence, open, attempt), draws);
        }
        String exhausted = "its key has had " + ATTEMPTS_MAX + " void numbers; give it a new key";
        open.forEach(row -> draws.refused.put(row, new SQLException(exhausted, "22023")));
        return draws;
    }

    private static SQLException lacksKey() {
        return new SQLException(
                "its key is NULL. Run nextval attach --apply, which gives it one unless it has drawn a number already; see docs/reference/attach.md#add-the-key-to-a-numbered-table",
                "22004");
    }

    private static Hold drawnWithoutKey(InferredDraw draw) {
        return new Hold(
                draw.doubt() + " Otherwise complete, settle or void that number. " + RUNBOOK,
                draw.numbered(),
                false);
    }

    private List<Answer> draw(Sequence sequence, List<Document> due, int attempt)
            throws SQLException {
        List<Call> calls = new ArrayList<>();
        for (Document row : due) {
            String key = RowKey.of(requireNonNull(row.key()), attempt).text();
            calls.add(new Call(key, row.series(), Objects.toString(row.date(), null)));
        }
        List<Drawn> drawn = ledger.draw(sequence.name(), table.shape().storesText(), calls);
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < due.size(); i++) {
            Call call = calls.get(i);
            NumberRef key = NumberRef.ofKey(sequence.name(), call.seriesOrEmpty(), call.key());
            answers.add(new Answer(due.get(i), key, drawn.get(i)));
        }
        return answers;
    }

    /** Returns the rows whose numbers are void, and which so need their next keys. */
    private List<Document> decide(Sequence sequence, List<Answer> answers, Draws draws)
            throws SQLException {
        List<Answer> unchecked = new ArrayList<>();
        for (Answer answer : answers) {
            SQLException refusal = answer.drawn.refusal();
            if (refusal != null) {
                draws.refused.put(answer.row, refusal);
            } else if (answer.drawn.isNew() && !needsDate(answer.row)) {
                draws.numbers.add(draw(answer, answer.row.date(), Source.NEW));
            } else {
                unchecked.add(answer);
            }
        }
        return unchecked.isEmpty() ? List.of() : check(sequence, unchecked, draws);
    }

    /** Compares the rows with the accounts of their keys. */
    private List<Document> check(Sequence sequence, List<Answer> answers, Draws draws)
            throws SQLException {
        Map<NumberRef, Account> open = new HashMap<>();
        ledger.ofKeys(
                        sequence.name(),
                        answers.stream().map(each -> each.key.series()).collect(Collectors.toSet()),
                        answers.stream().map(each -> each.key.text()).toList(),
                        true)
                .forEach(account -> open.put(account.keyRef(), account));
        Map<UUID, List<Document>> now = byKey(knownKeys(answers));
        // Mostly another instance has stored the number by now.
        Map<Boolean, List<Answer>> hasChanged =
                answers.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each ->
                                                !each.drawn.isNew()
                                                        && !now.getOrDefault(
                                                                        each.row.key(), List.of())
                                                                .contains(each.row)));
        requireNonNull(hasChanged.get(true)).forEach(each -> draws.waiting.add(each.row));
        List<Answer> unchanged = requireNonNull(hasChanged.get(false));
        Map<UUID, String> clones = clones(knownKeys(unchanged), now);
        Map<NumberRef, Account> accounts =
                ended(unchanged.stream().filter(each -> !open.containsKey(each.key)).toList());
        accounts.putAll(open);
        List<Document> again = new ArrayList<>();
        for (Answer answer : unchanged) {
            Account account = accounts.get(answer.key);
            String clone = clones.get(answer.row.key());
            if (account != null && account.isVoid()) {
                again.add(answer.row);
            } else if (clone != null) {
                draws.held.put(answer.row, cloned(answer, account, clone));
            } else if (account == null) {
                draws.held.put(answer.row, forgotten(answer));
            } else {
                decide(answer, account, draws);
            }
        }
        return again;
    }

    private void decide(Answer answer, Account account, Draws draws) {
        Document row = answer.row;
        LocalDate drawnFor = account.date().isEmpty() ? null : LocalDate.parse(account.date());
        if (needsDate(row) && drawnFor == null) {
            draws.refused.put(
                    row,
                    new SQLException(
                            "the sequence has no dates; set the document's date", "22004"));
        } else if (row.date() != null && drawnFor != null && !row.date().equals(drawnFor)) {
            draws.held.put(row, redated(answer, account, drawnFor));
        } else {
            Source source =
                    answer.drawn.isNew()
                            ? Source.NEW
                            : account.isOpen() ? Source.RESUMED : Source.RESTORED;
            draws.numbers.add(draw(answer, needsDate(row) ? drawnFor : row.date(), source));
        }
    }

    private boolean needsDate(Document row) {
        return row.date() == null && table.shape().dates() == Dates.SET_IF_NULL;
    }

    private static Draw draw(Answer answer, @Nullable LocalDate date, Source source) {
        return new Draw(answer.row, answer.drawn.value(), answer.key, date, source);
    }

    /**
     * Reads the accounts of numbers that are not open. The cluster finds only one such number in a
     * request. But rows that lose their numbers in a failover have drawn one after the other, so
     * the first account of each series leads to the others.
     */
    private Map<NumberRef, Account> ended(List<Answer> answers) throws SQLException {
        Map<String, Integer> counts = new HashMap<>();
        Map<NumberRef, String> values = new HashMap<>();
        for (Answer answer : answers) {
            counts.merge(answer.key.series(), 1, Integer::sum);
            values.put(answer.key, answer.drawn.value());
        }
        boolean asText = table.shape().storesText();
        Map<NumberRef, Account> accounts = new HashMap<>();
        for (Answer answer : answers) {
            Account account = accounts.containsKey(answer.key) ? null : find(answer);
            if (account != null) {
                accounts.put(answer.key, account);
                Integer count = counts.remove(answer.key.series());
                if (count != null && count > 1) {
                    ledger.following(account, count * NEIGHBOURS_PER_ROW).stream()
                            .filter(each -> each.value(asText).equals(values.get(each.keyRef())))
                            .forEach(each -> accounts.put(each.keyRef(), each));
                }
            }
        }
        return accounts;
    }

    /** Null if the owner of the sequence has deleted the account, which its key outlives. */
    private @Nullable Account find(Answer answer) throws SQLException {
        String value = answer.drawn.value();
        Object number = table.shape().storesText() ? value : Long.valueOf(value);
        return ledger.find(answer.key.sequence(), answer.key.series(), number).stream()
                .filter(account -> account.keyRef().equals(answer.key))
                .findFirst()
                .orElse(null);
    }

    private static List<UUID> knownKeys(List<Answer> answers) {
        return answers.stream()
                .filter(each -> !each.drawn.isNew())
                .map(each -> requireNonNull(each.row.key()))
                .toList();
    }

    private Map<UUID, List<Document>> byKey(List<UUID> keys) throws SQLException {
        Map<UUID, List<Document>> found = new HashMap<>();
        for (List<UUID> batch : Batches.of(keys)) {
            for (Document row : table.withKeys(batch)) {
                found.computeIfAbsent(row.key(), first -> new ArrayList<>()).add(row);
            }
        }
        return found;
    }

    /** For each key that is on a second row, the table of that row. */
    private Map<UUID, String> clones(List<UUID> keys, Map<UUID, List<Document>> own)
            throws SQLException {
        Map<UUID, String> clones = new HashMap<>();
        if (!keys.isEmpty()) {
            clones.putAll(table.otherTablesWith(keys));
        }
        keys.stream()
                .filter(key -> own.getOrDefault(key, List.of()).size() > 1)
                .forEach(key -> clones.put(key, table.name()));
        return clones;
    }

    /**
     * Both remedies change only this row, because the other may have a number of another series.
     */
    private Hold cloned(Answer answer, @Nullable Account account, String other) {
        LocalDate date =
                account == null || account.date().isEmpty() || table.shape().dates() == Dates.NONE
                        ? answer.row.date()
                        : LocalDate.parse(account.date());
        Document earlier = answer.row.numbered(answer.drawn.value(), date);
        return new Hold(
                "its key %s has the number %s, but another row has that key too, in the table %s. If this row was issued with that number, run in the database: %s; Otherwise give it a new key. %s"
                        .formatted(
                                answer.row.key(),
                                answer.drawn.value(),
                                other,
                                table.updateStatement(earlier),
                                RUNBOOK),
                null, // no command may store it, because the other row may have it
                true);
    }

    private Hold forgotten(Answer answer) {
        Document earlier = answer.row.numbered(answer.drawn.value(), answer.row.date());
        return new Hold(
                "its key has the number %s, whose account was deleted. If the document was issued with it, run in the database: %s; Otherwise give the row a new key. %s"
                        .formatted(answer.drawn.value(), table.updateStatement(earlier), RUNBOOK),
                earlier,
                true);
    }

    private Hold redated(Answer answer, Account account, LocalDate drawnFor) {
        String otherwise =
                account.isOpen()
                        ? "If no document was issued with that number, you can instead run in Nextval: "
                                + answer.key.voidStatement("the document's date was changed")
                                + ';'
                        : "If it is another document, give the row a new key instead.";
        return new Hold(
                "its date is %s, but its key has the number %s, which was drawn for the date %s. Give the row that date again. %s %s"
                        .formatted(
                                answer.row.date(),
                                answer.drawn.value(),
                                drawnFor,
                                otherwise,
                                RUNBOOK),
                answer.row.numbered(answer.drawn.value(), drawnFor),
                true);
    }

    /**
     * Finds the rows of this table that open numbers were drawn for. A key does not name its table,
     * and a process cannot know which databases share the sequence. So a number whose key is on no
     * row here is no finding.
     */
    void compare(SequenceName sequence, List<Account> open, OpenNumbers.Findings findings)
            throws SQLException {
        for (InferredDraw draw : inferred.stored(sequence, open)) {
            findings.stored(draw.account(), requireNonNull(draw.row()));
        }
        Map<Account, UUID> keys = new LinkedHashMap<>();
        for (Account account : open) {
            UUID key = RowKey.uuidOf(account.key());
            if (key != null) {
                keys.put(account, key);
            }
        }
        Map<UUID, List<Document>> found = byKey(List.copyOf(keys.values()));
        keys.forEach(
                (account, key) -> {
                    List<Document> own = found.getOrDefault(key, List.of());
                    Document has =
                            own.stream()
                                    .filter(row -> findings.isOn(account, row))
                                    .findFirst()
                                    .orElse(null);
                    // A numbered row that is not final belongs to another entity or description of
                    // the table, whose listener must hear of it.
                    if (has != null && has.isFinal()) {
                        findings.stored(account, has);
                    } else if (has == null && !own.isEmpty()) {
                        findings.unstored(account, own.get(0));
                    }
                });
    }
}
