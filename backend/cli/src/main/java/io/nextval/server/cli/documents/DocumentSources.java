package io.nextval.server.cli.documents;

import io.nextval.server.config.StartupException;
import io.nextval.sql.QualifiedName;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The documents that a restore or a recovery was given.
 *
 * @param bySequence by names that have their schema
 * @param partial whether the documents may lack the last settled number of a counter
 */
public record DocumentSources(
        Map<QualifiedName, List<DocumentSource>> bySequence, boolean partial) {
    public static final DocumentSources NONE = new DocumentSources(Map.of(), false);

    public boolean has(QualifiedName name) {
        return bySequence.containsKey(name);
    }

    public List<DocumentSource> of(QualifiedName name) {
        return bySequence.getOrDefault(name, List.of());
    }

    /**
     * Refuses documents of a sequence that does not exist.
     *
     * @param place where the sequences come from, such as "the dump"
     */
    public void requireKnown(Predicate<QualifiedName> known, String place) {
        for (QualifiedName name : bySequence.keySet()) {
            if (!known.test(name)) {
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        place
                                + " has no sequence "
                                + name.toSql()
                                + ". Correct --documents; if the sequence is newer, omit it, and then create and reconcile it");
            }
        }
    }
}
