package io.nextval.server.cli;

import io.nextval.server.cli.backup.DumpMargin;
import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.DumpedSequences;
import io.nextval.server.cli.backup.KeptSequences;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.connect.Passwords;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.files.PrivateFile;
import io.nextval.server.cli.importing.Caps;
import io.nextval.server.cli.importing.DumpLoader;
import io.nextval.server.cli.importing.DumpScript;
import io.nextval.server.cli.importing.ImportOptions;
import io.nextval.server.cli.importing.Importer;
import io.nextval.server.cli.importing.Outcome;
import io.nextval.server.cli.importing.Remarks;
import io.nextval.server.cli.importing.Report;
import io.nextval.server.cli.importing.SeveralSources;
import io.nextval.server.cli.importing.SmallMargins;
import io.nextval.server.cli.importing.SourceRule;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.source.ImportFile;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cli.importing.source.Source;
import io.nextval.server.cli.options.CapsOption;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.options.PasswordPromptOption;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NameFilter;
import io.nextval.server.text.TextFile;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** {@code nextval import}: imports sequences and auto-increment columns from another database. */
@Command(
        name = "import",
        description = {
            "Import sequences and auto-increment columns from another database.",
            "The source is a PostgreSQL, MariaDB, MySQL, Oracle, H2 or Nextval"
                    + " database, or a SQL dump of one of these, SQL Server or DB2. The command"
                    + " never writes to the source and never moves a sequence backward."
                    + " Repeating an import changes nothing."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:All selected sequences were imported, or were already up to date.",
            "1:The source needs --caps or --margin, some sequences failed, --caps left some without a cap, --lift-caps found repeated ids, or the source could not be"
                    + " read. It is safe to run the import again.",
            "2:Invalid arguments, a missing driver, an unknown schema, or a file that is not"
                    + " SQL.",
            "4:Cannot connect to the source or to the cluster."
        })
final class ImportCommand implements Callable<Integer> {
    private static final String FROM_PASSWORD_VARIABLE = "NEXTVAL_FROM_PASSWORD";

    private final Streams streams;
    private final Map<String, String> environment;
    private @Nullable String emptyCluster;

