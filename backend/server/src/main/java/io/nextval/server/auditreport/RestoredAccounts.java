package io.nextval.server.auditreport;

import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * What a report says about accounts that no draw has created. They were copied from documents, so
 * their agreement with those documents proves nothing. It says nothing if there are none. One
 * thread.
 */
final class RestoredAccounts {
    private final ReportScope scope;
    private final ReportTable table;
    private @Nullable Run run;
    private long numbers;

    /** Such accounts that follow each other in one counter. */
    private record Run(ReportedAccount first, long last, long count) {}

    RestoredAccounts(ReportScope scope, RowStore rows) {
        this.scope = scope;
        table = new ReportTable("restored", "Numbers whose accounts come from documents", rows);
    }

    /** Takes each account in the scope, in order. */
    void add(ReportedAccount account) {
        boolean restored = account.isRestored() && account.state() != Account.State.SKIPPED;
        if (run != null && !(restored && run.first().isOfCounter(account))) {
            end();
        }
        if (restored) {
            numbers += account.count();
            run =
                    run == null
                            ? new Run(account, account.last(), account.count())
                            : new Run(run.first(), account.last(), run.count() + account.count());
        }
    }

    private void end() {
        Run ended = run;
        run = null;
        if (ended != null) {
            ReportedAccount first = ended.first();
            Map<Column, String> row = AuditReport.counter(scope, first.series(), first.period());
            row.put(Column.NUMBER, Long.toString(first.number()));
            row.put(Column.LAST_NUMBER, Long.toString(ended.last()));
            row.put(Column.COUNT, Long.toString(ended.count()));
            row.put(Column.ENDED_BY, first.endedBy());
            row.put(Column.ENDED_AT, scope.time(first.endedMillis()));
            table.add(row);
        }
    }

    /** The table, after the last account. */
    ReportTable table() {
        end();
        return table;
    }

    /** The sentence of the verdict; empty if there are no such accounts. */
    String describe() {
        return numbers == 0
                ? ""
                : " The accounts of "
                        + Counts.of(numbers, "number")
                        + " come from documents, as after a restore, and not from draws.";
    }

    List<String> notes() {
        return numbers == 0
                ? List.of()
                : List.of(
                        "The cluster has no record of the draw of "
                                + Counts.of(numbers, "number")
                                + ". A restore, a recovery or a reconciliation has added such accounts from the application's documents, or a user has settled or voided a skipped number. Their agreement with those documents is no independent evidence.");
    }
}
