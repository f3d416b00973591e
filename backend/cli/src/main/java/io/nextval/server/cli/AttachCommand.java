package io.nextval.server.cli;

import io.nextval.server.cli.attach.Attachment;
import io.nextval.server.cli.attach.Request;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.options.ColumnOptions;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DatabaseLoginOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.options.TableOptions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableFile;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** {@code nextval attach}: prepares a table and its sequence for the numbering after the commit. */
@Command(
        name = "attach",
        sortOptions = false,
        description = {
            "Prepare the existing tables of a sequence for gap-free numbers.",
            "It adds a key column, a guard trigger and indexes, and continues the table's numbers."
                    + " Without --apply, it only reads, and prints its plan and its findings."
                    + " A finding stops --apply before its first change. See docs/reference/attach.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:There is no finding. The summary says what was checked.",
            "1:A finding needs attention, a step has failed, or a switch is not complete.",
            "2:An option, the table or the sequence is wrong. Nothing was changed.",
            "4:Cannot connect to the cluster or the database."
        })
final class AttachCommand implements Callable<Integer> {
    private static final int SECONDS_MAX = 86_400;

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();
    @Mixin private TableOptions tables = new TableOptions();
    @Mixin private ColumnOptions columns = new ColumnOptions();

    @Mixin private DatabaseLoginOptions login = new DatabaseLoginOptions();

    @Option(
            names = "--sequence-options",
            paramLabel = "SQL",
            description =
                    "Clauses with which a missing sequence is created, such as PER YEAR FORMAT 'INV-{YYYY}-{N}'. An event log needs none.")
    private @Nullable String sequenceOptions;

    @Option(
            names = "--apply",
            description =
                    "Run the migration and the statements for the cluster. You can repeat this.")
    private boolean applies;

    @Option(
            names = "--show-sql",
            description =
                    "Also print the migration, the statements for the cluster, the table file and the way back.")
    private boolean showsSql;

    @Option(
            names = "--strict-guard",
            negatable = true,
            description =
                    "A strict guard lets only the numbering and corrections store a number. With --no-strict-guard, the application may store its own numbers too. Default: a new guard is strict, and an existing guard keeps its mode.")
    private @Nullable Boolean isStrict;

    @Option(
            names = "--take-over-again",
            description =
                    "Accept as old the numbers that the application has given since the takeover, and move the counters past them.")
    private boolean takesOverAgain;

    @Option(
            names = "--switch",
            description =
                    "State that no numbering of a release before 0.9.0 serves the table any more. This gives keys to a table that was numbered without a key column.")
    private boolean switches;

    @Option(
            names = "--notify",
            description =
                    "Add a trigger that tells nextval number of each due row at once. It makes the commits of such rows wait for each other. PostgreSQL only.")
    private boolean notifies;

    @Option(
            names = "--accept-old-numbers",
            description =
                    "Accept old gaps, duplicates and texts that do not fit the format, and the states of the rows that get numbers.")
    private boolean acceptsOldNumbers;

    @Option(
            names = "--accept-triggers",
            description =
                    "Accept the triggers and rules that the findings name, after you have checked them.")
    private boolean acceptsTriggers;

    @Option(
            names = "--accept-constraint",
            paramLabel = "NAME",
            description = "Accept the finding about this constraint or index. Repeat it for each.")
    private List<String> acceptedConstraints = new ArrayList<>();

    @Option(
            names = "--accept-counters-ahead",
            description = "Accept the counters that are ahead of all the given tables.")
    private boolean acceptsCountersAhead;

    @Option(
            names = "--accept-outside-numbers",
            description =
                    "State that the rows outside where have numbers of their own, which this sequence may also give.")
    private boolean acceptsOutsideNumbers;

    @Option(
            names = "--accept-other-sequences",
            description =
                    "State that no row can meet both where and the condition of another sequence of the table.")
    private boolean acceptsOtherSequences;

    @Option(
            names = "--accept-downtime",
            description =
                    "Change a table of a Galera cluster, although that aborts its open transactions.")
    private boolean acceptsDowntime;

    @Option(
            names = "--accept-begin-immediate",
            description =
                    "State that the application begins each transaction that writes to SQLite with BEGIN IMMEDIATE.")
    private boolean acceptsBeginImmediate;

    @Option(
            names = "--accept-order",
            description =
                    "State that each new row of an event log sorts after all earlier ones, although no counter of the database ensures that.")
    private boolean acceptsOrder;

    @Option(
            names = "--migration-file",
            paramLabel = "FILE",
            description =
                    "Also write the migration to FILE, unless it is empty. Repeat it for each table.")
    private List<Path> migrationFiles = new ArrayList<>();

