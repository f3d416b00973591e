package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.backup.position.Margin;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What the operator has given a restore or a recovery to decide where sequences continue.
 *
 * @param ids null without an id file
 */
public record PositionSources(
        DocumentSources documents, @Nullable IdColumns ids, MarginRule margins) {

    /** The id columns, if they include those of this sequence. */
    public @Nullable IdColumns idsOf(QualifiedName name) {
        return ids != null && ids.has(name) ? ids : null;
    }

    /** Returns a sequence's comment with the mark of the ranges that the id files show. */
    public @Nullable String marked(QualifiedName name, @Nullable String comment) {
        return ids != null && ids.hasRanges(name)
                ? ids.mark(name, comment).replaceIn(comment)
                : comment;
    }

    /** Whether a database of the id files has the record of a range of this sequence. */
    private boolean showRanges(QualifiedName name) {
        return ids != null && ids.hasRanges(name);
    }

    /**
     * Notes a sequence whose margin the user must choose. If it has ranges, a margin for many
     * sequences does not cover them, and neither does an id file that lacks a database.
     */
    public void check(
            QualifiedName name,
            @Nullable String comment,
            MarginRule.Known known,
            Margin margin,
            MissingMargins missing) {
        RangeMark mark = RangeMark.of(comment);
        boolean lacksDatabase = mark != null && (ids == null || !ids.cover(name, mark));
        boolean isChosen = margins.chosenFor().containsKey(name);
        if (showRanges(name)) {
            missing.addRecorded(name, isChosen, lacksDatabase);
        }
        if (lacksDatabase && !isChosen) {
            missing.addRanged(name);
            return;
        } else if (showRanges(name)) {
            missing.checkRanged(name, known, margin);
        }
        missing.check(name, known, margin, idsOf(name) != null);
    }

    /** Returns the margin of a sequence whose documents are given. */
    public Margin afterDocuments(QualifiedName name, MarginRule.Known known) {
        List<DescribedTable> log = documents.of(name).eventTables();
        if (log.isEmpty()) {
            refuseExportOfLog(name, known.definition());
            return margins.afterDocuments(name, known);
        }
        long room = log.stream().mapToLong(table -> room(table, known)).min().orElseThrow();
        return margins.afterEvents(name, known, room);
    }

    /** An export has no guard that shows a log, so a short age of the summaries stands for one. */
    private void refuseExportOfLog(QualifiedName name, SequenceDefinition sequence) {
        long minutes = TimeUnit.SECONDS.toMinutes(sequence.summarizeAfterSeconds());
        boolean mayBeLog =
                !sequence.numbering().hasCounters()
                        && minutes > 0
                        && minutes <= TimeUnit.DAYS.toMinutes(1);
        if (mayBeLog
                && !documents.of(name).sources().stream()
                        .allMatch(DescribedTable.class::isInstance)) {
            throw StartupException.usage(
                    "sequence %s is summarized within a day, so it may be an event log whose newest events are deleted. Give its tables with --table-file"
                            .formatted(name.toSql()));
        }
    }

    private static long room(DescribedTable table, MarginRule.Known known) {
        ColumnRange column = table.readNumberRange();
        long increment = known.definition().increment();
        return (increment > 0 ? column.greatest() : column.least())
                .subtract(BigInteger.valueOf(known.position()))
                .divide(BigInteger.valueOf(increment))
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    /** The margin of the counters for which the documents of a sequence are no evidence. */
    public long withoutEvidence(QualifiedName name, MarginRule.Known known, Margin afterDocuments) {
        return documents.of(name).eventTables().isEmpty()
                ? margins.withoutEvidence(name, known)
                : afterDocuments.values();
    }

    /**
     * Refuses a sequence that does not exist, or that has both documents and ids.
     *
     * @param place where the sequences come from, such as "the dump"
     * @param ifRenamed the remedy for a sequence that has another name there
     */
    public void requireKnown(Set<QualifiedName> existing, String place, String ifRenamed) {
        documents.requireKnown(existing::contains, place, ifRenamed);
        margins.requireKnown(existing::contains, place);
        if (ids != null) {
            ids.requireKnown(existing, place);
        }
        for (QualifiedName name : documents.bySequence().keySet()) {
            if (idsOf(name) != null) {
                throw StartupException.usage(
                        "sequence "
                                + name.toSql()
                                + " has both documents and id columns; give only one of them, and exclude it from a pattern of the id file");
            }
        }
    }
}
