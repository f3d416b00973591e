package io.nextval.server.cli;

import io.nextval.server.cli.backup.Definitions;
import io.nextval.server.cli.reconcile.CounterColumns;
import io.nextval.server.cli.reconcile.PairFile;
import io.nextval.server.cli.reconcile.Reconciler;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;
import io.nextval.sql.Parser;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code nextval reconcile}: loads the idempotency keys of an application's table into a sequence.
 */
@Command(
        name = "reconcile",
        description = {
            "Load idempotency keys and their numbers from CSV into a sequence.",
            "Use it after a restore or a migration. number_for then returns the loaded"
                    + " number for each key, and the account of that number is settled. If any"
                    + " pair conflicts, nothing is loaded. Loading the same file again changes"
                    + " nothing. Requires a superuser."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:All pairs were loaded, or --dry-run found no conflict.",
            "1:There are conflicts, or a request to the cluster failed.",
            "2:Invalid arguments, an unknown sequence, or an invalid file.",
            ConnectionOptions.EXIT_HELP
        })
final class ReconcileCommand implements Callable<Integer> {
    private static final int CONFLICTS_SHOWN_MAX = 100;

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = "--sequence",
            required = true,
            paramLabel = "NAME",
            description = "Name of the sequence, in SQL syntax.")
    private String sequence = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "FILE",
            description =
                    "CSV file to load, or - for standard input. Without a header row, the"
                            + " key is the first column.")
    private Path from = Path.of("");

    @Option(
            names = "--key-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the keys: a header name, or a position starting at 1."
                            + " Default: key.")
    private @Nullable String keyColumn;

    @Option(
            names = "--number-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the numbers: a header name, or a position starting at 1."
                            + " Default: number.")
    private @Nullable String numberColumn;

    @Option(
            names = "--code-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the formatted numbers that nextcode returned, instead of --number-column.")
    private @Nullable String codeColumn;

    @Option(
            names = "--series-column",
            paramLabel = "COLUMN",
            description = "Column of the series, for a sequence WITH SERIES. Default: series.")
    private @Nullable String seriesColumn;

    @Option(
            names = "--date-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the documents' dates, as in 2026-03-31, for a sequence with PER or a date in its FORMAT. Default: on_date or date.")
    private @Nullable String dateColumn;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of a file that is not UTF-8 or UTF-16, such as" + " windows-1252.")
    private @Nullable Charset encoding;

    @Option(names = "--dry-run", description = "Check for conflicts without writing anything.")
    private boolean dryRun;

    ReconcileCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        if (codeColumn != null && numberColumn != null) {
            throw usage("--code-column replaces --number-column; give only one of them");
        }
        PairFile file =
                new PairFile(
                        from.toString().equals("-") ? "standard input" : from.toString(),
                        keyColumn,
                        numberColumn,
                        new CounterColumns(seriesColumn, dateColumn, codeColumn));
        read(file);
        String password = passwords.get("Password: ", streams, environment);
        try (Connection cluster = connection.connect(password, environment)) {
            QualifiedName name = name(cluster);
            SequenceDefinition definition = Definitions.of(cluster, name);
            if (definition == null) {
                throw usage(
                        "there is no sequence " + name.toSql() + "; restore or create it first");
            }
            Reconciler reconciler = new Reconciler(cluster, name, definition);
            file.warnings(definition.numbering()).forEach(streams.err()::println);
            List<String> conflicts = reconciler.check(file.resolve(definition.numbering()));
            if (!conflicts.isEmpty()) {
                conflicts.stream().limit(CONFLICTS_SHOWN_MAX).forEach(streams.err()::println);
                throw new StartupException(
                        StartupException.EXIT_FAILURE,
                        "nothing was loaded; conflicts: "
                                + conflicts.size()
                                + ". Correct or remove these rows, and run the command again");
            } else if (!dryRun) {
                reconciler.load();
            }
            streams.out()
                    .printf(
                            Locale.ROOT,
                            "%s: new keys %s: %d; already known: %d; rows without a number: %d%n",
                            name.toSql(),
                            dryRun ? "to load" : "loaded",
                            reconciler.unknown(),
                            reconciler.size() - reconciler.unknown(),
                            file.withoutNumber());
            return 0;
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())
                            ? "nothing was loaded: the user must be a superuser"
                            : "not all pairs were loaded: "
                                    + e.getMessage()
                                    + " ("
                                    + e.getSQLState()
                                    + "); run the command again",
                    e);
        }
    }

    private void read(PairFile file) throws IOException {
        if (from.toString().equals("-")) {
            file.read(streams.in());
            return;
        } else if (!Files.isReadable(from) || Files.isDirectory(from)) {
            throw usage("cannot read the file " + from + "; --from takes a CSV file");
        }
        try (BufferedReader in = TextFile.open(from, encoding)) {
            file.read(in);
        }
    }

    private QualifiedName name(Connection cluster) throws SQLException {
        try {
            QualifiedName name = Parser.sequenceName(sequence);
            return name.schema() == null
                    ? new QualifiedName(cluster.getSchema(), name.name())
                    : name;
        } catch (SqlException e) {
            throw usage("bad value for --sequence: " + e.getMessage());
        }
    }

    private static StartupException usage(String message) {
        return new StartupException(StartupException.EXIT_USAGE, message);
    }
}
