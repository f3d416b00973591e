package io.nextval.server.cli.documents;

import io.nextval.server.cli.documents.cells.Dates;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Decides whether a row that repeats a number is a second document or a line item. One thread.
 *
 * <p>The row is a second document unless there is evidence to the contrary. A shared key or id
 * alone is no such evidence, because a retry that stores a second document with the same key, or a
 * second database with the same ids, is exactly how two documents get one number. So the rows must
 * also name different items. The user's word replaces that evidence, but it does not outweigh a
 * cell in which the rows of one document cannot differ.
 */
final class RepeatedNumbers {
    private static final int SHOWN_MAX = 5;

    /** A document with more items than this is in doubt. */
    private static final int ITEMS_MAX = 100_000;

    private final Set<String> items = new HashSet<>();
    private final StringJoiner firstLineItems = new StringJoiner(", ");
    private @Nullable NumberedDocument current;
    private long lineItems;
    private long declaredOnly;

    /** Takes each further row of a number; the rows of one number come together. */
    @SuppressWarnings("ReferenceEquality")
    boolean isLineItem(NumberedDocument row, NumberedDocument first) {
        if (current != first) {
            current = first;
            items.clear();
            items.add(first.marks().item());
        }
        if (difference(row, first) != null) {
            return false;
        }
        boolean evident =
                !(row.key().isEmpty() && row.marks().id().isEmpty())
                        && items.size() < ITEMS_MAX
                        && items.add(row.marks().item());
        if (!evident && !row.marks().declared()) {
            return false;
        }
        declaredOnly += evident ? 0 : 1;
        if (lineItems++ < SHOWN_MAX) {
            firstLineItems.add(row.where());
        }
        return true;
    }

    /** Ends the sentence that an earlier row has the same number: the proof, or else the remedy. */
    static String explain(NumberedDocument row, NumberedDocument first) {
        String difference = difference(row, first);
        return difference != null
                ? difference
                : "; if the rows are line items of one document, add --line-items";
    }

    /** What proves that the rows are two documents; null if nothing does. */
    private static @Nullable String difference(NumberedDocument row, NumberedDocument first) {
        RowMarks one = row.marks();
        RowMarks other = first.marks();
        if (one.source() != other.source()) {
            return ", in another source";
        } else if (!one.id().equals(other.id())) {
            return ", with another id";
        } else if (!row.key().equals(first.key())) {
            return ", with another key";
        } else if (row.statedDay() != first.statedDay()
                || !Dates.withoutTime(one.date()).equals(Dates.withoutTime(other.date()))) {
            return ", with another date";
        } else if (row.key().isEmpty() && !one.date().equals(other.date())) {
            return ", with another date or time";
        } else if (!row.code().equals(first.code())) {
            return ", with another text";
        } else if (row.state() != first.state()) {
            return ", with another state";
        }
        return one.customer().equals(other.customer()) ? null : ", with another customer";
    }

    /** How many rows are line items only because the user has said so. */
    long declaredOnly() {
        return declaredOnly;
    }

    /** How many rows were taken for further line items; empty if none. */
    List<String> remarks() {
        return lineItems == 0
                ? List.of()
                : List.of(
                        "Rows that repeat a number, and count as line items of its document: "
                                + lineItems
                                + " ("
                                + firstLineItems
                                + (lineItems > SHOWN_MAX ? ", ...)" : ")"));
    }
}
