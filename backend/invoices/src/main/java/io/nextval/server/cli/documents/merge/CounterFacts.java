package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.documents.Doubt;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

/** What the records and the documents say about one counter. {@link ContinuationRule} judges it. */
final class CounterFacts {

    /** Where the records have it; null if they lack it. */
    @Nullable Position recorded;

    /** Where it continues. */
    Position position;

    int latestDay;
    boolean hasAccounts;
    boolean hasVoid;
    @Nullable Long forgotten;

    /** The last number that is settled, summarized, or open and not awaited by a row. */
    @Nullable Long lastInUse;

    @Nullable Long lastDocument;

    /** The first settled number without a document after one that has a document. */
    @Nullable Long hole;

    /** The first thing that is wrong with a document's number, and with a date. */
    @Nullable Doubt jump;

    @Nullable Doubt misdated;

    /** Whether the skipped range is written out of which the new accounts are cut. */
    boolean hasRange;

    /** Whether a document has moved the counter. */
    boolean moved;

    CounterFacts(Position position) {
        this.position = position;
    }

    /** Notes a settled number that is on no document. */
    void lacks(long number) {
        if (lastDocument != null && hole == null) {
            hole = number;
        }
    }

    /** Keeps the first doubt about a date. */
    void doubtDate(@Nullable Doubt doubt) {
        misdated = misdated != null ? misdated : doubt;
    }
}
