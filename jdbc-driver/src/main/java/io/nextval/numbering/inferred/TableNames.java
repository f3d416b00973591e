package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.RowFinder.Pair;
import io.nextval.numbering.inferred.TableHistory.Origin;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Range;
import io.nextval.numbering.numberer.Sequences;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a table's name in the keys of its rows from evidence. Thread-safe.
 *
 * <p>A numbered row leads to its account, and the key of that account shows the name. This is so
 * whatever has happened to the server, the address or the mapping. Only a table without such a row
 * takes its name from the server, and that name is then one that no other table can have.
 */
final class TableNames {
    private static final int SAMPLED_ROWS = 4;
    private static final int SAMPLED_SERIES = 3;
    private static final int SAMPLED_ACCOUNTS = 64;
    private static final long RECENT_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final Sources sources;
    private final DocumentTable table;
    private final Ledger ledger;
    private final Sequences sequences;
    private final RowFinder evidence;
    private final NameSearch search;

    /**
     * The names of a table.
     *
     * @param current the name for new draws
     * @param earlier other names under which rows of the table have got numbers
     * @param earlierAreRecent whether one of those was used within the last hour
     * @param isProven whether a row of the table has had a number under the current name
     */
    record Names(
            String current,
            Set<String> earlier,
            boolean earlierAreRecent,
            boolean isProven,
            Origin origin) {
        static Names only(String name, boolean isProven, Origin origin) {
            return new Names(name, Set.of(), false, isProven, origin);
        }

        boolean include(String name) {
            return current.equals(name) || earlier.contains(name);
        }

        Names proven() {
            return new Names(current, earlier, earlierAreRecent, true, origin);
        }
    }

    TableNames(Sources sources, Sequences sequences) {
        this.sources = sources;
        this.table = sources.table();
        this.ledger = sources.ledger();
        this.sequences = sequences;
        this.evidence = new RowFinder(table);
        this.search = new NameSearch(sources);
    }

    /**
     * @param due rows of the sequence that need a number; may be empty
     * @param before what this instance has derived last; null at its start
     * @param witness a row that is known to have a number; null if there is none
     * @throws SQLException 42000 if rows are due, and the table has its numbers in another column
     */
    Names derive(
            SequenceName sequence,
            List<Document> due,
            @Nullable Names before,
            @Nullable Document witness)
            throws SQLException {
        Origin origin = sources.history().origin();
        List<Document> last = sources.history().numbered(null, SAMPLED_ROWS);
        Set<Document> sample = new LinkedHashSet<>(last);
        if (!due.isEmpty() && !sample.isEmpty()) {
            sample.addAll(sources.history().numbered(due.get(0).id(), SAMPLED_ROWS));
        }
        if (witness != null) {
            sample.add(witness);
        }
        boolean hasNumbers =
                last.size() == SAMPLED_ROWS || sample.stream().anyMatch(TableNames::hasNumber);
        sample.removeIf(row -> row.problem() != null || row.number() == null);
        List<Pair> proofs = sample.isEmpty() ? List.of() : proofs(sample, due, origin);
        if (!proofs.isEmpty()) {
            return of(proofs, origin);
        } else if (before != null
                && before.isProven()
                && (hasNumbers || hasUuids(due) || !mayBeEmptied(before.origin(), origin))) {
            return before;
        }
        proofs = searchedProofs(sequence, due, origin);
        return proofs.isEmpty()
                ? withoutProof(sequence, due, hasNumbers, before, origin)
                : of(proofs, origin);
    }

    private static boolean hasNumber(Document row) {
        return row.number() != null && !Document.BLANKS.contains(row.number());
    }

    /** A sample can miss every number of the table, so a new name needs a search of all names. */
    private List<Pair> searchedProofs(SequenceName name, List<Document> due, Origin origin)
            throws SQLException {
        Sequence sequence = sequences.describe(name);
        if (sequence == null) {
            return List.of();
        }
        List<Pair> pairs = search.pairs(sequence, each -> mayBeOwn(each, origin));
        List<Pair> proofs = pairs.stream().filter(Pair::provesName).toList();
        if (proofs.isEmpty() && !due.isEmpty()) {
            search.requireNoOtherColumn(sequence, pairs);
        }
        return proofs;
    }

