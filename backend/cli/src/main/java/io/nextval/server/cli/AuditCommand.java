package io.nextval.server.cli;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.ReportFormat;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.cli.audit.Audit;
import io.nextval.server.cli.audit.KeyOptions;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.files.PrivateFile;
import io.nextval.server.cli.options.CommonOptionsFirst;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DocumentOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code nextval audit}: prints the auditor's report, and compares it with an application's
 * documents.
 */
@Command(
        name = "audit",
        customSynopsis = {
            "nextval audit [--table-file=FILE]... [--sequence=NAME]",
            "         [--from=DATE] [--to=DATE] [--output=FILE] [OPTION]... [URL]"
        },
        modelTransformer = CommonOptionsFirst.class,
        description = {
            "Print the auditor's report on a sequence with accounts.",
            "The report has totals by series and period, and explains each open, void and"
                    + " skipped number. With --table-file or --documents, it also compares the accounts with the"
                    + " application's rows. Requires USAGE or SELECT on the sequence."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every document in the scope was checked, and there is no discrepancy.",
            "1:There are discrepancies, the audit could not decide something in the scope, or a request to the cluster failed.",
            "2:Invalid arguments, an unknown sequence, or unreadable documents.",
            "3:The command has run out of memory.",
            ConnectionOptions.EXIT_HELP
        })
