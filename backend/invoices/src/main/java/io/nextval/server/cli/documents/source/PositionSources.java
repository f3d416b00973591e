package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.Set;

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
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        "sequence "
                                + name.toSql()
                                + " has both documents and id columns; give only one of them");
            }
        }
    }
}
