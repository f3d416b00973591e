package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.inferred.RowFinder.Pair;
import io.nextval.numbering.inferred.TableHistory.OtherColumn;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Range;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares a table with the latest accounts of each name in a sequence. This scans the accounts, so
 * it is only for a table that would otherwise take a new name. Thread-safe.
 */
final class NameSearch {
    private static final int PAGE_ACCOUNTS = 256;
    private static final int PAGES_MAX = 4;

    /** A later page leaves out a name once this many of its accounts have proved nothing. */
    private static final int ENOUGH_OF_A_NAME = 8;

    private static final int OTHER_COLUMN_READS_MAX = 8;

    private final Sources sources;
    private final DocumentTable table;
    private final RowFinder evidence;

    private interface Pages {
        Page without(Set<String> names) throws SQLException;
    }

    /** The keys that one query has returned, and the pairs of those that can name a row. */
    private record Page(List<String> keys, List<Pair> pairs) {}

    NameSearch(Sources sources) {
        this.sources = sources;
        this.table = sources.table();
        this.evidence = new RowFinder(table);
    }

    /** Returns the pairs that it has compared, of the names that the table may have. */
    List<Pair> pairs(Sequence sequence, Predicate<String> mayBeOwn) throws SQLException {
        List<Pair> pairs = new ArrayList<>();
        pairs.addAll(search(names -> accounts(sequence, names, false), mayBeOwn));
        pairs.addAll(search(names -> accounts(sequence, names, true), mayBeOwn));
        if (sequence.summaries() != null) {
            pairs.addAll(search(names -> lastKeys(sequence, names), mayBeOwn));
        }
        return pairs;
    }

    private List<Pair> search(Pages pages, Predicate<String> mayBeOwn) throws SQLException {
        Set<String> done =
                new TreeSet<>(mayBeOwn.test(RowKey.KEYED) ? Set.of() : Set.of(RowKey.KEYED));
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < PAGES_MAX; i++) {
            Page page = pages.without(done);
            page.pairs.stream()
                    .filter(pair -> mayBeOwn.test(pair.key().name()))
                    .forEach(pairs::add);
            if (page.keys.size() < PAGE_ACCOUNTS
                    || pairs.stream().anyMatch(Pair::provesName)
                    || !done.addAll(frequentNames(page.keys))) {
                break;
            }
        }
        return pairs;
    }

    private Page accounts(Sequence sequence, Set<String> names, boolean open) throws SQLException {
        List<Account> accounts =
                sources.accounts().ofOtherNames(sequence.name(), names, open, PAGE_ACCOUNTS);
        return new Page(accounts.stream().map(Account::key).toList(), evidence.pairs(accounts));
    }

    private Page lastKeys(Sequence sequence, Set<String> names) throws SQLException {
        List<Range> ranges =
                sources.accounts().rangesOfOtherNames(sequence.name(), names, PAGE_ACCOUNTS);
        return new Page(
                ranges.stream().map(Range::lastKey).toList(),
                evidence.pairsOfLastKeys(sources.accounts(), sequence, ranges));
    }

    private static Set<String> frequentNames(List<String> keys) {
        Map<String, Integer> counts = new HashMap<>();
        for (String text : keys) {
            RowKey key = RowKey.parse(text);
            if (key != null) {
                counts.merge(key.name(), 1, Integer::sum);
            }
        }
        counts.values().removeIf(count -> count < ENOUGH_OF_A_NAME);
        return counts.keySet();
    }

    /**
     * Checks that the numbers are not in an earlier column of the table, which their keys name.
     *
     * @throws SQLException 42000 if a due row has the number of its key there
     */
    void requireNoOtherColumn(Sequence sequence, List<Pair> pairs) throws SQLException {
        Map<String, Integer> reads = new HashMap<>();
        for (Pair pair : pairs) {
            Document row = pair.row();
            String name = RowKey.withoutGeneration(pair.key().name());
            if (row == null
                    || !row.isDue()
                    || reads.merge(name, 1, Integer::sum) > OTHER_COLUMN_READS_MAX) {
                continue;
            }
            OtherColumn other = sources.history().otherColumn(name, row.id());
            if (other != null && isNumberOf(sequence, pair.account(), other.value())) {
                throw new SQLException(
                        "%s %s has the number %s in the column %s, and would get a second one, so no row is numbered. To copy the numbers, run in the database: %s; If each row needs two numbers of this sequence, give this numbering a database name of its own. See docs/reference/tables-without-a-key.md"
                                .formatted(
                                        table.name(),
                                        row.id(),
                                        other.value(),
                                        other.column(),
                                        other.copyStatement()),
                        "42000");
            }
        }
    }

    /** The last number of a range has no text. */
    private boolean isNumberOf(Sequence sequence, Account account, String value)
            throws SQLException {
        return value.equals(account.value(true))
                || value.equals(account.value(false))
                || (account.code().isEmpty()
                        && Objects.equals(
                                new NumberTexts(
                                                sources.accounts(),
                                                sequence,
                                                account.series(),
                                                true)
                                        .numberOf(value),
                                account.number()));
    }
}
