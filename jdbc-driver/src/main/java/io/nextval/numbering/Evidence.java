package io.nextval.numbering;

import io.nextval.numbering.DocumentTable.Freshness;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the rows that the keys of accounts name. Thread-safe. */
final class Evidence {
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

    Evidence(DocumentTable table) {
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

    Pair pair(Account account, RowKey key, @Nullable Document row) {
        boolean isOnRow =
                row != null
                        && row.has(account.value(table.shape().storesText()), account.series())
                        && isOfTenant(account.sequence(), row);
        return new Pair(account, key, row, isOnRow);
    }

    boolean isOfTenant(SequenceName sequence, Document row) {
        return !table.sequence().hasTenant()
                || String.valueOf(row.tenant()).equals(table.sequence().tenantOf(sequence));
    }
}
