package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.Acceptance;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The documents that a command was given.
 *
 * @param bySequence by names that have their schema
 */
public record DocumentSources(Map<QualifiedName, Given> bySequence) {

    public static final DocumentSources NONE = new DocumentSources(Map.of());

    /** The documents of one sequence, and the doubts about them that the user accepts. */
    public record Given(
            List<DocumentSource> sources, DocumentColumns columns, Set<Acceptance> accepted) {
        /** The same documents, with a zone for their timestamps; see {@link DocumentColumns}. */
        public Given inZone(String id) {
            return new Given(sources, columns.inZone(id), accepted);
        }

        /** The described tables, if they are those of an event log; otherwise none. */
        public List<DescribedTable> eventTables() {
            return sources.stream()
                    .filter(DescribedTable.class::isInstance)
                    .map(DescribedTable.class::cast)
                    .filter(source -> source.table().isEventLog())
                    .toList();
        }

        /** Whether these are the events of a log whose lowest numbers are the oldest. */
        public boolean areEventsOf(SequenceDefinition sequence) {
            return !eventTables().isEmpty()
                    && sequence.accounts()
                    && sequence.increment() > 0
                    && !sequence.numbering().hasCounters();
        }
    }

    public boolean has(QualifiedName name) {
        return bySequence.containsKey(name);
    }

    public Given of(QualifiedName name) {
        return bySequence.getOrDefault(name, new Given(List.of(), DocumentColumns.USUAL, Set.of()));
    }

    /**
     * Refuses documents of a sequence that does not exist.
     *
     * @param place where the sequences come from, such as "the dump"
     * @param ifRenamed the remedy for a sequence that has another name there; %s is its new name
     */
    public void requireKnown(Predicate<QualifiedName> known, String place, String ifRenamed) {
        for (QualifiedName name : bySequence.keySet()) {
            if (!known.test(name)) {
                throw StartupException.usage(
                        place
                                + " has no sequence "
                                + name.toSql()
                                + ". Correct the name if it is misspelled. If the sequence was renamed, "
                                + ifRenamed.formatted(Identifier.quoteIfNeeded(name.name()))
                                + "; creating it anew would issue its numbers again. Only if it was created after "
                                + place
                                + ", write its CREATE SEQUENCE statement, and any later ALTER SEQUENCE, to a file, and add --changes FILE");
            }
        }
    }
}
