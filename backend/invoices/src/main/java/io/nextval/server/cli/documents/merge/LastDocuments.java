package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The last document of each of the few counters that were used latest, for the operator to compare
 * with the application. One thread.
 */
final class LastDocuments {

    private static final int SHOWN_MAX = 5;
    private static final Comparator<NumberedDocument> BY_DAY =
            Comparator.comparingInt(NumberedDocument::day);

    /** That of the current counter is last, and is kept whatever its date. */
    private final List<NumberedDocument> documents = new ArrayList<>();

    private @Nullable CounterChoice current;
    private long counters;

    /** Takes documents counter by counter, in the order of the sequence. */
    void add(CounterChoice counter, NumberedDocument document) {
        if (counter.equals(current)) {
            documents.set(documents.size() - 1, document);
            return;
        } else if (documents.size() > SHOWN_MAX) {
            documents.remove(Collections.min(documents, BY_DAY));
        }
        current = counter;
        counters++;
        documents.add(document);
    }

    /** Completes a sentence with the documents, and with the next numbers of their counters. */
    List<String> lines(String sentence, Continuation continuation) {
        List<String> lines = new ArrayList<>();
        if (counters == 0) {
            lines.add(sentence + ". It has no documents.");
        } else if (counters == 1) {
            lines.add(
                    sentence
                            + ", after "
                            + shown(documents.get(0))
                            + continuation.after(documents.get(0))
                            + ".");
        } else {
            lines.add(sentence + ", after:");
            documents.stream()
                    .sorted(BY_DAY.reversed())
                    .limit(SHOWN_MAX)
                    .forEach(
                            document ->
                                    lines.add(
                                            "  " + shown(document) + continuation.after(document)));
        }
        if (counters > SHOWN_MAX) {
            lines.add("  and the documents of further counters: " + (counters - SHOWN_MAX));
        }
        return lines;
    }

    private static String shown(NumberedDocument document) {
        return (document.code().isEmpty()
                        ? "number " + document.number()
                        : LogText.quoted(document.code()))
                + (document.series().isEmpty()
                        ? ""
                        : " of series " + LogText.quoted(document.series()))
                + (document.statedDay() == Days.NONE
                        ? ""
                        : ", dated " + Days.text(document.statedDay()));
    }
}