    /** Why the import must only look for changes; see {@link SourceRule}. */
    private @Nullable String objection;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "URL|FILE",
            description =
                    "Source: a JDBC URL such as jdbc:postgresql://HOST/DATABASE, a SQL"
                            + " dump file, or a folder of migrations. Repeat it for several sources: each sequence then continues past all of them.")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--dialect",
            paramLabel = "NAME",
            description =
                    "SQL dialect of the dump: postgresql, mysql (also for MariaDB),"
                            + " oracle, sql_server, db2, h2 or standard. Default: detected from the"
                            + " file.")
    private @Nullable Dialect dialect;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of a dump without a byte-order mark, such as windows-1252. Default: the one that the dump declares, or UTF-8.")
    private @Nullable Charset encoding;

    @Option(
            names = "--from-user",
            paramLabel = "NAME",
            description = "User to connect to the source as.")
    private @Nullable String fromUser;

    @Option(
            names = "--from-password",
            converter = PasswordPromptOption.class,
            description =
                    "Prompt for the password of --from-user. By default the password"
                            + " comes from --from-password-file, then from NEXTVAL_FROM_PASSWORD.")
    private boolean askFromPassword;

    @Option(
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "Read the password of --from-user from the first line of FILE.")
    private @Nullable Path fromPasswordFile;

    @Option(
            names = "--driver-jar",
            split = ",",
            paramLabel = "JAR",
            description =
                    "JDBC driver of the source, and its dependencies. The PostgreSQL"
                            + " driver is included.")
    private List<Path> driverJars = new ArrayList<>();

    @Option(
            names = "--schema",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Source schemas to read. Default: the current schema of the"
                            + " connection, or all schemas of a dump.")
    private List<String> schemas = new ArrayList<>();

    @Option(
            names = "--include",
            split = ",",
            paramLabel = "PATTERN",
            description =
                    "Import only sequences whose name in the cluster matches. * matches"
                            + " any text, ? any character.")
    private List<String> include = new ArrayList<>();

    @Option(
            names = "--exclude",
            split = ",",
            paramLabel = "PATTERN",
            description = "Skip sequences whose name in the cluster matches.")
    private List<String> exclude = new ArrayList<>();

    @Option(
            names = "--margin",
            paramLabel = "N",
            description =
                    "Number of values that each sequence skips, to cover those that the"
                            + " source issues until its clients switch over. It is added to the --margin of a Nextval dump, or else to 1000."
                            + " 0 says that the source has stopped. A database needs that or --caps, whose default margin is 1000. Any other source needs a margin, except a Nextval dump of ids.")
    private @Nullable Long margin;

    @Mixin private CapsOption caps = new CapsOption();

    @Option(
            names = "--write-id-file",
            paramLabel = "FILE",
            description =
                    "Write the id file for a restore, with the columns that the import has found in the source databases. An existing file stays as it is.")
    private @Nullable Path idFile;

    @Option(
            names = "--cache",
            paramLabel = "N",
            description =
                    "CACHE option of the created sequences: 1 makes them strict, and more lets drivers cache them. By default, the counter of a column and a sequence with an increment above 1 get CACHE 1000 ORDER, and the others are strict. A sequence from Nextval keeps its kind.")
    private @Nullable Integer cache;

    @Option(
            names = "--no-columns",
            description =
                    "Use only the positions of the sequences; do not check their columns"
                            + " for higher values.")
    private boolean noColumns;

    @Option(
            names = "--assume-unused",
            description =
                    "Start the sequences of a script or of migrations at their first value, if the files give no position.")
    private boolean assumeUnused;

    @Option(
            names = "--column-names",
            paramLabel = "PATTERN",
            description =
                    "Sequence name for a column that has no named sequence in the source, with the"
                            + " placeholders {table} and {column}. Default: "
                            + ReadOptions.COLUMN_NAMES
                            + ".")
    private String columnNames = ReadOptions.COLUMN_NAMES;

    @Option(
            names = "--with-privileges",
            description =
                    "Also give a cluster that is in use the users, owners and privileges of a"
                            + " Nextval dump, even if they were dropped or revoked since. A cluster without sequences always gets them.")
    private boolean withPrivileges;

    @Option(
            names = "--dry-run",
            description =
                    "Print what would be done without writing anything. Works without a"
                            + " cluster.")
    private boolean dryRun;

    @Option(
            names = "--output",
            paramLabel = "FORMAT",
            description =
                    "Report format: text, csv, raw-csv or json. csv escapes text that a"
                            + " spreadsheet would run as a formula; raw-csv does not. Default:"
                            + " text.")
    private Report.Format output = Report.Format.TEXT;

    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "Target cluster and schema: " + ConnectionOptions.URL_HELP)
    private @Nullable String to;

    @Option(
            names = {"-U", "--user"},
            paramLabel = "NAME",
            description = "User to connect to the cluster as.")
    private @Nullable String user;

    @Mixin private PasswordOptions passwords = new PasswordOptions();

    ImportCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException {
        check();
        caps.check(from, margin, noColumns);
        if (!caps.isGiven() && !caps.lifts()) {
            boolean ofDatabase = from.stream().map(ImportFile::path).anyMatch(Objects::isNull);
            objection = SourceRule.objection(ofDatabase, margin);
        }
        if (from.size() > 1 || caps.isGiven() || idFile != null) {
            return importSeveral();
        }
        Path file = ImportFile.path(from.get(0));
        return file == null ? importDatabase() : importFile(file);
    }

    private int importSeveral() throws IOException, SQLException {
        refusePrivileges();
        List<Path> files = from.stream().map(ImportFile::path).filter(Objects::nonNull).toList();
        if (Set.copyOf(from).size() < from.size()) {
            throw StartupException.usage("--from names a source twice; name each one once");
        } else if (files.isEmpty()) {
            refuseFileOptions();
        } else if (files.size() == from.size()) {
            refuseDatabaseOptions(files.get(0));
        }
        String password = files.size() == from.size() ? null : sourcePassword();
        try (Connection cluster = open(target());
                SeveralSources sources = new SeveralSources(schemas, reading())) {
            for (String source : from) {
                Path file = ImportFile.path(source);
                if (file == null) {
                    sources.add(
                            new SourceDatabase(
                                    source, fromUser, password, fromPasswordFile, driverJars));
                } else {
                    sources.add(file.toString(), readAmongOthers(file));
                }
            }
            Caps statements = caps.begin(sources.origins());
            List<Outcome> outcomes = sources.write(cluster, writing(), statements);
            int code = print(from.size() > 1 ? "each source" : "the source", outcomes);
            sources.verdict().forEach(streams::warn);
            boolean allCapped = statements == null || caps.write(statements, dryRun, streams);
            if (idFile != null && Files.exists(idFile)) {
                streams.warn(idFile + " exists, and stays as it is. Add any new sequences to it.");
            } else if (idFile != null && !dryRun) {
                Files.write(idFile, sources.idFile(cluster), StandardOpenOption.CREATE_NEW);
            }
            return allCapped && !sources.hasOverrun() ? code : StartupException.EXIT_FAILURE;
        }
    }

    private Dump readAmongOthers(Path file) throws IOException {
        ImportFile source = new ImportFile(file, encoding, dialect);
        if (Files.isDirectory(file)) {
            return source.readFolder(!noColumns, streams);
        } else if (DumpMarks.isDump(file, encoding)) {
            throw SeveralSources.notAlone(file.toString());
        }
        try (InputStream in = new BufferedInputStream(TextFile.bytes(file))) {
            if (DumpMarks.begins(in, encoding)) { // from a pipe
                throw SeveralSources.notAlone(file.toString());
            }
            return source.read(in, !noColumns, streams);
        }
    }

    private void refuseDatabaseOptions(Path file) {
        if (fromUser != null
                || askFromPassword
                || fromPasswordFile != null
                || !driverJars.isEmpty()) {
            throw StartupException.usage(
                    "--from-user, --from-password, --from-password-file and"
                            + " --driver-jar apply only to a database, but --from names the file "
                            + file);
        }
    }

    private int importFile(Path file) throws IOException, SQLException {
        refuseDatabaseOptions(file);
        if (Files.isDirectory(file)) {
            Dump dump = new ImportFile(file, encoding, dialect).readFolder(!noColumns, streams);
            try (Connection cluster = open(target())) {
                return print(
                        file.toString(),
                        Importer.run(dump, schemas, reading(), cluster, writing()));
            }
        }
        if (DumpMarks.isDump(file, encoding)) {
            return load(file, encoding, file.toString());
        }

        try (InputStream in = new BufferedInputStream(TextFile.bytes(file))) {
            if (DumpMarks.begins(in, encoding)) { // from a pipe
                return load(
                        DumpMarks.spool(
                                TextFile.buffered(in, file.toString(), encoding), file.toString()),
                        null,
                        file.toString());
            }
            refusePrivileges();
            try (Connection cluster = open(target())) {
                Dump dump = new ImportFile(file, encoding, dialect).read(in, !noColumns, streams);
                return print(
                        file.toString(),
                        Importer.run(dump, schemas, reading(), cluster, writing()));
            }
        }
    }

    private int load(Path dump, @Nullable Charset charset, String name)
            throws IOException, SQLException {
        objection = null; // A dump has its own margin.
        Target target = target();
        DumpSource file = new DumpScript(dump, charset);
        String clusterId = DumpMarks.clusterId(dump, charset);
        DumpPositions positions = DumpPositions.read(dump, charset);
        Set<QualifiedName> kept;
        try (Connection cluster = open(target)) {
            kept =
                    positions == null
                            ? Set.of()
                            : KeptSequences.find(cluster, file, clusterId, positions);
        }
        boolean byRule = margin == null && positions != null && !positions.margin().isExact();
        Predicate<QualifiedName> loaded =
                each ->
                        !kept.contains(each)
                                && reading().wanted().test(each.name())
                                && (schemas.isEmpty() || schemas.contains(each.schema()));
        if (byRule && positions != null && positions.margin().values() == MarginRule.VALUES_MIN) {
            MarginRule.requireKnownAge(Duration.between(positions.taken(), Instant.now()));
        }
        DumpedSequences sequences = new DumpedSequences();
        file.read(DumpedSequences::needs, sequences::take);
        try (Connection cluster = open(target)) {
            sequences.refusalOfRanges(cluster, loaded).ifPresent(this::refuse);
        }
        if (byRule && positions != null) {
            MissingMargins missing = sequences.missingMargins(positions, loaded);
            if (!missing.isEmpty() && positions.mayBeRefused()) {
                refuse(missing.referToRestore());
            } else if (!missing.isEmpty()) {
                ("Action is needed if numbers were issued after this dump. Before clients resume, "
                                + missing.referToRestore())
                        .lines()
                        .forEach(streams::warn);
            }
        }
        ImportOptions options = writing(0, byRule, positions);
        List<Outcome> outcomes =
                DumpLoader.load(
                        file, clusterId, kept, schemas, reading(), () -> open(target), options);
        int code = print(name, outcomes);
        if (positions != null && (!byRule || positions.margin().values() < MarginRule.VALUES_MIN)) {
            SmallMargins.warnings(
                            positions,
                            PositionRule.sum(positions.margin().values(), options.margin()),
                            loaded)
                    .forEach(streams::warn);
        }
        if (byRule
                && positions != null
                && positions.margin().kind() == DumpMargin.Kind.INCOMPLETE) {
            streams.err().println(DumpMarks.ADDED_MARGIN + " The report shows the next values.");
        }
        if (!dryRun) {
            streams.err().println(DumpMarks.LOST_KEYS.formatted("this dump was taken"));
        }
        return code;
    }

    /** Stops an import before its first change. A dry run goes on, and says what would stop. */
    private void refuse(String reason) {
        if (!dryRun) {
            throw StartupException.ofLines(
                    StartupException.EXIT_FAILURE, "nothing was written: " + reason);
        }
        ("Without --dry-run, the import would stop: " + reason).lines().forEach(streams::warn);
    }

    private void refuseFileOptions() {
        if (dialect != null || encoding != null) {
            throw StartupException.usage(
                    "--dialect and --encoding apply only to a file, but --from is a URL");
        }
    }

    private int importDatabase() throws IOException, SQLException {
        refuseFileOptions();
        refusePrivileges();
        SourceDatabase source =
                new SourceDatabase(from.get(0), fromUser, sourcePassword(), driverJars);
        Target target = target();
        try (Connection database = source.connect();
                Connection cluster = open(target)) {
            List<Outcome> outcomes;
            try {
                if (objection != null && Source.of(database).isNextval()) {
                    // A dry run does not show whether keys and accounts would be added.
                    objection = null;
                    Optional.ofNullable(SourceRule.objection(false, margin))
                            .ifPresent(this::refuse);
                }
                outcomes = Importer.run(database, schemas, reading(), cluster, writing());
            } catch (SQLException e) {
                throw new StartupException(
                        StartupException.EXIT_FAILURE,
                        "nothing was written: " + source.words(e) + " (" + e.getSQLState() + ")",
                        e);
            }
            return print(source.shown(), outcomes);
        }
    }

    private void refusePrivileges() {
        if (withPrivileges) {
            throw StartupException.usage(
                    "--with-privileges applies only to a file that nextval dump has written");
        }
    }

    private ReadOptions reading() {
        return new ReadOptions(
                new NameFilter(include, exclude), columnNames, !noColumns, assumeUnused);
    }

    private ImportOptions writing() {
        return writing(MarginRule.VALUES_MIN, false, null);
    }

    private ImportOptions writing(
            long defaultMargin, boolean byRule, @Nullable DumpPositions dump) {
        return new ImportOptions(
                margin == null ? defaultMargin : margin,
                cache == null ? 0 : cache,
                dryRun || objection != null,
                withPrivileges,
                byRule,
                dump,
                caps.lifts(),
                ImportOptions.REASON);
    }

    private int print(String source, List<Outcome> outcomes) {
        if (objection != null && SourceRule.wouldChange(outcomes)) {
            refuse(objection);
        }
        new Report(streams.out()).print(outcomes, output);
        boolean countersRun = !caps.isGiven() && !caps.lifts() && (margin == null || margin > 0);
        Remarks.of(source, outcomes, dryRun, countersRun).forEach(streams.err()::println);
        Set<Outcome.Kind> failures = Set.of(Outcome.Kind.FAILED, Outcome.Kind.NOT_TRIED);
        return outcomes.stream().map(Outcome::kind).anyMatch(failures::contains)
                ? StartupException.EXIT_FAILURE
                : 0;
    }

    private void check() {
        if (margin != null && margin < 0) {
            throw bad("--margin", margin, "0 or more");
        }
        if (cache != null && cache < 1) {
            throw bad("--cache", cache, "1 or more");
        }
        if (idFile != null && from.stream().anyMatch(source -> ImportFile.path(source) != null)) {
            throw bad("--write-id-file", idFile, "only if every --from is a database");
        } else if (idFile != null && !PrivateFile.problem(idFile).isEmpty()) {
            throw bad("--write-id-file", idFile, "a file in a writable directory");
        }
        if (!columnNames.contains("{table}")) {
            throw bad(
                    "--column-names",
                    columnNames,
                    "a pattern that contains {table}, and optionally {column}");
        }
    }

    private static StartupException bad(String option, Object value, String allowed) {
        return StartupException.usage(
                "bad value '" + value + "' for " + option + "; allowed: " + allowed);
    }

    private @Nullable String sourcePassword() {
        return Passwords.get(
                askFromPassword,
                "Password of the source: ",
                fromPasswordFile,
                FROM_PASSWORD_VARIABLE,
                streams,
                environment);
    }

    private Target target() {
        String password = passwords.get("Password of the cluster: ", streams, environment);
        return Target.of(
                to == null ? environment.get(ConnectionOptions.URL_VARIABLE) : to, user, password);
    }

    /**
     * A dry run that names no cluster, and finds none, compares with an empty one in this process.
     */
    private Connection open(Target target) {
        try {
            if (emptyCluster == null) {
                return target.connect();
            }
            return DriverManager.getConnection(emptyCluster);
        } catch (SQLException e) {
            boolean named = to != null || environment.containsKey(ConnectionOptions.URL_VARIABLE);
            if (!dryRun
                    || named
                    || emptyCluster != null
                    || !SqlState.UNABLE_TO_CONNECT.equals(e.getSQLState())) {
                throw ConnectionOptions.connectionFailure(target, e);
            }
            streams.err()
                    .println(
                            "No cluster is reachable at "
                                    + Target.DEFAULT_URL
                                    + ", so the dry run assumes an empty one.");
            emptyCluster = "jdbc:nextval:mem:import-dry-run";
            return open(target);
        }
    }
}
