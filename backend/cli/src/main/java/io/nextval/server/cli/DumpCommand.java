package io.nextval.server.cli;

import io.nextval.server.cli.backup.ClusterDump;
import io.nextval.server.cli.backup.DumpMargin;
import io.nextval.server.cli.backup.live.RenamedException;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.files.PrivateFile;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval dump}: backs up a cluster as a SQL script. */
@Command(
        name = "dump",
        description = {
            "Back up a cluster as a SQL script.",
            "The dump contains users, schemas, sequences, idempotency keys and"
                    + " accounts. Restore it with nextval restore.",
            "Requires a superuser, or the user that the nodes' setting dump_user names. The dump contains password verifiers, so store it securely."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The dump is complete.",
            "1:The dump is incomplete: reading the cluster or writing the output failed.",
            "2:Invalid arguments.",
            ConnectionOptions.EXIT_HELP
        })
final class DumpCommand implements Callable<Integer> {

    private static final int ATTEMPTS_MAX = 20;

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "Write to FILE, readable only by you, and compressed with gzip if its name"
                            + " ends in .gz. An existing file is replaced"
                            + " only when the dump is complete. Default: standard output.")
    private @Nullable Path output;

    @Option(
            names = "--margin",
            paramLabel = "N",
            description =
                    "Least number of values that each sequence skips when the dump is loaded. With 0, the dump is an exact copy. Default: 1000, and a distance of ten million for ids.")
    private long margin = MarginRule.VALUES_MIN;

    DumpCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        if (margin < 0) {
            throw StartupException.usage(
                    "bad value '" + margin + "' for --margin; allowed: 0 or more");
        }
        Path file = output;
        String problem = file == null ? "" : PrivateFile.problem(file);
        if (!problem.isEmpty()) {
            throw StartupException.usage("cannot write to " + file + ": " + problem);
        }
        String password = passwords.get("Password: ", streams, environment);
        try (Connection cluster = connection.connect(password, environment)) {
            if (file != null) {
                boolean compressed = file.toString().endsWith(".gz");
                repeat(() -> PrivateFile.write(file, compressed, out -> dump(cluster, out)));
            } else {
                Writer out = new BufferedWriter(streams.out());
                stream(cluster, out);
                out.flush();
                if (streams.out().checkError()) {
                    throw new IOException("standard output is closed or full");
                }
            }
            return 0;
        } catch (SQLException e) {
            throw failed(reason(e), e);
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()), e);
        }
    }

    /** Standard output cannot be taken back, so attempts go to a private temporary file first. */
    private void stream(Connection cluster, Writer out) throws SQLException, IOException {
        Path spool = temporaryFile();
        if (spool == null) {
            dump(cluster, out);
            return;
        }
        try {
            repeat(
                    () -> {
                        try (Writer attempt = Files.newBufferedWriter(spool)) {
                            dump(cluster, attempt);
                        }
                    });
            try (Reader complete = Files.newBufferedReader(spool)) {
                complete.transferTo(out);
            }
        } finally {
            Files.deleteIfExists(spool);
        }
    }

    /** Null without a writable temporary directory, as in a read-only container. */
    private static @Nullable Path temporaryFile() {
        try {
            Path file = Files.createTempFile("nextval-dump-", ".sql");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            return null;
        }
    }

    private interface Attempt {
        void run() throws SQLException, IOException;
    }

    private static void repeat(Attempt attempt) throws SQLException, IOException {
        for (int attempts = 1; ; attempts++) {
            try {
                attempt.run();
                return;
            } catch (RenamedException e) {
                if (attempts == ATTEMPTS_MAX) {
                    throw new IOException(
                            "sequences were renamed during each of "
                                    + ATTEMPTS_MAX
                                    + " attempts; try again when the renaming has ended",
                            e);
                }
            }
        }
    }

    private void dump(Connection cluster, Writer out) throws SQLException, IOException {
        String advice = ClusterDump.write(cluster, DumpMargin.of(margin), out);
        if (!advice.isEmpty()) {
            streams.err().println(advice);
        }
    }

    private StartupException failed(String reason, Exception e) {
        String left =
                output == null ? "the dump is incomplete" : "nothing was written to " + output;
        return new StartupException(StartupException.EXIT_FAILURE, left + ": " + reason, e);
    }

    private static String reason(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return switch (state) {
            case SqlState.INSUFFICIENT_PRIVILEGE ->
                    "the user must be a superuser or the nodes' dump_user, because a dump contains all password"
                            + " verifiers";
            case SqlState.NO_ANSWER -> "a quorum of nodes must be reachable: " + e.getMessage();
            default -> e.getMessage() + " (" + state + ")";
        };
    }
}
