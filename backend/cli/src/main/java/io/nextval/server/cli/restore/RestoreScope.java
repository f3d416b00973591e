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
 * The sequences of a dump that a restore loads: those that the user has selected, except those that
 * have survived in the cluster.
 *
 * @param selected accepts the sequences that --include, --exclude and --schema select
 * @param kept the sequences that have survived, which the restore leaves unchanged
 */
public record RestoreScope(Predicate<QualifiedName> selected, Set<QualifiedName> kept) {

    /**
     * Decides which sequences to keep. A sequence that seems to have survived may come from an old
     * copy of the data directories. If it could issue a number or an id that the application has
     * already stored, the restore loads it like a lost one.
     *
     * @param candidates the sequences that seem to have survived, according to {@code
     *     KeptSequences}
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
                throw StartupException.usage(
                        "sequence "
                                + name.toSql()
                                + " has documents, but --include, --exclude or --schema leaves it out; correct these options");
            } else if (kept.contains(name)
                    && mayRepeatDocumentNumber(
                            cluster, name, documents.of(name), sources.margins().lostRows())) {
                requireRereadable(name, documents.of(name));
                kept.remove(name);
            }
        }
        for (QualifiedName name : candidates) {
            IdColumns ids = sources.idsOf(name);
            if (ids != null
                    && selected.test(name)
                    && new IdRepair(cluster, ids).mayRepeatStoredId(name)) {
                kept.remove(name);
            }
        }
        return new RestoreScope(selected, kept);
    }

    boolean loads(QualifiedName name) {
        return selected.test(name) && !kept.contains(name);
    }

    /** Whether the sequence could issue a number that a document has; true if it is missing. */
    private static boolean mayRepeatDocumentNumber(
            Connection cluster, QualifiedName name, DocumentSources.Given given, boolean lostRows)
            throws SQLException, IOException {
        SequenceDefinition definition = Definitions.of(cluster, name);
        if (definition == null) {
            return true;
        }
        try (Documents documents = new Documents(lostRows)) {
            documents.read(given, definition, Purpose.RESTORE, () -> {});
            // Read the positions after the documents. Otherwise a document that a running
            // application creates in between would seem to be ahead of its counter.
            DumpPages.Sequence sequence = new DumpPages(cluster).sequences(name::equals).get(name);
            if (sequence == null) {
                return true;
            }
            RepeatSearch search = new RepeatSearch(LivePositions.read(cluster, sequence));
            KnownNames known = new KnownNames();
            search.positions
                    .counters()
                    .keySet()
                    .forEach(counter -> known.add(counter.series(), ""));
            documents.resolve(known, search);
            return search.found;
        }
    }

    /** Searches the documents for one whose number the sequence could issue again. */
    private static final class RepeatSearch implements Documents.Sink {
        final LivePositions positions;
        final Numbering numbering;
        final IntSummaryStatistics counterPeriods;
        boolean found;

        RepeatSearch(LivePositions positions) {
            this.positions = positions;
            this.numbering = positions.definition().numbering();
            this.counterPeriods =
                    positions.counters().keySet().stream()
                            .mapToInt(counter -> numbering.periodStart(counter.day()))
                            .summaryStatistics();
        }

        /**
         * Ignores a table's rows from periods before the sequence's first counter, because an
         * earlier system has numbered them.
         */
        @Override
        public void document(NumberedDocument document) {
            boolean isOfEarlierSystem =
                    !document.id().isEmpty()
                            && counterPeriods.getCount() > 0
                            && numbering.periodStart(document.day()) < counterPeriods.getMin();
            found |=
                    !isOfEarlierSystem
                            && positions.mayIssue(
                                    document.series(), document.day(), document.number());
        }

        /**
         * Takes a document whose number does not fit the sequence's format, and so cannot be issued
         * again. If the document is undated, or later than the last counter's period, the format
         * may have changed after this copy was made. The sequence is then not kept, so that the
         * restore examines the document.
         */
        @Override
        public boolean foreignCode(String where, String series, int day, String code, String key) {
            found |=
                    numbering.per() != Per.NONE
                            && (day == Days.NONE
                                    || numbering.periodStart(day) > counterPeriods.getMax());
            return true;
        }
    }

    /** Refuses documents on standard input, because the restore has to read them again. */
    private static void requireRereadable(QualifiedName name, DocumentSources.Given given) {
        if (given.sources().stream().anyMatch(DocumentSource.Input.class::isInstance)) {
            throw StartupException.usage(
                    "nothing was written: sequence "
                            + name.toSql()
                            + " of this cluster is behind its documents, so they must be read twice; give them as a file, not on standard input");
        }
    }
}
