package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.position.Margin;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.server.cli.backup.position.RateNote;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.ids.IdEvidence;
import io.nextval.server.config.StartupException;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Applies the {@link MarginRule} and the stored ids to the sequences of a recovery.
 *
 * @param ends when the last surviving entry was written, by group
 * @param checks whether to ask for the margins that the user must choose
 */
record RecoveredMargins(
        PositionSources sources, Map<Integer, Instant> ends, Instant now, boolean checks) {

    /**
     * What was decided for one sequence.
     *
     * @param withoutEvidence the margin of the counters whose documents are archived
     * @param to where it continues if it has neither counters nor documents
     */
    record Decision(Margin margin, long withoutEvidence, @Nullable IdEvidence ids, Position to) {}

    /**
     * Decides the margin of a sequence.
     *
     * @param furthest the same sequence at the furthest position that the logs show
     */
    Decision decide(
            int group, SequenceInfo sequence, SequenceInfo furthest, MissingMargins missing) {
        QualifiedName name = RecoveredDocuments.nameOf(sequence);
        IdEvidence ids = ids(name, sequence, furthest);
        long last = ids == null ? furthest.lastValue() : ids.lastValue();
        boolean called = ids == null ? furthest.isCalled() : ids.called();
        Instant end = ends.getOrDefault(group, now);
        Rate counted = new Rate(sequence.drawnLastHour(), sequence.drawnLastDay());
        MarginRule.Known known =
                new MarginRule.Known(
                        sequence.definition(),
                        last,
                        called,
                        ids == null && sequence.sequenceUsage().keys() > 0,
                        RateNote.of(sequence.comment()).or(counted, end),
                        Duration.between(end, now),
                        0);
        MarginRule rule = sources.margins();
        boolean hasDocuments = sources.documents().has(name);
        Margin margin =
                hasDocuments
                        ? sources.afterDocuments(name, known)
                        : rule.of(name, known, ids == null ? null : ids.valuesLeft());
        if (checks) {
            sources.check(name, sequence.comment(), known, margin, missing);
        }
        // The merge of the documents adds their margin later.
        PositionRule move =
                new PositionRule(sequence.definition(), hasDocuments ? 0 : margin.values());
        return new Decision(
                margin,
                sources.withoutEvidence(name, known, margin),
                ids,
                move.recovered(last, called));
    }

    private @Nullable IdEvidence ids(
            QualifiedName name, SequenceInfo sequence, SequenceInfo furthest) {
        IdColumns columns = sources.idsOf(name);
        try {
            return columns == null
                    ? null
                    : columns.evidence(
                            name,
                            sequence.definition(),
                            sequence.comment(),
                            furthest.lastValue(),
                            furthest.isCalled());
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, "nothing was changed: " + e.getMessage(), e);
        }
    }
}
