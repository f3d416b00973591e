package io.nextval.server.cli.documents;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the rows that are older than a sequence's accounts out of a {@link DocumentMerge}. None of
 * them could move a counter, so leaving them out cannot lead to a number twice. One thread.
 */
final class OldRows implements Documents.Sink {
    private final FirstAccounts first;
    private final Predicate<Document> isPassed;
    private final boolean moves;
    private final Consumer<Document> to;
    private long count;
    private String example = "";

    /**
     * Creates the filter.
     *
     * @param isPassed whether a counter with accounts has left a document's number behind
     * @param moves false for a reconciliation, which gives accounts to the rows of any skipped
     *     range that {@code nextval attach} has not recorded
     */
    OldRows(
            FirstAccounts first,
            Predicate<Document> isPassed,
            boolean moves,
            Consumer<Document> to) {
        this.first = first;
        this.isPassed = isPassed;
        this.moves = moves;
        this.to = to;
    }

    /** The old document of an export passes, because it brings its key back. */
    @Override
    public void document(Document document) {
        if (document.table() != Document.EXPORT
                && (first.isTakenOver(document, moves)
                        || (first.precedesAccounts(document) && isPassed.test(document)))) {
            add(document.where());
        } else {
            to.accept(document);
        }
    }

    @Override
    public boolean foreignCode(String where, String series, int day, String code, String key) {
        return addIf(first.isOldText(series, day), where);
    }

    @Override
    public boolean foreignRow(ForeignRow row) {
        return addIf(first.isOldRow(row, false), row.where());
    }

    private boolean addIf(boolean isOld, String where) {
        if (isOld) {
            add(where);
        }
        return isOld;
    }

    private void add(String where) {
        example = count++ == 0 ? where : example;
    }

    List<String> remarks() {
        return count == 0
                ? List.of()
                : List.of(
                        String.format(
                                Locale.ROOT,
                                "rows from before their counter's first account, which change nothing: %,d, such as %s",
                                count,
                                example));
    }
}