final class AuditCommand implements Callable<Integer> {
    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = "--sequence",
            paramLabel = "NAME",
            description =
                    "Name of the sequence, in SQL syntax. Required unless a table's description or --documents has it.")
    private @Nullable String sequence;

    @Option(names = "--series", paramLabel = "NAME", description = "Report only this series.")
    private String series = "";

    @Option(
            names = "--from",
            paramLabel = "DATE",
            description = "Report only numbers of this date or later, as in 2026-04-01.")
    private @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "DATE",
            description = "Report only numbers of this date or earlier.")
    private @Nullable String to;

    @Option(
            names = "--time-zone",
            paramLabel = "NAME",
            description =
                    "Zone of the times in the report, and of the date of a number without"
                            + " on_date. For a sequence without a TIME ZONE, also of the timestamps in the documents. Default: the sequence's TIME ZONE, or UTC.")
    private @Nullable String zone;

    @Option(names = "--all", description = "List the settled numbers too.")
    private boolean all;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "text, csv or html. Default: by the extension of --output, or text.")
    private @Nullable ReportFormat format;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to FILE, readable only by you. Default: standard output.")
    private @Nullable Path output;

    @Mixin private DocumentOptions documents = new DocumentOptions();

    @Option(
            names = "--open-minutes",
            paramLabel = "N",
            description =
                    "With documents, a number that has been open for N minutes is a"
                            + " discrepancy. Default: 60.")
    private int openMinutes = 60;

    @Option(
            names = "--waiting-seconds",
            paramLabel = "N",
            description =
                    "The audit waits for the final rows of a described table that have no number."
                            + " They are discrepancies if the numbering makes no progress for N"
                            + " seconds; with 0, at once. Default: 120.")
    private int waitingSeconds = 120;

    @Option(
            names = "--accept-outside-numbers",
            description =
                    "State that the rows outside a table's where have numbers of their own, which this sequence may also give.")
    private boolean acceptsOutsideNumbers;

    @Option(
            names = "--ignore-keys",
            description =
                    "Compare no keys and no ids, for rows that have got new ones on purpose. The verdict says so.")
    private boolean ignoreKeys;

    @Option(
            names = "--key-prefix",
            paramLabel = "TEXT",
            description =
                    "What precedes a row's id in the keys of summarized numbers, as in invoice.code@shop, if no account shows it any more. Repeatable.")
    private List<String> keyPrefixes = new ArrayList<>();

    @Option(
            names = "--purged-up-to",
            paramLabel = "N",
            description =
                    "In an event log, any event up to number N may have been deleted, and no later one. Default: the events before the first one that remains in any table.")
    private @Nullable Long purgedUpTo;

    @Option(
            names = "--forget",
            description =
                    "If the audit of an event log passes, delete the accounts of the deleted events that precede all remaining ones. Requires --purged-up-to, and the owner of the sequence.")
    private boolean forgets;

    AuditCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        String problem = output == null ? "" : PrivateFile.problem(output);
        if (!problem.isEmpty()) {
            throw StartupException.usage("cannot write to " + output + ": " + problem);
        } else if (openMinutes < 0) {
            throw StartupException.usage(
                    "bad value '" + openMinutes + "' for --open-minutes; allowed: 0 or more");
        } else if (waitingSeconds < 0) {
            throw StartupException.usage(
                    "bad value '" + waitingSeconds + "' for --waiting-seconds; allowed: 0 or more");
        }
        try (Connection cluster =
                connection.connect(
                        passwords.get("Password: ", streams, environment), environment)) {
            QualifiedName name = documents.only(sequence, cluster.getSchema());
            DocumentSources.Given given =
                    documents
                            .sources(name, cluster.getSchema(), List.of(), streams, environment)
                            .of(name);
            checkOutput(given.sources());
            SequenceDefinition definition = definition(cluster, name);
            if ((forgets || purgedUpTo != null) && !given.areEventsOf(definition)) {
                throw StartupException.usage(
                        "--forget and --purged-up-to need the tables of an event log, with event-log = true, and an ascending sequence without periods");
            } else if (forgets && purgedUpTo == null) {
                throw StartupException.usage(
                        "--forget needs --purged-up-to N, because lost events before the remaining ones look like purged ones");
            } else if (forgets && (from != null || to != null)) {
                throw StartupException.usage(
                        "--forget needs an audit of the whole log; omit --from and --to");
            } else if (!series.isEmpty() && definition.numbering().series()) {
                requireSeries(cluster, name);
            }
            try (Audit audit =
                    new Audit(
                            cluster,
                            definition,
                            scope(name, definition.numbering()),
                            Duration.ofMinutes(openMinutes),
                            Duration.ofSeconds(waitingSeconds),
                            streams)) {
                AuditReport report =
                        audit.run(
                                zone == null ? given : given.inZone(zone),
                                new KeyOptions(ignoreKeys, keyPrefixes),
                                acceptsOutsideNumbers,
                                purgedUpTo);
                write(report, audit.now());
                if (!report.passed()) {
                    streams.warn("nextval: " + report.findings());
                } else if (forgets) {
                    forget(audit);
                }
                return report.passed() ? 0 : StartupException.EXIT_FAILURE;
            }
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the audit is incomplete: " + e.getMessage() + " (" + e.getSQLState() + ")",
                    e);
        }
    }

    private void forget(Audit audit) {
        try {
            Long upTo = audit.forget();
            streams.warn(
                    upTo == null
                            ? "nextval: nothing was forgotten, because no deleted event with an account precedes the remaining ones"
                            : "nextval: the accounts up to number "
                                    + upTo
                                    + " are forgotten, except for a summarized range that reaches further");
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the audit has passed, but --forget has failed: %s (%s). It requires the owner of the sequence, and NO PROTECTED"
                            .formatted(e.getMessage(), e.getSQLState()),
                    e);
        }
    }

    private void checkOutput(List<DocumentSource> sources) throws IOException {
        if (output == null) {
            return;
        } else if (format == null
                && output.toString().matches("(?i).*\\.(xlsx?|ods|pdf|docx?|json)")) {
            throw StartupException.usage(
                    "cannot write that kind of file; use .csv for a spreadsheet, or .html for printing");
        }
        for (DocumentSource source : sources) {
            if (source instanceof DocumentSource.File file
                    && Files.exists(output)
                    && Files.exists(file.path())
                    && Files.isSameFile(output, file.path())) {
                throw StartupException.usage(
                        "--output would overwrite the documents in "
                                + source.name()
                                + "; choose another file");
            }
        }
    }

    /** A mistyped series would give a clean report. */
    private void requireSeries(Connection cluster, QualifiedName name) throws SQLException {
        String sql =
                "SELECT 1 FROM nextval.series WHERE sequence_schema = ? AND sequence_name = ? AND series = ? LIMIT 1";
        if (!Jdbc.hasRow(cluster, sql, requireNonNull(name.schema()), name.name(), series)) {
            throw StartupException.usage(
                    "sequence "
                            + name.toSql()
                            + " has no series "
                            + LogText.quoted(series)
                            + "; series are compared exactly, and a report without --series lists them");
        }
    }

    private static SequenceDefinition definition(Connection cluster, QualifiedName name)
            throws SQLException {
        SequenceDefinition definition = Definitions.of(cluster, name);
        if (definition == null) {
            throw StartupException.usage("there is no sequence " + name.toSql());
        } else if (!definition.accounts()) {
            throw StartupException.usage(
                    "sequence "
                            + name.toSql()
                            + " keeps no accounts, so there is nothing to report; ALTER SEQUENCE "
                            + name.toSql()
                            + " WITH ACCOUNTS starts them");
        }
        // Without the privilege, the views are empty, which would look like a clean report.
        String sql = "SELECT has_sequence_privilege(?, 'USAGE, SELECT')";
        if (!Jdbc.query(cluster, sql, row -> row.next() && row.getBoolean(1), name.toSql())) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the audit requires USAGE or SELECT on sequence " + name.toSql());
        }
        return definition;
    }

    private ReportScope scope(QualifiedName name, Numbering numbering) {
        int first = day(from, "--from");
        int last = day(to, "--to");
        if (last != Days.NONE && last < first) {
            throw StartupException.usage("--to is before --from");
        } else if (!series.isEmpty() && !numbering.series()) {
            throw StartupException.usage("the sequence has no series; omit --series");
        }
        String id = zone != null ? zone : numbering.zone().isEmpty() ? "UTC" : numbering.zone();
        try {
            return new ReportScope(name, numbering, series, first, last, ZoneId.of(id), all);
        } catch (DateTimeException e) {
            throw StartupException.usage(
                    "unknown time zone '"
                            + id
                            + "'; give --time-zone a name such as Europe/Berlin");
        }
    }

    private static int day(@Nullable String text, String option) {
        try {
            return text == null ? Days.NONE : Days.parse(text, option, 0);
        } catch (SqlException e) {
            throw StartupException.usage(e.getMessage() + "; write it as 2026-03-31");
        }
    }

    private void write(AuditReport report, Instant now) throws SQLException, IOException {
        String file = String.valueOf(output).toLowerCase(Locale.ROOT);
        ReportFormat chosen =
                format != null
                        ? format
                        : file.endsWith(".csv")
                                ? ReportFormat.CSV
                                : file.endsWith(".html") || file.endsWith(".htm")
                                        ? ReportFormat.HTML
                                        : ReportFormat.TEXT;
        if (chosen == ReportFormat.CSV) {
            report.notes().forEach(streams::warn); // in the table, they are easy to miss
        }
        if (output != null) {
            PrivateFile.write(output, out -> report.write(chosen, now, out));
            return;
        }
        report.write(chosen, now, new BufferedWriter(streams.out()));
        if (streams.out().checkError()) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the report is incomplete: standard output is closed or full");
        }
    }
}
