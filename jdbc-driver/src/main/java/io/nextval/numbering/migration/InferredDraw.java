package io.nextval.numbering.migration;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.Account;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A number that was drawn with an inferred key, such as {@code invoice.code@shop:42}, and the row
 * with the id 42. Other tables have the same ids, so the number may belong to one of them.
 *
 * @param row null if the table has no row with that id
 */
public record InferredDraw(DocumentTable table, Account account, @Nullable Document row) {

    /** Reads the rows on the primary. It leaves out void numbers, and those with other keys. */
    public static List<InferredDraw> of(DocumentTable table, List<Account> accounts)
            throws SQLException {
        List<InferredDraw> draws = new ArrayList<>();
        for (List<Account> batch : Batches.of(accounts)) {
            Map<Account, Object> ids = new LinkedHashMap<>();
            for (Account account : batch) {
                RowKey key = RowKey.inferred(account.key());
                Object id = key == null || account.isVoid() ? null : table.id(key.id());
                if (id != null) {
                    ids.put(account, id);
                }
            }
            Map<Object, Document> rows =
                    ids.isEmpty()
                            ? Map.of()
                            : table.read(List.copyOf(ids.values()), Freshness.PRIMARY);
            ids.forEach((account, id) -> draws.add(new InferredDraw(table, account, rows.get(id))));
        }
        return draws;
    }

    public RowKey key() {
        return requireNonNull(RowKey.inferred(account.key()));
    }

    /** The number as the table stores it. */
    public String value() {
        return account.value(table.shape().storesText());
    }

    /**
     * Whether the row has the number, which proves that the number was drawn for it. Each period
     * has the same bare numbers, so a bare number also needs the date of its draw.
     */
    public boolean isOnRow() {
        return row != null
                && row.isFinal()
                && account.isOn(row, table)
                && (account.periodStart().isEmpty()
                        || !account.value(false).equals(row.number())
                        || hasSameDate());
    }

    /** Whether the row has no number, and belongs to the number's series. */
    public boolean isAwaited() {
        return row != null && row.number() == null && account.isOfCounterOf(row, table);
    }

    /** False if the row and the account both have a date, and these differ. */
    public boolean hasSameDate() {
        LocalDate date = requireNonNull(row).date();
        return date == null || account.date().isEmpty() || account.date().equals(date.toString());
    }

    /** The row with the number, and with the date of the draw. */
    public Document numbered() {
        boolean hasDate = table.shape().dates() != Dates.NONE && !account.date().isEmpty();
        return requireNonNull(row)
                .numbered(value(), hasDate ? LocalDate.parse(account.date()) : row.date());
    }

    /** Describes the doubt about a row that {@link #isAwaited}, and how to store its number. */
    public String doubt() {
        return "a numbering without a key column has drawn %s for its id, with the key %s. If this row is that document, run in the database: %s;"
                .formatted(value(), account.key(), table.updateStatement(numbered()));
    }
}
