package io.nextval.server.cli.documents.merge;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.documents.Doubt;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.ranges.RangeDates;
import io.nextval.server.cli.documents.ranges.RangeKeys;
import io.nextval.server.cli.documents.ranges.SummarizedRange;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/**
 * Turns the comparison of one {@link SummarizedRange} into the conflicts and doubts of a {@link
 * DocumentMerge}. One thread.
 */
final class RangeMerge {
    private static final String OTHER_ROWS = "warning: run nextval audit, because ";

    private final SummarizedRange range;
    private final CounterFacts counter;
    private final ContinuationRule evidence;
    private final MergeSummary summary;
    private final String name;
    private final @Nullable Long documentBefore;

    RangeMerge(
            Numbering numbering,
            ReportedAccount account,
            CounterFacts counter,
            ContinuationRule evidence,
            MergeSummary summary) {
        this.counter = counter;
        this.evidence = evidence;
        this.summary = summary;
        range = new SummarizedRange(numbering, account);
        name =
                range.name()
                        + " of "
                        + evidence.shown(
                                CounterPositions.counter(
                                        numbering, account.series(), account.period()));
        documentBefore = counter.lastDocument;
    }

    /** Takes a document from within the range, and returns its conflict if it has one. */
    Optional<String> add(NumberedDocument document) {
        if (!range.add(document)) {
            return Optional.of("lies between two steps of " + range.name());
        }
        return document.state() == Account.State.VOID
                ? Optional.of("is settled in the sequence, and void here")
                : Optional.empty();
    }

    /** Compares the range, after its last document. */
    void end(KnownNames known, Objections objections) {
        counter.lastDocument = documentBefore;
        long missing = 0;
        for (int i = 0; i < range.size(); i++) {
            if (range.document(i) == null) {
                missing++;
                counter.lacks(range.number(i));
            } else {
                counter.lastDocument = range.number(i);
            }
        }
        summary.settledWithoutDocument += missing;
        if (missing < range.size()) {
            compareKeys(known, objections);
            compareDates();
        }
    }

    /** Another id is no reason to stop, because a lost document may have been entered again. */
    private void compareKeys(KnownNames known, Objections objections) {
        NumberedDocument last = range.document(range.size() - 1);
        if (range.compareKeys(known) != RangeKeys.Outcome.DIFFERENT
                && (last == null || !last.hasOtherKeyThan(range.summary().lastKey()))) {
            return;
        }
        String problem = name + " were drawn with other keys than their documents have";
        if (!known.hasRowKeys()
                || range.documents()
                        .allMatch(each -> !each.key().isEmpty() && !each.hasSerialIdAsKey())) {
            objections.conflict(problem + "; at least one key differs");
        } else if (summary.remarks.stream().noneMatch(remark -> remark.startsWith(OTHER_ROWS))) {
            summary.remarks.add(OTHER_ROWS + problem);
        }
    }

    private void compareDates() {
        RangeDates dates = range.compareDates();
        for (NumberedDocument document : range.documents().filter(dates::excludes).toList()) {
            summary.misdated++;
            counter.doubtDate(evidence.misdated(document, range.dates()));
        }
        if (dates.hasHiddenDifference()) {
            summary.misdated++;
            if (range.documents().anyMatch(evidence::dateSelectsPeriod)) {
                counter.doubtDate(
                        new Doubt(
                                Doubt.Kind.DATES,
                                name
                                        + " were drawn for other dates than their documents have; at least one date differs"));
            }
        }
    }
}
