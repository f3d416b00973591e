package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Range;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the rows that the keys of accounts name. Thread-safe. */
final class RowFinder {
    private final DocumentTable table;

    /**
     * An account of the numbering, with this table's row of the id in its key. The account may
     * belong to another table that has the same ids.
     *
     * @param row null if the read returned none
     * @param isOnRow whether the row has the account's number
     */
    record Pair(Account account, RowKey key, @Nullable Document row, boolean isOnRow) {
        /** Whether the account is this table's. Each period has the same bare numbers. */
        boolean provesName() {
            return isOnRow
                    && row != null
                    && row.isFinal()
                    && (account.periodStart().isEmpty()
                            || !account.value(false).equals(row.number())
                            || String.valueOf(row.date()).equals(account.date()));
        }
    }

    private record Named(Account account, RowKey key, Object id) {}

    RowFinder(DocumentTable table) {
        this.table = table;
    }

    /**
     * Reads on the primary. Leaves out void accounts, and those whose keys can name no row of this
     * table.
     */
    List<Pair> pairs(List<Account> accounts) throws SQLException {
        List<Pair> pairs = new ArrayList<>();
        for (List<Account> batch : Batches.of(accounts)) {
            List<Named> named = new ArrayList<>();
            for (Account account : batch) {
                RowKey key = RowKey.parse(account.key());
                Object id = key == null || account.isVoid() ? null : table.id(key.id());
                if (key != null && id != null) {
                    named.add(new Named(account, key, id));
                }
            }
            Map<Object, Document> rows =
                    named.isEmpty()
                            ? Map.of()
                            : table.read(named.stream().map(Named::id).toList(), Freshness.PRIMARY);
            named.forEach(each -> pairs.add(pair(each.account, each.key, rows.get(each.id))));
        }
        return pairs;
    }

    /** As {@link #pairs}, for the last numbers of the ranges that show their keys. */
    List<Pair> pairsOfLastKeys(AccountHistory accounts, Sequence sequence, List<Range> ranges)
            throws SQLException {
        Map<Account, Range> byAccount = new LinkedHashMap<>();
        ranges.forEach(range -> byAccount.put(lastAccount(range, "", ""), range));
        List<Pair> pairs = new ArrayList<>();
        for (Pair pair : pairs(List.copyOf(byAccount.keySet()))) {
            Range range = requireNonNull(byAccount.get(pair.account));
            Document row = pair.row;
            NumberTexts texts =
                    new NumberTexts(accounts, sequence, range.series(), table.shape().storesText());
            if (row != null && hasLastNumber(row, range, texts)) {
                String date = Objects.toString(row.date(), "");
                pairs.add(
                        pair(
                                lastAccount(range, requireNonNull(row.number()), date),
                                pair.key,
                                row));
            } else {
                pairs.add(new Pair(pair.account, pair.key, row, false));
            }
        }
        return pairs;
    }

    private static boolean hasLastNumber(Document row, Range range, NumberTexts texts)
            throws SQLException {
        String value = row.number();
        if (value == null || !range.admits(row.date())) {
            return false;
        }
        String expected = texts.valueOf(range, range.last());
        try {
            return expected != null
                    ? expected.stripTrailing().equals(value)
                    : Objects.equals(texts.numberOf(value), range.last());
        } catch (SQLException e) {
            if (!SqlStates.isDenied(e)) {
                throw e;
            }
            return false;
        }
    }

    private static Account lastAccount(Range range, String code, String date) {
        return new Account(
                range.sequence(),
                range.series(),
                range.periodStart(),
                range.last(),
                code,
                range.lastKey(),
                date,
                "settled",
                range.drawnMillis(),
                Long.MAX_VALUE);
    }

    Pair pair(Account account, RowKey key, @Nullable Document row) {
        return new Pair(account, key, row, row != null && account.isOn(row, table));
    }
}
