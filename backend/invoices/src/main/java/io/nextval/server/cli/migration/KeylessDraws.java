package io.nextval.server.cli.migration;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Change;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.Range;
import io.nextval.numbering.ledger.RangeCalls;
import io.nextval.numbering.migration.InferredDraw;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.tables.InvoiceTable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the rows of one table that have no number, but may have drawn one under an inferred key.
 * With a key of its own, such a row would draw a second number. It only reads. One thread.
 */
public final class KeylessDraws {
    /*
     * An inferred key has a name and an id. Other tables have the same ids, so an id alone proves
     * nothing, unless it is a UUID. A name is this table's if a row has the number of its key with
     * that name. It is another table's if no row does, and a row has a different number. Any other
     * name leaves a doubt.
     *
     * Even under its own name, an id can have been that of another document: before the database
     * was restored, or in the database of which this one is a copy. The table then lacks settled
     * numbers of that name. So an open number is certain only if the table lacks none, and a
     * settled one only for a UUID.
     */

    private final InvoiceTable described;
    private final SqlTable table;
    private final AccountCalls accounts;
    private final SequenceName sequence;
    private final boolean usesKeys;
    private final Map<String, Name> names = new HashMap<>();
    private final Map<Object, List<InferredDraw>> awaited = new LinkedHashMap<>();
    private final Set<String> summarizedSeries = new HashSet<>();
    private final List<Change> certain = new ArrayList<>();
    private final Map<Object, String> doubts = new LinkedHashMap<>();
    private boolean doubtsKeyedRow;

    /** What the rows show about one name. */
    private static final class Name {
        boolean isOwn;
        boolean hasOtherNumbers;
        boolean lacksNumbers;
        long latestAgeMillis = Long.MAX_VALUE;

        boolean isForeign() {
            return !isOwn && hasOtherNumbers;
        }
    }

    private KeylessDraws(
            InvoiceTable described, SqlTable table, AccountCalls accounts, boolean usesKeys) {
        this.usesKeys = usesKeys;
        this.described = described;
        this.table = table;
        this.accounts = accounts;
        this.sequence = described.sequenceName();
    }

    /**
     * Compares all accounts of the table's sequence with its rows.
     *
     * @param summarizedRows how many rows of the table have a summarized number
     * @param usesKeys whether the table has been switched, or has drawn with its keys. Otherwise
     *     the user has filled them, and a key says nothing about a row's past.
     */
    public static KeylessDraws read(
            InvoiceTable described,
            SqlTable table,
            AccountCalls accounts,
            long summarizedRows,
            boolean usesKeys)
            throws SQLException {
        KeylessDraws draws = new KeylessDraws(described, table, accounts, usesKeys);
        accounts.read(draws.sequence, " AND state <> 'skipped'", draws::add);
        for (List<InferredDraw> ofRow : draws.awaited.values()) {
            draws.judge(ofRow.stream().filter(draws::mayBeOwn).toList());
        }
        draws.judgeSummaries(summarizedRows);
        return draws;
    }

    private void add(List<Account> page) throws SQLException {
        page.stream()
                .filter(Account::isSummarized)
                .forEach(range -> summarizedSeries.add(range.series()));
        for (InferredDraw draw : InferredDraw.of(table, page)) {
            Name name = nameOf(draw);
            Document row = draw.row();
            name.latestAgeMillis =
                    Math.min(name.latestAgeMillis, Math.abs(draw.account().ageMillis()));
            if (draw.isOnRow()) {
                name.isOwn = true;
                continue;
            }
            if (draw.account().isSettled()) {
                name.lacksNumbers = true;
                name.hasOtherNumbers |= row != null && row.number() != null;
            }
            if (draw.isAwaited()) {
                awaited.computeIfAbsent(requireNonNull(row).id(), first -> new ArrayList<>())
                        .add(draw);
            }
        }
    }

    private Name nameOf(InferredDraw draw) {
        return names.computeIfAbsent(draw.key().name(), first -> new Name());
    }

