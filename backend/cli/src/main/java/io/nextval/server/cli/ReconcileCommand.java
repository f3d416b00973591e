package io.nextval.server.cli;

import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.merge.DocumentMerge;
import io.nextval.server.cli.documents.merge.MergeSummary;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.ids.IdRepair;
import io.nextval.server.cli.options.AcceptOption;
import io.nextval.server.cli.options.CommonOptionsFirst;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DocumentOptions;
import io.nextval.server.cli.options.IdFileOption;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.config.StartupException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddAccounts;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code nextval reconcile}: loads the idempotency keys of an application's table into a sequence,
 * or moves sequences past their stored ids.
 */
@Command(
        name = "reconcile",
        customSynopsis =
                "nextval reconcile [--table-file=FILE]... [--id-file=FILE]...%n         [--documents=SEQUENCE=SOURCE]... [--dry-run] [OPTION]... [URL]",
        modelTransformer = CommonOptionsFirst.class,
        description = {
            "Load idempotency keys and their numbers from CSV or a database into a sequence.",
            "Use it after a restore or a migration. number_for then returns the loaded"
                    + " number for each key, and the account of that number is settled, unless"
                    + " its row has another state, or the numbering after the commit must announce it. If any"
                    + " pair conflicts, nothing is loaded. Loading the same file again changes"
                    + " nothing. Requires a superuser.",
            "With --id-file, it instead moves sequences forward, past the ids that the application has stored."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:All pairs were loaded, all sequences are past their ids, or --dry-run found no conflict.",
            "1:There are conflicts or doubts, or a request to the cluster failed.",
            "2:Invalid arguments, an unknown sequence, or an invalid file.",
            ConnectionOptions.EXIT_HELP
        })
final class ReconcileCommand implements Callable<Integer> {

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = "--sequence",
            paramLabel = "NAME",
            description =
                    "Name of the sequence, in SQL syntax. Required unless --documents, a table or --id-file has it.")
    private @Nullable String sequence;

    @Mixin private DocumentOptions documents = new DocumentOptions();
    @Mixin private IdFileOption idFiles = new IdFileOption();
    @Mixin private AcceptOption accept = new AcceptOption();

    @Option(names = "--dry-run", description = "Check for conflicts without writing anything.")
    private boolean dryRun;

    ReconcileCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        String password = passwords.get("Password: ", streams, environment);
        return idFiles.isGiven() ? reconcileIds(password) : reconcileKeys(password);
    }

    private int reconcileIds(@Nullable String password) throws IOException {
        if (sequence != null || documents.isGiven()) {
            throw StartupException.usage(
                    "--id-file names its own sequences and columns; reconcile a table or keys in a separate command");
        }
        IdColumns ids =
                IdColumns.of(
                        idFiles.sections(documents.login(streams, environment)),
                        false,
                        name -> name);
        try (Connection cluster = connection.connect(password, environment)) {
            new IdRepair(cluster, ids).run(dryRun, streams::report);
            return 0;
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "not all sequences were moved: %s (%s); correct the cause, and run the command again"
                            .formatted(e.getMessage(), e.getSQLState()),
                    e);
        }
    }

    private int reconcileKeys(@Nullable String password) throws IOException {
        try (Connection cluster = connection.connect(password, environment)) {
            QualifiedName name = documents.only(sequence, cluster.getSchema());
            DocumentSources sources =
                    documents.sources(
                            name, cluster.getSchema(), accept.values(), streams, environment);
            if (!sources.has(name)) {
                throw StartupException.usage(
                        "name the keys and their numbers with --documents SOURCE, or a table with --table-file FILE");
            }
            SequenceDefinition definition = Definitions.of(cluster, name);
            if (definition == null) {
                throw StartupException.usage(
                        "there is no sequence " + name.toSql() + "; restore or create it first");
            }
            try (DocumentMerge merge = new DocumentMerge(name, definition, Purpose.RECONCILE, "")) {
                CounterSettings settings = new LiveSequence(cluster, name, definition).read(merge);
                MergeSummary summary =
                        merge.merge(
                                sources.of(name),
                                new PositionRule(definition, settings, 0),
                                0,
                                false);
                summary.remarks().forEach(streams::warn);
                load(merge, new ClusterWriter(cluster));
                streams.report(summary.keys(name, dryRun));
                summary.announcements().forEach(streams::report);
            }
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

    /**
     * The cluster checks all accounts before the first is written; the merge has checked the keys.
     */
    private void load(DocumentMerge merge, ClusterWriter writer) throws SQLException, IOException {
        try {
            merge.writeTo(
                    record -> {
                        if (record instanceof AddAccounts accounts) {
                            AccountBatch batch = AccountBatch.unpack(accounts.packed());
                            writer.check(accounts.name(), batch.counter(), batch.entries());
                        }
                    });
        } catch (SQLException e) {
            if (!SqlState.UNIQUE_VIOLATION.equals(e.getSQLState())) {
                throw e;
            }
            throw new StartupException(
                    StartupException.EXIT_FAILURE, "nothing was loaded: " + e.getMessage(), e);
        }
        if (!dryRun) {
            merge.writeTo(writer);
        }
    }
}
