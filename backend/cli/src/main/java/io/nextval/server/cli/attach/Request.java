package io.nextval.server.cli.attach;

import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The options of one run of {@code nextval attach}.
 *
 * @param tables all of one sequence
 * @param sequenceOptions clauses of CREATE SEQUENCE; null if there are none
 * @param switches the user's statement that every instance of the numbering has the key column
 * @param isStrict whether the guard must refuse other numbers; null to leave that as it is
 * @param acceptsOldNumbers whether the faults of the old numbers are known to the user
 * @param takesOverAgain whether the numbers that others have given since a takeover become old
 * @param patience how long a step may be blocked
 */
public record Request(
        List<Table> tables,
        @Nullable String sequenceOptions,
        boolean applies,
        boolean switches,
        boolean notifies,
        @Nullable Boolean isStrict,
        boolean acceptsOldNumbers,
        boolean takesOverAgain,
        Duration patience) {

    /**
     * A table with its files. Each is null if none was named.
     *
     * @param passwordFile the file with the database's password
     */
    public record Table(
            InvoiceTable described,
            @Nullable Path passwordFile,
            @Nullable Path migrationFile,
            @Nullable Path tableFile) {}
}