    /** A configured name sets a copy apart from its original, whose numbers it has. */
    private boolean admits(String name) {
        return described.databaseName() == null
                || described.databaseName().equals(TableNames.database(name));
    }

    /** A new row has not drawn, unless its id is a UUID or the number is still open. */
    private boolean mayBeOwn(InferredDraw draw) {
        Document row = requireNonNull(draw.row());
        return admits(draw.key().name())
                && (RowKey.isUuid(row.id())
                        || (!nameOf(draw).isForeign() && (!isNew(row) || draw.account().isOpen())));
    }

    private boolean isNew(Document row) {
        return usesKeys && row.key() != null;
    }

    private void doubt(Document row, String reason) {
        doubts.put(row.id(), reason);
        doubtsKeyedRow |= row.key() != null;
    }

    private void judge(List<InferredDraw> draws) throws SQLException {
        if (draws.isEmpty()) {
            return;
        }
        InferredDraw draw = draws.get(draws.size() - 1);
        Document row = requireNonNull(draw.row());
        Name name = nameOf(draw);
        boolean isSameDocument = RowKey.isUuid(row.id()) || (name.isOwn && !name.lacksNumbers);
        if (isSameDocument
                && draws.size() == 1
                && row.isFinal()
                && row.problem() == null
                && draw.hasSameDate()
                && !hasDrawnWithKey(row)) {
            certain.add(new Change(row, draw.numbered()));
        } else {
            doubt(
                    row,
                    draw.doubt()
                            + (draw.account().isOpen()
                                    ? " Otherwise complete, settle or void that number."
                                    : ""));
        }
    }

    private boolean hasDrawnWithKey(Document row) throws SQLException {
        return row.key() != null
                && !accounts.select(
                                sequence, "", "", " AND key = ?", RowKey.of(row.key(), 1).text())
                        .isEmpty();
    }

    /**
     * A summarized number has no key. If the table lacks one, any due row of its dates may have had
     * it.
     */
    private void judgeSummaries(long summarizedRows) throws SQLException {
        Map<String, List<Range>> ranges = new HashMap<>();
        for (String series : summarizedSeries) {
            ranges.put(series, new RangeCalls(accounts).ofSeries(sequence, series));
        }
        if (ranges.values().stream().flatMap(List::stream).mapToLong(Range::count).sum()
                <= summarizedRows) {
            return;
        }
        Set<Object> known = ids();
        for (Document row : table.due(Integer.MAX_VALUE)) {
            if (!isNew(row)
                    && row.problem() == null
                    && !known.contains(row.id())
                    && ranges.getOrDefault(row.seriesOrEmpty(), List.of()).stream()
                            .anyMatch(range -> range.admits(row.date()))) {
                doubt(
                        row,
                        "the table lacks summarized numbers, and this row may have had one. If it was issued with a number, run in the database: %s;"
                                .formatted(
                                        table.updateStatement(
                                                row.numbered("<number>", row.date()))));
            }
        }
    }

    /** The rows that have certainly drawn a number, each with that number. */
    public List<Change> certain() {
        return certain;
    }

    /** For each row that may have drawn a number, by its id, the reason and the remedy. */
    public Map<Object, String> doubts() {
        return doubts;
    }

    /** Whether a row in doubt has a key. */
    public boolean doubtsKeyedRow() {
        return doubtsKeyedRow;
    }

    /** The ids of the certain and the doubtful rows. */
    public Set<Object> ids() {
        Set<Object> ids = new LinkedHashSet<>(doubts.keySet());
        certain.forEach(change -> ids.add(change.before().id()));
        return ids;
    }

    /** How long ago the last number was drawn under a name of this table. */
    public long latestAgeMillis() {
        return names.entrySet().stream()
                .filter(each -> each.getValue().isOwn && admits(each.getKey()))
                .mapToLong(each -> each.getValue().latestAgeMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
