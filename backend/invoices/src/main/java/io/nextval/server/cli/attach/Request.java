package io.nextval.server.cli.attach;

import io.nextval.numbering.ledger.Connector;
import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The options of one run of {@code nextval attach}.
 *
 * @param tables all of one sequence
 * @param cluster opens further connections to the cluster
 * @param sequenceOptions clauses of CREATE SEQUENCE; null if there are none
 * @param showsSql whether the output includes the statements and the table file
 * @param switches the user's statement that no numbering of a release before 0.9.0 runs
 * @param isStrict whether the guard must refuse other numbers; null for the default
 * @param accepted the findings that do not stop the run
 * @param takesOverAgain whether the numbers that others have given since a takeover become old
 * @param patience how long a step may be blocked
 */
public record Request(
        List<Table> tables,
        Connector cluster,
        @Nullable String sequenceOptions,
        boolean applies,
        boolean showsSql,
        boolean switches,
        boolean notifies,
        @Nullable Boolean isStrict,
        Accepted accepted,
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

    /**
     * The kinds of findings that the user has checked.
     *
     * @param constraints the names of constraints and indexes
     * @param outsideNumbers whether the rows outside {@code where} have numbers of their own
     * @param otherSequences whether no row can meet both {@code where} and that of another sequence
     * @param downtime whether a step may abort the application's transactions
     * @param beginImmediate whether the application's writers use SQLite's BEGIN IMMEDIATE
     * @param order whether the order of the waiting events is that of their inserts
     */
    public record Accepted(
            boolean oldNumbers,
            boolean triggers,
            List<String> constraints,
            boolean countersAhead,
            boolean outsideNumbers,
            boolean otherSequences,
            boolean downtime,
            boolean beginImmediate,
            boolean order) {}
}
