package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.IdRange;
import io.nextval.server.cli.importing.source.MovableCounter;
import io.nextval.server.cli.importing.source.StoredIds;

import org.jspecify.annotations.Nullable;

/**
 * What one of several sources has under a sequence's name.
 *
 * @param origin the database or the file, without a password
 * @param ids null unless the source is a database in which the sequence has a known column
 * @param dumped the range of the ids in a dump's data; null if there is none
 * @param sqlName the quoted schema and name; null unless the source is a PostgreSQL database
 * @param counter null unless the source is a database in which the counter can be moved
 */
record Share(
        String origin,
        Finding finding,
        @Nullable StoredIds ids,
        @Nullable IdRange dumped,
        @Nullable String sqlName,
        @Nullable MovableCounter counter) {
    /** The description for the report. */
    String source() {
        return finding.source() + " in " + origin;
    }
}
