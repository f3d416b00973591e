package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.server.config.StartupException;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Judges the numbers that the tables have, before anything changes. One thread. */
record OldFaults(Request request, CounterComparison comparison, Findings findings) {
    private static final int SPELLINGS_MAX = 10;

    /**
     * Adds the findings of all tables together.
     *
     * @throws StartupException if a description is evidently wrong
     */
    void check(List<TablePlan> tables) throws SQLException {
        List<String> faults = new ArrayList<>(comparison.oldFaults());
        if (tables.stream().anyMatch(table -> !table.isTakenOver())) {
            faults.addAll(comparison.firstGaps());
        }
        for (TablePlan table : tables) {
            refuseWrongDescription(table.target(), table.counts());
            RowCounts counts = table.counts();
            if (counts.misdated > 0) {
                String note =
                        "old numbers of another period than their rows' dates: %d of %d. Check date-column, because it decides the period of each new number";
                table.findings().notes.add(note.formatted(counts.misdated, counts.fitting));
            }
            StateReport.leftOut(table.target())
                    .forEach(fault -> acceptable(table.findings(), fault));
            if (!request.accepted().oldNumbers() || !request.applies()) {
                table.reportIssuedElsewhere(table.counts());
            }
            if (!table.isTakenOver()) {
                checkSpellings(table);
            }
        }
        faults.forEach(fault -> acceptable(findings, fault));
        findings.notes.addAll(comparison.ofOtherTables());
        Request.Accepted accepted = request.accepted();
        for (String fault : comparison.outside()) {
            findings.add(
                    findings.doubts, fault, accepted.outsideNumbers(), "--accept-outside-numbers");
        }
        if (!tables.get(0).beginsSwitch()) {
            ahead(comparison.ahead(), accepted.countersAhead());
            boolean isFirst =
                    !tables.stream().allMatch(TablePlan::isAttached)
                            || (tables.stream().anyMatch(TablePlan::becomesStrict)
                                    && tables.stream().noneMatch(each -> each.counts().hasDrawn));
            ahead(comparison.leftAhead(isFirst), accepted.countersAhead());
        }
    }

    private void ahead(List<String> faults, boolean isAccepted) {
        faults.forEach(
                fault ->
                        findings.add(
                                findings.doubts, fault, isAccepted, "--accept-counters-ahead"));
    }

    private void acceptable(Findings to, String fault) {
        to.add(to.doubts, fault, request.accepted().oldNumbers(), "--accept-old-numbers");
    }

    private void refuseWrongDescription(TargetTable target, RowCounts counts) {
        Document blank = counts.blank;
        if (blank != null) {
            throw TargetTable.refusal(
                    target.described(),
                    "the row with the id %s has '%s' for a number. If that stands for no number, name it with placeholder, or set such rows to NULL"
                            .formatted(blank.id(), Objects.toString(blank.number(), "")));
        } else if (request.accepted().oldNumbers()) {
            return;
        } else if (counts.misdated > counts.fitting / 2) {
            throw TargetTable.refusal(
                    target.described(),
                    "most old numbers are of another period than their rows' dates, or these cannot be read. Check date-column. If it is right, add --accept-old-numbers");
        } else if (request.applies() && counts.fitting == 0 && counts.unfit > 0) {
            throw TargetTable.refusal(
                    target.described(),
                    comparison.unfit().get(0)
                            + ". If the new numbers are meant to differ from all old ones, add --accept-old-numbers");
        }
    }

    /** Each spelling has a counter of its own, so one would repeat the numbers of another. */
    private void checkSpellings(TablePlan table) throws SQLException {
        TargetTable target = table.target();
        String series = target.columns().series();
        if (series == null) {
            return;
        }
        String sql =
                "SELECT min(%1$s), max(%1$s)%2$s GROUP BY %3$s HAVING min(%1$s) <> max(%1$s) LIMIT "
                        .formatted(
                                target.dialect().spelling(series), target.numberedRows(), series);
        String pairs =
                target.session().rows(sql + SPELLINGS_MAX).stream()
                        .map(row -> row.get(0) + " and " + row.get(1))
                        .collect(Collectors.joining("; "));
        if (!pairs.isEmpty()) {
            String fault =
                    "the database takes these spellings for one series, but each would get its own counter: %s. Give the numbered rows of each series one spelling"
                            .formatted(pairs);
            Findings own = table.findings();
            own.add(own.harms, fault, request.accepted().oldNumbers(), "--accept-old-numbers");
        }
    }
}
