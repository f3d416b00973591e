package io.nextval.server.cli;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.DumpPages;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.RecordSpool;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.cli.importing.DumpLoader;
import io.nextval.server.cli.importing.DumpScript;
import io.nextval.server.cli.importing.ImportOptions;
import io.nextval.server.cli.importing.Importer;
import io.nextval.server.cli.importing.NameFilter;
import io.nextval.server.cli.importing.Outcome;
import io.nextval.server.cli.importing.ReadOptions;
import io.nextval.server.cli.importing.Report;
import io.nextval.server.cli.restore.RestorePlan;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval restore}: loads a dump, and decides where each sequence continues. */
@Command(
        name = "restore",
        description = {
            "Restore a dump into a new cluster.",
            "A sequence with --documents continues directly after its highest document, in"
                    + " every counter and with its keys, if the documents agree with the dump."
                    + " Other sequences skip a margin that"
                    + " follows from their rate and the dump's age. Stop the applications and the"
                    + " old cluster first. Requires a superuser."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The dump was restored, or --dry-run found no problem.",
            "1:The documents have conflicts or doubts, or the restore is incomplete. It is safe to run it"
                    + " again.",
            "2:Invalid arguments, a damaged dump, or unreadable documents.",
            ConnectionOptions.EXIT_HELP
        })
final class RestoreCommand implements Callable<Integer> {
    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = "--dump",
            paramLabel = "FILE",
            description = "File that nextval dump of any release has written. Required.")
    private List<Path> dumps = new ArrayList<>();

    /** The released spelling of {@code --dump}. */
    @Option(names = "--from", hidden = true)
    private List<Path> releasedDumps = new ArrayList<>();

    @Mixin private DocumentOptions documents = new DocumentOptions();
    @Mixin private AcceptOption accept = new AcceptOption();

    @Option(
            names = "--margin",
            paramLabel = "N",
            description =
                    "Number of values that each sequence without documents skips, in place"
                            + " of the estimate and of the dump's margin.")
    private @Nullable Long margin;

    @Option(
            names = "--dry-run",
            description = "Check the dump and the documents, and print what would be done.")
    private boolean dryRun;

    RestoreCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException {
        dumps.addAll(releasedDumps);
        if (dumps.size() != 1) {
            throw DatabaseOptions.usage("name one dump, with --dump FILE");
        }
        Path from = dumps.get(0);
        if (margin != null && margin < 0) {
            throw DatabaseOptions.usage(
                    "bad value '" + margin + "' for --margin; allowed: 0 or more");
        } else if (!Files.isReadable(from) || Files.isDirectory(from)) {
            throw DatabaseOptions.usage(
                    "cannot read the file "
                            + from
                            + "; --dump takes what nextval dump has written");
        }
        DocumentSources sources =
                documents.sources(null, "public", accept.values(), streams, environment);
        Path dump = rereadable(from);
        DumpPositions positions =
                DumpMarks.isDump(dump, null) ? DumpPositions.read(dump, null) : null;
        if (positions == null) {
            throw DatabaseOptions.usage(
                    from
                            + " is not a file that nextval dump has written; nextval import reads the dumps of other databases");
        }
        String password = passwords.get("Password: ", streams, environment);

        try (Connection first = connection.connect(password, environment);
                RecordSpool statements = new RecordSpool();
                RestorePlan plan = new RestorePlan(positions, sources, margin, Instant.now())) {
            requireSuperuser(first);
            plan.write(new DumpScript(dump, null), statements);
            plan.requireReachable(first);
            plan.report().forEach(streams::report);
            streams.out().println();
            ReadOptions everything =
                    new ReadOptions(
                            new NameFilter(List.of(), List.of()), ReadOptions.COLUMN_NAMES, true);
            return print(
                    DumpLoader.load(
                            statements,
                            DumpMarks.clusterId(dump, null),
                            List.of(),
                            everything,
                            () -> connection.connect(password, environment),
                            new ImportOptions(0, 0, dryRun)),
                    plan);
        }
    }

    /** A dump is read several times, which a pipe does not allow. */
    private static Path rereadable(Path from) throws IOException {
        if (Files.isRegularFile(from)) {
            return from;
        }
        try (BufferedReader in = TextFile.buffered(TextFile.bytes(from), from.toString())) {
            return DumpMarks.spool(in, from.toString());
        }
    }

    private static void requireSuperuser(Connection cluster) throws SQLException {
        try {
            var unused = new DumpPages(cluster).all("cluster");
        } catch (SQLException e) {
            if (!SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "nothing was written: the user must be a superuser",
                    e);
        }
    }

    private int print(List<Outcome> outcomes, RestorePlan plan) {
        new Report(streams.out()).print(outcomes, Report.Format.TEXT);
        boolean failed =
                outcomes.stream()
                        .anyMatch(
                                outcome ->
                                        outcome.kind() == Outcome.Kind.FAILED
                                                || outcome.kind() == Outcome.Kind.NOT_TRIED);
        if (plan.mayLoseKeys()) {
            streams.err()
                    .println(
                            DumpMarks.LOST_KEYS.formatted("this dump was taken")
                                    + " This does not apply to the keys in --documents.");
        }
        if (Importer.skipsInNewCounters(outcomes)) {
            streams.err().println(DumpMarks.NEW_COUNTERS.formatted("this dump was taken"));
        }
        if (outcomes.stream().anyMatch(outcome -> outcome.kind() == Outcome.Kind.WITHHELD)) {
            streams.err()
                    .println(
                            "The cluster was in use, so it lacks users or privileges of the dump; nextval import --with-privileges adds them.");
        }
        if (!failed) {
            streams.out().println();
            plan.verdict().lines().forEach(streams::report);
        }
        if (dryRun) {
            streams.err().println("Dry run: nothing was written.");
        } else if (failed) {
            streams.err()
                    .println(
                            "The restore is incomplete. Correct the cause, and run the same command again.");
        }
        return failed ? StartupException.EXIT_FAILURE : 0;
    }
}