    @Option(
            names = "--write-table-file",
            paramLabel = "FILE",
            description = "With --apply, write the table file to FILE. Repeat it for each table.")
    private List<Path> tableFiles = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "Give up on a step that other transactions block for this long. Default: 60.")
    private int timeout = 60;

    private final Streams streams;
    private final Map<String, String> environment;

    AttachCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        checkOptions();
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        Request request =
                new Request(
                        describedTables(target.schema()),
                        target::connect,
                        sequenceOptions,
                        applies,
                        showsSql,
                        switches,
                        notifies,
                        isStrict,
                        new Request.Accepted(
                                acceptsOldNumbers,
                                acceptsTriggers,
                                acceptedConstraints,
                                acceptsCountersAhead,
                                acceptsOutsideNumbers,
                                acceptsOtherSequences,
                                acceptsDowntime,
                                acceptsBeginImmediate,
                                acceptsOrder),
                        takesOverAgain,
                        Duration.ofSeconds(timeout));
        try (Connection cluster = ConnectionOptions.connect(target)) {
            return Attachment.run(request, cluster, streams);
        }
    }

    private void checkOptions() throws IOException {
        if (timeout < 1 || timeout > SECONDS_MAX) {
            throw StartupException.usage(
                    "bad value " + timeout + " for --timeout; allowed: 1 to 86400 seconds");
        } else if (!tableFiles.isEmpty() && !applies) {
            throw StartupException.usage(
                    "--write-table-file requires --apply, because the file names the key column");
        }
        columns.check(tables);
        for (Path file : tableFiles) {
            requireWritable(file, "--write-table-file");
            try {
                TableSettings unused = Files.exists(file) ? TableFile.read(file) : null;
            } catch (StartupException e) {
                throw StartupException.usage(
                        "--write-table-file would replace "
                                + file
                                + ", which is no table file; name another file");
            }
        }
        for (Path file : migrationFiles) {
            requireWritable(file, "--migration-file");
            if (Files.isRegularFile(file)
                    && Files.size(file) > 0
                    && !Attachment.isMigration(file)) {
                throw StartupException.usage(
                        "--migration-file would replace "
                                + file
                                + ", which this command has not written; name another file");
            }
        }
    }

    private static void requireWritable(Path file, String option) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null
                || Files.isDirectory(file)
                || !Files.isDirectory(directory)
                || !Files.isWritable(Files.exists(file) ? file : directory)) {
            throw StartupException.usage(
                    "cannot write "
                            + file
                            + "; give "
                            + option
                            + " a file in a writable directory");
        }
    }

    private List<Request.Table> describedTables(String schema) {
        TableSettings.Login usual = login.login(streams, environment);
        List<@Nullable Path> passwordFiles = new ArrayList<>();
        List<InvoiceTable> described =
                columns.tables(
                        tables,
                        schema,
                        (url, user, own) -> {
                            passwordFiles.add(
                                    own != null
                                            ? own
                                            : spec.findOption("--database-password-file")
                                                    .getValue());
                            return usual.at(url, user, own);
                        });
        if (described.isEmpty()) {
            throw StartupException.usage(
                    "describe one table or more, with --table-file FILE or --table SEQUENCE=TABLE; see docs/reference/attach.md");
        }
        Set<List<String>> places = new HashSet<>();
        List<Request.Table> all = new ArrayList<>();
        for (int i = 0; i < described.size(); i++) {
            InvoiceTable table = described.get(i);
            if (!table.sequence().equals(described.get(0).sequence())) {
                throw StartupException.usage(
                        "%s has another sequence than %s; attach the tables of each sequence with a command of their own"
                                .formatted(table, described.get(0)));
            } else if (!places.add(
                    List.of(
                            table.database().url(),
                            String.valueOf(table.database().user()),
                            table.name()))) {
                throw StartupException.usage(
                        table
                                + " is described twice; write one description, and join the conditions with OR");
            }
            all.add(
                    new Request.Table(
                            table,
                            passwordFiles.get(i),
                            fileOf(i, described.size(), migrationFiles, "--migration-file"),
                            fileOf(i, described.size(), tableFiles, "--write-table-file")));
        }
        return all;
    }

    private static @Nullable Path fileOf(int table, int tables, List<Path> files, String option) {
        if (!files.isEmpty() && (files.size() != tables || Set.copyOf(files).size() != tables)) {
            throw StartupException.usage(
                    "give "
                            + option
                            + " once for each table, with different files, in the order of the tables");
        }
        return files.isEmpty() ? null : files.get(table);
    }
}
