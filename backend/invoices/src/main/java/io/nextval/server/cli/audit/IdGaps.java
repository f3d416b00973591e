package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.UnnumberedRows;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Finds the tables that may have lost a row in the midst of a stretch of numbers. A table has lost
 * none if its rows in and around the stretch have consecutive ids. A gap proves nothing, because a
 * rollback leaves one too. One thread.
 */
final class IdGaps implements DocumentJoin.Visitor {
    private final List<UnnumberedRows> tables;
    private final long first;
    private final long last;
    private final List<Ids> idsOfTables = new ArrayList<>();

    /** The ids of one table, from its last row before the stretch to its first row after it. */
    private static final class Ids {
        final LongSummaryStatistics span = new LongSummaryStatistics();
        long rows;
        boolean isComplete;

        /** Takes a row that extends the span. */
        void add(String id) {
            rows++;
            Long value = integer(id);
            if (value != null) {
                span.accept(value);
            }
        }

        /** Takes a row that got its number later, or has none, and may fill a gap. */
        void fill(String id) {
            Long value = integer(id);
            if (value != null && value > span.getMin() && value < span.getMax()) {
                add(id);
            }
        }

        boolean areConsecutive() {
            return rows <= 1
                    || (span.getCount() == rows && span.getMax() - span.getMin() + 1 == rows);
        }

        private static @Nullable Long integer(String id) {
            try {
                return Long.valueOf(id);
            } catch (NumberFormatException e) {
                return null;
            }
        }
    }

    IdGaps(List<UnnumberedRows> tables, long first, long last) {
        this.tables = tables;
        this.first = first;
        this.last = last;
        tables.forEach(table -> idsOfTables.add(new Ids()));
    }

    /** Returns the names of those tables. */
    List<String> find(DocumentJoin join) {
        join.visit(this);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            Ids ids = idsOfTables.get(i);
            tables.get(i).waiting().forEach(row -> ids.fill(row.id()));
            if (!ids.areConsecutive()) {
                names.add(tables.get(i).source().name());
            }
        }
        return names;
    }

    @Override
    public void document(NumberedDocument row, @Nullable ReportedAccount account) {
        if (row.table() == NumberedDocument.EXPORT) {
            return;
        } else if (row.number() < first) {
            idsOfTables.set(row.table() - 1, new Ids());
        }
        Ids ids = idsOfTables.get(row.table() - 1);
        if (!ids.isComplete) {
            ids.add(row.id());
            ids.isComplete = row.number() > last;
        } else if (ids.span.getCount() > 1) {
            ids.fill(row.id());
        }
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        // Only the rows have ids.
    }

    @Override
    public void duplicate(NumberedDocument row, NumberedDocument earlier) {
        // The comparison reports it.
    }
}