    /**
     * From the rows to their accounts, and from the latest accounts of their series to the rows.
     */
    private List<Pair> proofs(Set<Document> sample, List<Document> due, Origin origin)
            throws SQLException {
        List<Pair> proofs = new ArrayList<>();
        for (Document row : sample) {
            proofs.addAll(accountsOf(row));
        }
        Set<List<Object>> read = new HashSet<>();
        for (Collection<Document> rows : List.of(sample, due)) {
            int enough = read.size() + SAMPLED_SERIES;
            for (Document row : rows) {
                SequenceName name = sequences.nameOf(row);
                if (read.size() < enough && read.add(List.of(name, row.seriesOrEmpty()))) {
                    proofs.addAll(latestOnRows(name, row));
                }
            }
        }
        proofs.removeIf(pair -> !mayBeOwn(pair.key().name(), origin));
        return proofs;
    }

    private List<Pair> accountsOf(Document row) throws SQLException {
        SequenceName sequence = hasCounter(row) ? sequences.find(sequences.nameOf(row)) : null;
        String number = requireNonNull(row.number());
        boolean asText = table.shape().storesText();
        if (sequence == null || !(asText || number.matches("-?[0-9]{1,18}"))) {
            return List.of();
        }
        List<Pair> pairs = new ArrayList<>();
        for (Account account :
                ledger.find(
                        sequence, row.seriesOrEmpty(), asText ? number : Long.valueOf(number))) {
            RowKey key = RowKey.parse(account.key());
            if (key != null && row.id().equals(table.id(key.id()))) {
                pairs.add(evidence.pair(account, key, row));
            }
        }
        boolean isOnlyOne = pairs.size() == 1;
        pairs.removeIf(pair -> !(isOnlyOne ? pair.isOnRow() : pair.provesName()));
        return pairs;
    }

    private List<Pair> latestOnRows(SequenceName name, Document row) throws SQLException {
        Sequence sequence = hasCounter(row) ? sequences.describe(name) : null;
        if (sequence == null) {
            return List.of();
        }
        List<Account> latest =
                sources.accounts().latest(sequence.name(), row.seriesOrEmpty(), SAMPLED_ACCOUNTS);
        List<Pair> pairs = new ArrayList<>(evidence.pairs(latest));
        pairs.removeIf(pair -> !pair.provesName());
        // An open number is never summarized, so its name may be older than that of the ranges.
        if (sequence.summaries() != null
                && pairs.stream().allMatch(pair -> pair.account().isOpen())) {
            List<Range> keyed =
                    sources.accounts().ranges(sequence.name(), row.seriesOrEmpty(), null).stream()
                            .filter(range -> !range.lastKey().isEmpty())
                            .toList();
            List<Range> last =
                    keyed.subList(Math.max(0, keyed.size() - SAMPLED_ACCOUNTS), keyed.size());
            pairs.addAll(evidence.pairsOfLastKeys(sources.accounts(), sequence, last));
            pairs.removeIf(pair -> !pair.provesName());
        }
        return pairs;
    }

    private boolean hasCounter(Document row) {
        return !table.shape().hasSeries() || !row.seriesOrEmpty().isEmpty();
    }

    /**
     * A configured name sets a copy apart from its original, whose numbers it has. In a table with
     * a key column, the rows with keys say nothing about the name of the others.
     */
    private boolean mayBeOwn(String name, Origin origin) {
        return !(table.shape().hasKey() && name.equals(RowKey.KEYED))
                && (origin.database() == null || origin.database().equals(RowKey.database(name)));
    }

    /** The name that was used last wins, so instances with different names converge. */
    private static Names of(List<Pair> proofs, Origin origin) {
        List<Pair> latestFirst = new ArrayList<>(proofs);
        latestFirst.sort(
                Comparator.comparingLong((Pair pair) -> pair.account().drawnMillis()).reversed());
        String current = latestFirst.get(0).key().name();
        latestFirst.removeIf(pair -> pair.key().name().equals(current));
        return new Names(
                current,
                latestFirst.stream()
                        .map(pair -> pair.key().name())
                        .collect(Collectors.toUnmodifiableSet()),
                latestFirst.stream().anyMatch(pair -> pair.account().ageMillis() < RECENT_MILLIS),
                true,
                origin);
    }

