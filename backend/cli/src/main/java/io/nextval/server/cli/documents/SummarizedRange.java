package io.nextval.server.cli.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.Summary;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.value.Grid;
import io.nextval.sql.Days;

import org.jspecify.annotations.Nullable;

/**
 * Compares one summarized range with its documents, which come in the order of the sequence, for a
 * {@link DocumentMerge}. A digest can be compared only if every number has a document with a date,
 * or with a key. One thread.
 */
final class SummarizedRange {
    private final ReportedAccount account;
    private final Summary summary;
    private final long step;

    /** The number after the last document; null at the end of the range. */
    private @Nullable Long next;

    private long documents;
    private long dates;
    private long dateDigest;
    private long keys;
    private long keyDigest;

    SummarizedRange(ReportedAccount account) {
        this.account = account;
        this.summary = requireNonNull(account.summary());
        this.next = account.number();
        long steps = account.count() - 1;
        long distance = account.last() - account.number();
        if (steps == 0) {
            this.step = 1;
        } else {
            this.step =
                    account.last() > account.number()
                            ? Long.divideUnsigned(distance, steps)
                            : -Long.divideUnsigned(-distance, steps);
        }
    }

    /** False if a number within the range lies between two of its steps. */
    boolean has(long number) {
        return new Grid(account.number(), step).has(number);
    }

    /** The first number after the documents so far; null if there is none. */
    @Nullable Long next() {
        return next;
    }

    /** Takes the document of a number that the range {@link #has}. */
    void add(Document document) {
        long number = document.number();
        next = number == account.last() ? null : (Long) (number + step);
        documents++;
        if (document.statedDay() != Days.NONE && !excludesDateOf(document)) {
            dates++;
            dateDigest += Summary.hashOfDate(number, document.statedDay());
        }
        if (!document.key().isEmpty()) {
            keys++;
            keyDigest += Summary.hashOfKey(number, document.key());
        }
    }

    /** How many numbers have no document so far. */
    long missing() {
        return account.count() - documents;
    }

    /** Whether the document's date lies outside those of the range. */
    boolean excludesDateOf(Document document) {
        int day = document.statedDay();
        return hasExactDates()
                && day != Days.NONE
                && (day < summary.firstDay() || day > summary.lastDay());
    }

    /** Whether a date differs, although {@link #excludesDateOf} found none. */
    boolean hasOtherDates() {
        return hasExactDates() && dates == account.count() && dateDigest != summary.dateDigest();
    }

    boolean hasOtherKeys() {
        Long known = summary.keyDigest();
        return known != null && keys == account.count() && keyDigest != known;
    }

    /** Accounts that were restored from bare texts have only the first day that fits. */
    private boolean hasExactDates() {
        return summary.hasDates()
                && (account.drawnMillis() != 0
                        || (summary.firstDay() != account.period()
                                && Days.date(summary.firstDay()).getDayOfMonth() != 1));
    }

    /** The numbers, as messages name them. */
    String numbers() {
        return "the summarized numbers " + account.number() + " to " + account.last();
    }

    /** The dates, as messages name them. */
    String dates() {
        return "a date from "
                + Days.text(summary.firstDay())
                + " to "
                + Days.text(summary.lastDay());
    }
}
