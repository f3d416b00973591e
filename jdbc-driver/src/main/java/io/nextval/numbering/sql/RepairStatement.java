package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.sql.columns.DateColumn;
import io.nextval.numbering.sql.columns.Literals;
import io.nextval.numbering.sql.columns.TableDescription;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;

/** Writes the statement with which an operator gives a held row its number and date. Stateless. */
final class RepairStatement {
    private RepairStatement() {}

    /**
     * @param touching see {@link NumberUpdates#touching}
     */
    static String of(SqlTable rows, Document row, String touching) {
        TableDescription table = rows.description();
        String number = requireNonNull(row.number());
        String product = rows.database().knownProduct();
        String date = dateAssignment(rows, row);
        return "UPDATE %s SET %s%s%s WHERE %s = %s AND %s"
                .formatted(
                        table.table(),
                        table.number()
                                .assignment(
                                        table.shape().storesText()
                                                ? Literals.text(number, product)
                                                : number),
                        date == null ? "" : ", " + date,
                        touching,
                        table.id().sql(),
                        Literals.id(row.id(), table.id().type(), product),
                        table.lacksNumber());
    }

    /** A timestamp keeps its time of day, unless the row is known to have another day. */
    private static @Nullable String dateAssignment(SqlTable rows, Document row) {
        DateColumn dates = rows.queries().dates();
        if (dates == null || row.date() == null) {
            return null;
        }
        try {
            Document now =
                    dates.hasInstants()
                            ? rows.read(List.of(row.id()), Freshness.PRIMARY).get(row.id())
                            : null;
            return now != null && row.date().equals(now.date())
                    ? null
                    : dates.assignment(row.date());
        } catch (SQLException e) {
            return null; // the next read reports the error
        }
    }
}
