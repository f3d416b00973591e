package io.nextval.server.cli.ids;

import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the section of an id file means in its PostgreSQL database.
 *
 * @param served the sequences that the section stands for; several may have one name in the cluster
 * @param others the remaining sequences of the database
 * @param named the columns that the section names, by the cluster's sequence, whether or not a
 *     sequence of the database fills them
 * @param problems one for each named column that is missing, and for each sequence that would have
 *     two names in the cluster
 */
public record ResolvedFile(
        List<Served> served,
        List<LocalSequence> others,
        Map<QualifiedName, List<LocalColumn>> named,
        List<StartupException> problems) {

    /**
     * A sequence of the database, and the cluster's sequence that stands for it.
     *
     * @param columns those that hold its ids: the ones that it fills, the one that owns it, and the
     *     ones that the file names
     * @param references the other columns that refer to these through foreign keys, directly or not
     */
    public record Served(
            QualifiedName clusterName,
            LocalSequence sequence,
            List<LocalColumn> columns,
            List<LocalColumn> references) {}

    /** Returns all sequences of the database. */
    List<LocalSequence> sequences() {
        return Stream.concat(served.stream().map(Served::sequence), others.stream()).toList();
    }
}
