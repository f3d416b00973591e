package io.nextval.server.cli;

import io.nextval.server.cli.attach.Attachment;
import io.nextval.server.cli.attach.Request;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.options.ColumnOptions;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DatabaseLoginOptions;
import io.nextval.server.cli.options.DatabaseOptions;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval attach}: prepares a table and its sequence for the numbering after the commit. */
@Command(
        name = "attach",
        sortOptions = false,
        description = {
            "Prepare an existing table for gap-free numbers.",
            "It prints a migration with a key column, a guard trigger and indexes, the statements that"
                    + " continue the table's numbers, and the table file. It changes nothing without"
                    + " --apply. See docs/reference/attach.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Nothing is in doubt.",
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
                    "Clauses with which a missing sequence is created, such as PER YEAR FORMAT 'INV-{YYYY}-{N}'.")
    private @Nullable String sequenceOptions;

    @Option(
            names = "--apply",
            description =
                    "Run the migration and the statements for the cluster. You can repeat this.")
    private boolean applies;

    @Option(
            names = "--switch",
            description =
                    "State that every instance which numbers the table has key-column by now. This completes the switch of a running table.")
    private boolean switches;

    @Option(
            names = "--notify",
            description =
                    "Add a trigger that tells nextval number of each due row at once. It makes the commits of such rows wait for each other. PostgreSQL only.")
    private boolean notifies;

    @Option(
            names = "--accept-old-numbers",
            description =
                    "Do not exit with 1 for old gaps, duplicates, and texts that do not fit the format.")
    private boolean acceptsOldNumbers;

    @Option(
            names = "--migration-file",
            paramLabel = "FILE",
            description = "Also write the migration to FILE, unless it is empty.")
    private @Nullable Path migrationFile;

    @Option(
            names = "--write-table-file",
            paramLabel = "FILE",
            description = "With --apply, write the table file to FILE.")
    private @Nullable Path tableFile;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "Give up on a step that other transactions block for this long. Default: 60.")
    private int timeout = 60;

    private final Streams streams;
    private final Map<String, String> environment;

    /** That of the table file, or else that of the command line. */
    private @Nullable Path passwordFile;

    AttachCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        checkOptions();
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        InvoiceTable table = describedTable(target.schema());
        Request request =
                new Request(
                        table,
                        passwordFile,
                        sequenceOptions,
                        applies,
                        switches,
                        notifies,
                        acceptsOldNumbers,
                        migrationFile,
                        tableFile,
                        Duration.ofSeconds(timeout));
        try (Connection cluster = connect(target)) {
            return Attachment.run(request, cluster, streams);
        }
    }

    private static Connection connect(Target target) {
        try {
            return target.connect();
        } catch (SQLException e) {
            throw ConnectionOptions.connectionFailure(target, e);
        }
    }

    private void checkOptions() throws IOException {
        if (timeout < 1 || timeout > SECONDS_MAX) {
            throw DatabaseOptions.usage(
                    "bad value " + timeout + " for --timeout; allowed: 1 to 86400 seconds");
        } else if (tableFile != null && !applies) {
            throw DatabaseOptions.usage(
                    "--write-table-file requires --apply, because the file names the key column");
        }
        columns.check(tables);
        requireWritable(migrationFile, "--migration-file");
        requireWritable(tableFile, "--write-table-file");
        if (tableFile != null && Files.exists(tableFile)) {
            try {
                TableSettings unused = TableFile.read(tableFile);
            } catch (StartupException e) {
                throw DatabaseOptions.usage(
                        "--write-table-file would replace "
                                + tableFile
                                + ", which is no table file; name another file");
            }
        }
        if (migrationFile != null
                && Files.isRegularFile(migrationFile)
                && Files.size(migrationFile) > 0
                && !Attachment.isMigration(migrationFile)) {
            throw DatabaseOptions.usage(
                    "--migration-file would replace "
                            + migrationFile
                            + ", which this command has not written; name another file");
        }
    }

    private static void requireWritable(@Nullable Path file, String option) {
        Path directory = file == null ? null : file.toAbsolutePath().getParent();
        if (file != null
                && (directory == null
                        || Files.isDirectory(file)
                        || !Files.isDirectory(directory)
                        || !Files.isWritable(Files.exists(file) ? file : directory))) {
            throw DatabaseOptions.usage(
                    "cannot write "
                            + file
                            + "; give "
                            + option
                            + " a file in a writable directory");
        }
    }

    private InvoiceTable describedTable(String schema) {
        TableSettings.Login usual = login.login(streams, environment);
        List<InvoiceTable> described =
                columns.tables(
                        tables,
                        schema,
                        (url, user, own) -> {
                            passwordFile =
                                    own != null
                                            ? own
                                            : spec.findOption("--database-password-file")
                                                    .getValue();
                            return usual.at(url, user, own);
                        });
        if (described.size() != 1) {
            throw DatabaseOptions.usage(
                    "describe one table, with --table-file FILE or --table SEQUENCE=TABLE; see docs/reference/attach.md");
        }
        return described.get(0);
    }
}
