package io.nextval.server.cli;

import io.nextval.server.cli.backup.ClusterDump;
import io.nextval.server.cli.backup.PrivateFile;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval dump}: a cluster as one SQL text. */
@Command(
        name = "dump",
        description = {
            "Write the users, schemas, sequences, idempotency keys and accounts of a cluster as SQL, each sequence a margin further than it is.",
            "nextval sql -f loads it into an empty cluster, and nextval import --from into one in"
                    + " use. It has the verifiers of passwords: keep it as you keep those."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the dump is whole; its last line says so",
            "1:it is not: the cluster, or the place for the dump, failed",
            "2:wrong usage",
            "4:no connection: no node answers, or none lets this user in"
        })
final class DumpCommand implements Callable<Integer> {

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private SuperuserOptions connection = new SuperuserOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "Where to write, readable for you alone. The file is replaced when the dump is"
                            + " whole. Default: standard output.")
    private @Nullable Path output;

    @Option(
            names = "--margin",
            paramLabel = "N",
            description =
                    "How many numbers of each sequence may be drawn after the dump was taken."
                            + " Default: 1000.")
    private long margin = 1_000;

    DumpCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        if (margin < 0) {
            throw usage("bad value '" + margin + "' for --margin; allowed: 0 or more");
        }
        Path file = output;
        String problem = file == null ? "" : PrivateFile.problem(file);
        if (!problem.isEmpty()) {
            throw usage("cannot write to " + file + ": " + problem);
        }
        try (Connection cluster = connection.connect(streams, environment)) {
            if (file == null) {
                Writer out = new BufferedWriter(streams.out());
                dump(cluster, out);
                out.flush();
                if (streams.out().checkError()) {
                    throw new IOException("standard output was closed, or has no room left");
                }
            } else {
                PrivateFile.write(file, out -> dump(cluster, out));
            }
            return 0;
        } catch (SQLException e) {
            throw failed(reason(e), e);
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()), e);
        }
    }

    private void dump(Connection cluster, Writer out) throws SQLException, IOException {
        String advice = ClusterDump.write(cluster, margin, out);
        if (!advice.isEmpty()) {
            streams.err().println(advice);
        }
    }

    private StartupException failed(String reason, Exception e) {
        String left = output == null ? "the dump is not whole" : "nothing was written to " + output;
        return new StartupException(StartupException.EXIT_FAILURE, left + ": " + reason, e);
    }

    private static String reason(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return switch (state) {
            case SqlState.INSUFFICIENT_PRIVILEGE ->
                    "it has the verifiers of all passwords, so the user must be a superuser";
            case SqlState.UNDEFINED_TABLE ->
                    "the node is of an older version than this command; start all nodes in the"
                            + " newest one";
            case SqlState.NO_ANSWER -> "a majority of the nodes has to answer: " + e.getMessage();
            default -> e.getMessage() + " (" + state + ")";
        };
    }

    private static StartupException usage(String message) {
        return new StartupException(StartupException.EXIT_USAGE, message);
    }
}
