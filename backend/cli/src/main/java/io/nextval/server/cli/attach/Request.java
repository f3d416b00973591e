package io.nextval.server.cli.attach;

import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The options of one run of {@code nextval attach}.
 *
 * @param passwordFile the file with the database's password; null if none was named
 * @param sequenceOptions clauses of CREATE SEQUENCE; null if there are none
 * @param switches the user's statement that every instance of the numbering has the key column
 * @param acceptsOldNumbers whether the faults of the old numbers are known to the user
 * @param patience how long a step may be blocked
 */
public record Request(
        InvoiceTable table,
        @Nullable Path passwordFile,
        @Nullable String sequenceOptions,
        boolean applies,
        boolean switches,
        boolean notifies,
        boolean acceptsOldNumbers,
        @Nullable Path migrationFile,
        @Nullable Path tableFile,
        Duration patience) {}
