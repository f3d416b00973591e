package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.sql.model.SequenceDefinition;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Keeps the rows that are older than a sequence's accounts out of a {@link DocumentMerge}. None of
 * them could move a counter, so leaving them out cannot lead to a number twice. One thread.
 */
final class OldRows implements Documents.Sink {
    private final FirstAccounts first;
    private final SequenceDefinition definition;
    private final boolean moves;
    private final Consumer<NumberedDocument> to;
    private long count;
    private String example = "";

    /**
     * Creates the filter.
     *
     * @param moves false for a reconciliation, which gives accounts to the rows of any skipped
     *     range that {@code nextval attach} has not recorded
     */
    OldRows(
            FirstAccounts first,
            SequenceDefinition definition,
            boolean moves,
            Consumer<NumberedDocument> to) {
        this.first = first;
        this.definition = definition;
        this.moves = moves;
        this.to = to;
    }

    /** The old document of an export passes, because it brings its key back. */
    @Override
    public void document(NumberedDocument document) {
        if (document.table() != NumberedDocument.EXPORT
                && definition.accounts()
                && isOld(document)) {
            add(document.where());
        } else {
            to.accept(document);
        }
    }

    /** A restore moves a counter without accounts past a row that merely seems old. */
    private boolean isOld(NumberedDocument row) {
        return moves
                ? first.isOld(row)
                : first.isTakenOver(row)
                        || first.precedesAccounts(row)
                        || (!first.knowsCounterOf(row) && first.seemsOld(row));
    }

    @Override
    public boolean foreignCode(String where, String series, int day, String code, String key) {
        return addIf(first.isOldText(series, day), where);
    }

    @Override
    public boolean foreignRow(ForeignRow row) {
        return addIf(first.canLeaveOut(row), row.where());
    }

    @Override
    public boolean leavesOutUnplaced(ForeignRow row) {
        return addIf(first.ageOf(row) == FirstAccounts.Age.OLD, row.where());
    }

    @Override
    public boolean leavesOutOfOtherSequence(ForeignRow row) {
        return !first.mayHaveNewerFormat(row.day()) || first.canLeaveOut(row);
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