    /**
     * A test empties its table, and then uses the ids again. On another server, missing numbers
     * have other explanations. So they have behind a filter, unless the table's storage was
     * replaced.
     */
    private static boolean mayBeEmptied(Origin before, Origin now) {
        return now.server().equals(before.server())
                && (!now.mayHideRows() || !now.storage().equals(before.storage()));
    }

    /** UUIDs need no new name. */
    private static boolean hasUuids(List<Document> rows) {
        return !rows.isEmpty() && rows.stream().allMatch(row -> RowKey.isUuid(row.id()));
    }

    private Names withoutProof(
            SequenceName sequence,
            List<Document> due,
            boolean hasNumbers,
            @Nullable Names before,
            Origin origin)
            throws SQLException {
        int generation = 0;
        String interrupted = null;
        for (String name : new LinkedHashSet<>(List.of(origin.legacy(), origin.fresh()))) {
            List<Pair> settled = pairsOf(sequence, name, false);
            List<Pair> open = pairsOf(sequence, name, true);
            List<Pair> all = Stream.concat(settled.stream(), open.stream()).toList();
            List<Pair> proofs = all.stream().filter(Pair::isOnRow).toList();
            List<Pair> sameUuids =
                    all.stream()
                            .filter(pair -> pair.row() != null && RowKey.isUuid(pair.key().id()))
                            .toList();
            if (!proofs.isEmpty()) {
                return of(proofs, origin);
            } else if (!sameUuids.isEmpty()) {
                return Names.only(sameUuids.get(0).key().name(), false, origin);
            } else if (name.equals(origin.fresh()) && !settled.isEmpty()) {
                // The numbers are lost or hidden, or else they are another table's.
                boolean keeps =
                        origin.mayHideRows()
                                || hasUuids(due)
                                || (hasNumbers && !isContradicted(settled));
                generation = RowKey.generation(settled.get(0).key().name()) + (keeps ? 0 : 1);
            } else if (!name.equals(origin.fresh())
                    && settled.isEmpty()
                    && !open.isEmpty()
                    && open.stream().allMatch(pair -> pair.row() != null)) {
                interrupted = name; // driver 0.4.0 has drawn the first numbers, and stored none
            }
        }
        if (before != null && before.isProven()) {
            interrupted = null;
        }
        if (before != null && RowKey.withoutGeneration(before.current()).equals(origin.fresh())) {
            generation =
                    Math.max(
                            generation,
                            RowKey.generation(before.current()) + (before.isProven() ? 1 : 0));
        }
        return Names.only(
                interrupted != null
                        ? interrupted
                        : RowKey.withGeneration(origin.fresh(), generation),
                false,
                origin);
    }

    /**
     * Whether a row has another number than its key of the latest generation, which comes first.
     */
    private static boolean isContradicted(List<Pair> settled) {
        return settled.stream()
                .filter(pair -> pair.key().name().equals(settled.get(0).key().name()))
                .map(Pair::row)
                .anyMatch(row -> row != null && hasNumber(row));
    }

    private List<Pair> pairsOf(SequenceName sequence, String name, boolean open)
            throws SQLException {
        List<Pair> pairs =
                new ArrayList<>(
                        evidence.pairs(
                                sources.accounts().ofName(sequence, name, open, SAMPLED_ACCOUNTS)));
        Sequence described = open ? null : sequences.describe(sequence);
        if (described != null && described.summaries() != null) {
            List<Range> ranges = sources.accounts().rangesOfName(sequence, name, SAMPLED_ACCOUNTS);
            pairs.addAll(evidence.pairsOfLastKeys(sources.accounts(), described, ranges));
            pairs.sort(Comparator.comparing((Pair pair) -> pair.account().key()).reversed());
        }
        return pairs;
    }
}
