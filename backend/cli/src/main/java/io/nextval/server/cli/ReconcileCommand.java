package io.nextval.server.cli;

import io.nextval.server.cli.backup.Definitions;
import io.nextval.server.cli.reconcile.Pair;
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

/** {@code nextval reconcile}: gives a sequence the keys that an application's table has. */
@Command(
        name = "reconcile",
        description = {
            "Load (key, number) pairs from CSV into a sequence, after a restore or a migration.",
            "Each key then gets its number from number_for, and its account is settled. If any pair conflicts, nothing is loaded. The same file again changes nothing."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all pairs are loaded",
            "1:there are conflicts, or the cluster failed",
            "2:wrong usage, no such sequence, or a file that cannot be understood",
            "4:no connection: no node answers, or none lets this user in"
        })
final class ReconcileCommand implements Callable<Integer> {
    private static final int CONFLICTS_SHOWN_MAX = 100;

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private SuperuserOptions connection = new SuperuserOptions();

    @Option(
            names = "--sequence",
            required = true,
            paramLabel = "NAME",
            description = "The sequence, as it is written in SQL.")
    private String sequence = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "FILE",
            description =
                    "The CSV file, or - for standard input. Without a header, the key comes first.")
    private Path from = Path.of("");

    @Option(
            names = "--key-column",
            paramLabel = "COLUMN",
            description = "Its header, or its position from 1. Default: key.")
    private @Nullable String keyColumn;

    @Option(
            names = "--number-column",
            paramLabel = "COLUMN",
            description = "Its header, or its position from 1. Default: number.")
    private @Nullable String numberColumn;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Encoding of a file that is not in UTF-8 or UTF-16: windows-1252, …")
    private @Nullable Charset encoding;

    @Option(names = "--dry-run", description = "Look for conflicts, and write nothing.")
    private boolean dryRun;

    ReconcileCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        PairFile file =
                new PairFile(
                        from.toString().equals("-") ? "standard input" : from.toString(),
                        keyColumn,
                        numberColumn);
        List<Pair> pairs = read(file);
        try (Connection cluster = connection.connect(streams, environment)) {
            QualifiedName name = name(cluster);
            SequenceDefinition definition = Definitions.of(cluster, name);
            if (definition == null) {
                throw usage(
                        "there is no sequence " + name.toSql() + "; restore or create it first");
            }
            Reconciler reconciler = new Reconciler(cluster, name, definition);
            List<String> conflicts = reconciler.check(pairs);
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
                            "%s: new keys %s: %d; known already: %d; rows without a number: %d%n",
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

    private List<Pair> read(PairFile file) throws IOException {
        if (from.toString().equals("-")) {
            return file.read(streams.in());
        } else if (!Files.isReadable(from) || Files.isDirectory(from)) {
            throw usage("cannot read the file " + from + "; --from takes a CSV file");
        }
        try (BufferedReader in = TextFile.open(from, encoding)) {
            return file.read(in);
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
