package io.nextval.server.cli.audit;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.documents.Document;
import io.nextval.server.command.Summary;
import io.nextval.server.monitoring.report.ReportedAccount;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A summarized range with the first document of each of its numbers, of which there are at most
 * {@link Summary#NUMBERS_MAX}. The numbers have the indexes 0 to {@code size() - 1}. One thread.
 */
final class RangeDocuments {
    private final ReportedAccount account;
    private final @Nullable Document[] documents;

    /** The sequence's increment when the range was summarized. */
    private final long step;

    RangeDocuments(ReportedAccount account) {
        this.account = account;
        documents = new @Nullable Document[Math.toIntExact(account.count())];
        long distance = account.last() - account.number();
        step =
                size() == 1
                        ? 1
                        : account.last() > account.number()
                                ? Long.divideUnsigned(distance, size() - 1L)
                                : -Long.divideUnsigned(-distance, size() - 1L);
    }

    ReportedAccount account() {
        return account;
    }

    Summary summary() {
        return requireNonNull(account.summary());
    }

    int size() {
        return documents.length;
    }

    long number(int index) {
        return account.number() + index * step;
    }

    /** Takes a document from within the range; false if it lies between two of its numbers. */
    boolean add(Document document) {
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
    @Nullable Document document(int index) {
        return documents[index];
    }

    Stream<Document> documents() {
        return Arrays.stream(documents).filter(Objects::nonNull);
    }

    boolean isComplete() {
        return documents().count() == size();
    }

    /** Whether a date lies between the earliest and the latest date of the range. */
    boolean spans(int day) {
        return summary().hasDates() && day >= summary().firstDay() && day <= summary().lastDay();
    }

    /** The range in a sentence, as in "the summarized numbers 1 to 500". */
    String name() {
        return size() == 1
                ? "the summarized number " + account.number()
                : "the summarized numbers " + account.number() + " to " + account.last();
    }
}
