package io.nextval.server.cli;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.KeptSequences;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.cli.documents.merge.RestoreVerdict;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.importing.DumpLoader;
import io.nextval.server.cli.importing.DumpScript;
import io.nextval.server.cli.importing.ImportOptions;
import io.nextval.server.cli.importing.Importer;
import io.nextval.server.cli.importing.Outcome;
import io.nextval.server.cli.importing.Report;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cli.options.AcceptOption;
import io.nextval.server.cli.options.ChangesOption;
import io.nextval.server.cli.options.CommonOptionsFirst;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DocumentOptions;
import io.nextval.server.cli.options.IdFileOption;
import io.nextval.server.cli.options.MarginOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.restore.RenamedDump;
import io.nextval.server.cli.restore.RestorePlan;
import io.nextval.server.cli.restore.RestoreScope;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NameFilter;
import io.nextval.server.text.TextFile;
import io.nextval.sql.error.SqlState;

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
        customSynopsis =
                "nextval restore --dump=FILE [--table-file=FILE]... [--id-file=FILE]... [--lost-rows]%n         [--dry-run] [OPTION]... [URL]",
        modelTransformer = CommonOptionsFirst.class,
        description = {
            "Restore a dump into a new cluster, or lost sequences into a running one.",
            "A sequence continues directly after the documents that you name. Any other"
                    + " sequence skips a margin beyond the dump and its stored ids. Stop the old cluster first, and"
                    + " the applications that store documents. A sequence that this cluster has kept since the dump stays as it is. Requires a superuser."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The dump was restored, or --dry-run found no problem.",
            "1:A sequence needs a --margin, the documents have conflicts or doubts, the dump is empty or dated in the future, or the restore is incomplete. It is safe to run it"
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

    @Mixin private DocumentOptions documents = new DocumentOptions();
    @Mixin private IdFileOption idFiles = new IdFileOption();
    @Mixin private MarginOptions margins = new MarginOptions();
    @Mixin private AcceptOption accept = new AcceptOption();
    @Mixin private ChangesOption changes = new ChangesOption();

    @Option(
            names = "--schema",
            split = ",",
            paramLabel = "NAME",
            description = "Restore only the sequences of these schemas.")
    private List<String> schemas = new ArrayList<>();

    @Option(
            names = "--include",
            split = ",",
            paramLabel = "PATTERN",
            description =
                    "Restore only sequences whose name, without its schema, matches. * matches any text, ? any character.")
    private List<String> include = new ArrayList<>();

    @Option(
            names = "--exclude",
            split = ",",
            paramLabel = "PATTERN",
            description = "Skip sequences whose name, without its schema, matches.")
    private List<String> exclude = new ArrayList<>();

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
        if (dumps.size() != 1) {
            throw StartupException.usage("name one dump, with --dump FILE");
        }
        Path from = dumps.get(0);
        MarginRule rule = margins.rule();
        if (!Files.isReadable(from) || Files.isDirectory(from)) {
            throw StartupException.usage(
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
            try (BufferedReader text = TextFile.open(dump)) {
                var unused = text.read(); // names the cause if the file is not text
            }
            throw StartupException.usage(
                    from
                            + " is not a file that nextval dump has written; nextval import reads the dumps of other databases");
        }
        SequenceChanges newer = changes.read();
        IdColumns ids = idFiles.read(documents.login(streams, environment), rule.lostRows(), newer);
        return restore(
                dump,
                positions.renamed(newer::newName),
                new PositionSources(sources, ids, rule),
                newer);
    }

    private int restore(
            Path file, DumpPositions positions, PositionSources sources, SequenceChanges newer)
            throws IOException, SQLException {
        String password = passwords.get("Password: ", streams, environment);
        DumpSource dump = RenamedDump.of(new DumpScript(file, null), newer);
        String clusterId = DumpMarks.clusterId(file, null);
        NameFilter names = new NameFilter(include, exclude);
        try (Connection first = connection.connect(password, environment)) {
            requireSuperuser(first);
            RestoreScope scope =
                    RestoreScope.of(
                            first,
                            name ->
                                    names.test(name.name())
                                            && (schemas.isEmpty()
                                                    || schemas.contains(name.schema())),
                            KeptSequences.find(first, dump, clusterId, positions),
                            sources);
            try (RecordSpool statements = new RecordSpool();
                    RestorePlan plan = new RestorePlan(positions, sources, scope, Instant.now())) {
                plan.write(dump, newer, statements);
                if (plan.isEmpty()) {
                    throw new StartupException(
                            StartupException.EXIT_FAILURE,
                            "nothing was written: the dump has no sequence, so it was probably taken of an empty cluster after the loss. Use an earlier dump. To load only its users and schemas, run nextval import");
                } else if (!plan.selectsAny()
                        && !(include.isEmpty() && exclude.isEmpty() && schemas.isEmpty())) {
                    throw StartupException.usage(
                            "nothing was written: --include, --exclude and --schema select no sequence of the dump. A pattern matches the name without its schema");
                }
                plan.requireReachable(first);
                plan.report().forEach(streams::report);
                streams.out().println();
                List<Outcome> outcomes =
                        DumpLoader.load(
                                statements,
                                clusterId,
                                scope.kept(),
                                schemas,
                                new ReadOptions(names, ReadOptions.COLUMN_NAMES, true),
                                () -> connection.connect(password, environment),
                                new ImportOptions(0, 0, dryRun).withReason(plan.reason()));
                new Report(streams.out()).print(outcomes, Report.Format.TEXT);
                int exitCode = conclude(outcomes, plan, first, clusterId);
                if (dryRun) {
                    streams.err().println("Dry run: nothing was written.");
                }
                return exitCode;
            }
        }
    }

    /** A dump is read several times, which a pipe does not allow. */
    private static Path rereadable(Path from) throws IOException {
        if (Files.isRegularFile(from)) {
            return from;
        }
        try (BufferedReader in = TextFile.open(from)) {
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

    /** Prints the verdict, and returns the exit code. */
    private int conclude(
            List<Outcome> outcomes, RestorePlan plan, Connection cluster, String clusterId)
            throws SQLException {
        if (has(outcomes, Outcome.Kind.WITHHELD)) {
            streams.err()
                    .println(
                            "A cluster in use does not get users or privileges from the dump. Unless they were removed on purpose, create or grant them again.");
        }
        if (has(outcomes, Outcome.Kind.FAILED) || has(outcomes, Outcome.Kind.NOT_TRIED)) {
            streams.err()
                    .println(
                            "Verdict: action is needed. The restore "
                                    + (dryRun ? "would be" : "is")
                                    + " incomplete. Correct the cause that the table shows, and run the same command again.");
            return StartupException.EXIT_FAILURE;
        }
        RestoreVerdict verdict = plan.verdict(cluster, dryRun);
        if (!KeptSequences.isCluster(cluster, clusterId)) {
            verdict.assumeNoChanges("the dump");
        }
        if (plan.mayLoseKeys()) {
            verdict.require(
                    DumpMarks.LOST_KEYS.formatted("this dump was taken")
                            + " This does not apply to sequences with documents.");
        }
        if (Importer.skipsInNewCounters(outcomes)) {
            verdict.requireEndOfSkip("this dump was taken");
        }
        streams.out().println();
        verdict.lines().forEach(streams::report);
        return verdict.isFailure() ? StartupException.EXIT_FAILURE : 0;
    }

    private static boolean has(List<Outcome> outcomes, Outcome.Kind kind) {
        return outcomes.stream().anyMatch(outcome -> outcome.kind() == kind);
    }
}
