package io.nextval.numbering.migration;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds a table that was numbered under inferred keys, and has got its own keys without {@code
 * nextval attach --switch}. A row that has lost its number would then draw a second one.
 * Thread-safe.
 *
 * <p>The evidence is a table without a guard whose latest numbers were drawn under the ids of their
 * rows, and none under a row's key. A table that passes is not checked again.
 */
public final class MissedSwitch {
    private static final int SAMPLE_ROWS = 32;

    private final DocumentTable table;
    private final Ledger ledger;
    private final Set<SequenceName> passed = ConcurrentHashMap.newKeySet();

    public MissedSwitch(DocumentTable table, Ledger ledger) {
        this.table = table;
        this.ledger = ledger;
    }

    /** Returns the reason why the due rows must not draw with their keys; null if they may. */
    public @Nullable SQLException refusal(SequenceName sequence, List<Document> due)
            throws SQLException {
        if (passed.contains(sequence) || due.stream().allMatch(row -> row.key() == null)) {
            return null;
        }
        InferredDraw evidence =
                evidence(sequence, table.numberedIfUnattached(due.get(0), SAMPLE_ROWS));
        if (evidence == null) {
            passed.add(sequence);
            return null;
        }
        return new SQLException(
                "the table was numbered without a key column (%s has the key %s), so a row may have drawn a number already. Run nextval attach --apply --switch. In MySQL and MariaDB, also grant this user TRIGGER on the table, so that it sees the guard; see docs/reference/attach.md#add-the-key-to-a-numbered-table"
                        .formatted(evidence.value(), evidence.account().key()),
                "55000");
    }

    private @Nullable InferredDraw evidence(SequenceName sequence, List<Document> numbered)
            throws SQLException {
        InferredDraw evidence = null;
        for (Document row : numbered) {
            for (Account account : accounts(sequence, row)) {
                if (row.key() != null && row.key().equals(RowKey.uuidOf(account.key()))) {
                    return null;
                }
                RowKey key = RowKey.inferred(account.key());
                InferredDraw draw = new InferredDraw(table, account, row);
                if (key != null
                        && !account.isVoid()
                        && key.id().equalsIgnoreCase(row.id().toString())
                        && draw.isOnRow()) {
                    evidence = draw;
                }
            }
        }
        return evidence;
    }

    private List<Account> accounts(SequenceName sequence, Document row) throws SQLException {
        String number = row.number();
        if (number == null || row.problem() != null) {
            return List.of();
        }
        List<Account> found =
                table.shape().storesText()
                        ? ledger.find(sequence, row.seriesOrEmpty(), number)
                        : List.of();
        return found.isEmpty() && number.matches("-?[0-9]{1,18}")
                ? ledger.find(sequence, row.seriesOrEmpty(), Long.valueOf(number))
                : found;
    }
}
