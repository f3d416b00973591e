package io.nextval.server.cli;

import io.nextval.server.cli.backup.Definitions;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.DocumentColumns;
import io.nextval.server.cli.documents.DocumentSource;
import io.nextval.server.cli.documents.DocumentTable;
import io.nextval.server.cli.documents.Reconciler;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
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
            "Load idempotency keys and their numbers from CSV or a database into a sequence.",
            "Use it after a restore or a migration. number_for then returns the loaded"
                    + " number for each key, and the account of that number is settled, unless"
                    + " its row has another state. If any"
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
            paramLabel = "SOURCE",
            description =
                    "CSV file to load, - for standard input, or a JDBC URL with --query."
                            + " Without a header row, the key is the first column.")
    private String from = "";

    @Mixin private ColumnOptions columns = new ColumnOptions();
    @Mixin private DatabaseOptions database = new DatabaseOptions();

    @Option(names = "--dry-run", description = "Check for conflicts without writing anything.")
    private boolean dryRun;

    ReconcileCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        DocumentColumns named = columns.columns();
        DocumentSource source =
                database.sources(List.of(from), columns.query(), streams, environment).get(0);
        try (DocumentTable table = new DocumentTable(source.name(), named, true)) {
            source.readInto(table);
            return load(table);
        }
    }

    private int load(DocumentTable file) throws IOException {
        String password = passwords.get("Password: ", streams, environment);
        try (Connection cluster = connection.connect(password, environment)) {
            QualifiedName name =
                    DatabaseOptions.sequence(sequence, cluster.getSchema(), "--sequence");
            SequenceDefinition definition = Definitions.of(cluster, name);
            if (definition == null) {
                throw DatabaseOptions.usage(
                        "there is no sequence " + name.toSql() + "; restore or create it first");
            }
            Reconciler reconciler = new Reconciler(cluster, name, definition);
            file.warnings(definition.numbering()).forEach(streams.err()::println);
            List<Document> documents = new ArrayList<>();
            file.resolve(definition.numbering(), documents::add);
            List<String> conflicts = reconciler.check(documents);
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
}
