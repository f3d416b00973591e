package io.nextval.server.cli.documents.ranges;

import static java.util.Objects.requireNonNull;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A summarized range with the first document of each of its numbers, of which there are at most
 * {@link Summary#NUMBERS_MAX}. Every command compares a summary through this class, {@link
 * RangeDates} and {@link RangeKeys}. The numbers have the indexes 0 to {@code size() - 1}. One
 * thread.
 */
public final class SummarizedRange {
    private final Numbering numbering;
    private final ReportedAccount account;
    private final @Nullable NumberedDocument[] documents;

    /** The sequence's increment when the range was summarized. */
    private final long step;

    public SummarizedRange(Numbering numbering, ReportedAccount account) {
        this.numbering = numbering;
        this.account = account;
        documents = new @Nullable NumberedDocument[Math.toIntExact(account.count())];
        long distance = account.last() - account.number();
        step =
                size() == 1
                        ? 1
                        : account.last() > account.number()
                                ? Long.divideUnsigned(distance, size() - 1L)
                                : -Long.divideUnsigned(-distance, size() - 1L);
    }

    public ReportedAccount account() {
        return account;
    }

    public Summary summary() {
        return requireNonNull(account.summary());
    }

    public int size() {
        return documents.length;
    }

    public long number(int index) {
        return account.number() + index * step;
    }

    /** Takes a document from within the range; false if it lies between two of its numbers. */
    public boolean add(NumberedDocument document) {
        long distance = document.number() - account.number();
        int index =
                (int)
                        (step > 0
                                ? Long.divideUnsigned(distance, step)
                                : Long.divideUnsigned(-distance, -step));
        if (number(index) != document.number()) {
            return false;
        }
        documents[index] = document;
        return true;
    }

    /** Null if the number has no document. */
    public @Nullable NumberedDocument document(int index) {
        return documents[index];
    }

    public Stream<NumberedDocument> documents() {
        return Arrays.stream(documents).filter(Objects::nonNull);
    }

    /** Compares the dates, after the last document. */
    public RangeDates compareDates() {
        return new RangeDates(numbering, this);
    }

    /** Compares the keys, after the last document. */
    public RangeKeys.Outcome compareKeys(KnownNames known) {
        return new RangeKeys(this, known).compare();
    }

    /** Whether a date lies between the earliest and the latest date of the range. */
    public boolean spans(int day) {
        return summary().hasDates() && day >= summary().firstDay() && day <= summary().lastDay();
    }

    /** The range in a sentence, as in "the summarized numbers 1 to 500". */
    public String name() {
        return size() == 1
                ? "the summarized number " + account.number()
                : "the summarized numbers " + account.number() + " to " + account.last();
    }

    /** The dates in a sentence. */
    public String dates() {
        return "a date from "
                + Days.text(summary().firstDay())
                + " to "
                + Days.text(summary().lastDay());
    }
}
