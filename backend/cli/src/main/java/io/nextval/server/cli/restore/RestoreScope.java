package io.nextval.server.cli.restore;

import io.nextval.rules.Per;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.live.LivePositions;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.ids.IdRepair;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which sequences of a dump a restore loads.
 *
 * @param selected those that the user has asked for
 * @param kept those that stay as they are, because the cluster has kept them
 */
public record RestoreScope(Predicate<QualifiedName> selected, Set<QualifiedName> kept) {

    /**
     * Decides the scope. A sequence does not count as kept if it would issue the number of one of
     * its documents, or a stored id: its data directories must then be old copies.
     *
     * @param candidates see {@code KeptSequences}
     * @throws StartupException if a sequence has documents, but is not selected
     */
    public static RestoreScope of(
            Connection cluster,
            Predicate<QualifiedName> selected,
            Set<QualifiedName> candidates,
            PositionSources sources)
            throws SQLException, IOException {
        DocumentSources documents = sources.documents();
        Set<QualifiedName> kept = new HashSet<>(candidates);
        for (QualifiedName name : documents.bySequence().keySet()) {
            if (!selected.test(name)) {
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        "sequence "
                                + name.toSql()
                                + " has documents, but --include, --exclude or --schema leaves it out; correct these options");
            } else if (kept.contains(name)
                    && mayRepeatDocumentNumber(cluster, name, documents.of(name), sources.margins().lostRows())) {
                requireRereadable(name, documents.of(name));
                kept.remove(name);
            }
        }
        for (QualifiedName name : candidates) {
            IdColumns ids = sources.idsOf(name);
            if (ids != null && selected.test(name) && new IdRepair(cluster, ids).mayRepeatStoredId(name)) {
                kept.remove(name);
            }
        }
        return new RestoreScope(selected, kept);
    }

    boolean loads(QualifiedName name) {
        return selected.test(name) && !kept.contains(name);
    }

    private static boolean mayRepeatDocumentNumber(
            Connection cluster, QualifiedName name, DocumentSources.Given given, boolean lostRows)
            throws SQLException, IOException {
        SequenceDefinition definition = Definitions.of(cluster, name);
        if (definition == null) {
            return true;
        }
        try (Documents documents = new Documents(lostRows)) {
            documents.read(given, definition, Purpose.RESTORE, () -> {});
            // The positions are read last, because the applications may be running.
            DumpPages.Sequence sequence = new DumpPages(cluster).sequences(name::equals).get(name);
            if (sequence == null) {
                return true;
            }
            Ahead ahead = new Ahead(LivePositions.read(cluster, sequence));
            KnownNames known = new KnownNames();
            ahead.positions.counters().keySet().forEach(counter -> known.add(counter.series(), ""));
            documents.resolve(known, ahead);
            return ahead.found;
        }
    }

    /** Looks for a document that the sequence has not reached. */
    private static final class Ahead implements Documents.Sink {
        final LivePositions positions;
        final Numbering numbering;
        final IntSummaryStatistics periods;
        boolean found;

        Ahead(LivePositions positions) {
            this.positions = positions;
            this.numbering = positions.definition().numbering();
            this.periods =
                    positions.counters().keySet().stream()
                            .mapToInt(counter -> numbering.periodStart(counter.day()))
                            .summaryStatistics();
        }

        /** A table may have rows of an earlier system, in periods before the first counter's. */
        @Override
        public void document(NumberedDocument document) {
            boolean isOld =
                    !document.id().isEmpty()
                            && periods.getCount() > 0
                            && numbering.periodStart(document.day()) < periods.getMin();
            found |=
                    !isOld
                            && positions.mayIssue(
                                    document.series(), document.day(), document.number());
        }

        /**
         * The sequence cannot issue such a text. But a later period may have a format that it
         * lacks, and so the restore must judge that row.
         */
        @Override
        public boolean foreignCode(String where, String series, int day, String code, String key) {
            found |=
                    numbering.per() != Per.NONE
                            && (day == Days.NONE || numbering.periodStart(day) > periods.getMax());
            return true;
        }
    }

    private static void requireRereadable(QualifiedName name, DocumentSources.Given given) {
        if (given.sources().stream().anyMatch(DocumentSource.Input.class::isInstance)) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "nothing was written: sequence "
                            + name.toSql()
                            + " of this cluster is behind its documents, so they must be read twice; give them as a file, not on standard input");
        }
    }
}
