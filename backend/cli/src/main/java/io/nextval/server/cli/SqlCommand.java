package io.nextval.server.cli;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.console.Output;
import io.nextval.server.cli.console.ScriptFile;
import io.nextval.server.cli.console.ScriptRun;
import io.nextval.server.cli.console.SqlSession;
import io.nextval.server.cli.console.prompt.Console;
import io.nextval.server.cli.console.result.Display;
import io.nextval.server.cli.console.result.OutputFormat;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval sql}: a SQL prompt, or statements from the command line, a file, or a pipe. */
@Command(
        name = "sql",
        description = {
            "Open a SQL console, or run SQL statements.",
            "Without -c or -f, the command opens the console on a terminal (type \\? there"
                    + " for help), and otherwise runs the statements from standard input."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:A statement failed.",
            "2:Invalid arguments.",
            ConnectionOptions.EXIT_HELP
        })
final class SqlCommand implements Callable<Integer> {

    private final Streams streams;
    private final Map<String, String> environment;

    /** The values of {@code --on-error}. */
    enum OnError {
        STOP,
        CONTINUE
    }

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-c", "--command"},
            paramLabel = "SQL",
            description = "Run these statements, and stop at the first error. Repeatable.")
    private List<String> commands = new ArrayList<>();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Run the statements in FILE, after those of -c. Use - for standard"
                            + " input. Repeatable.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of files without a byte-order mark, such as windows-1252. Default: UTF-8.")
    private @Nullable Charset encoding;

    @Option(
            names = "--on-error",
            paramLabel = "ACTION",
            description =
                    "What to do when a statement from -f or standard input fails: stop or"
                            + " continue. Default: stop.")
    private OnError onError = OnError.STOP;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "Output format: table, csv, raw-csv or json. csv escapes text that a"
                            + " spreadsheet would run as a formula; raw-csv does not. Default:"
                            + " table.")
    private OutputFormat format = OutputFormat.TABLE;

    @Option(names = "--timing", description = "Print how long each statement takes.")
    private boolean timing;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print nothing for statements that return no rows.")
    private boolean quiet;

    @Mixin private PasswordOptions passwords = new PasswordOptions();

    SqlCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException {
        ScriptFile.check(files, encoding);
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        Display display = new Display().format(format).timing(timing).quiet(quiet);
        try (SqlSession session = open(target, display, streams, environment)) {
            session.encoding(encoding);
            return run(session);
        }
    }

    private int run(SqlSession session) throws IOException, SQLException {
        for (String command : commands) {
            ScriptRun run = new ScriptRun(session, true);
            if (!run.run(new BufferedReader(new StringReader(command)), null)) {
                return exitCode(run);
            }
        }
        boolean stop = onError == OnError.STOP;
        boolean failed = false;
        for (Path file : files) {
            ScriptRun run = new ScriptRun(session, stop);
            boolean more = new ScriptFile(file, encoding, streams).run(session, run);
            failed |= run.failed() > 0;
            if (!more) {
                break;
            }
        }
        if (commands.isEmpty() && files.isEmpty()) {
            return runInput(session, streams, stop, !quiet);
        }
        return failed ? StartupException.EXIT_FAILURE : 0;
    }

    /** Opens the console on a terminal, otherwise runs standard input. Returns the exit code. */
    static int runInput(SqlSession session, Streams streams, boolean stop, boolean greet)
            throws IOException, SQLException {
        if (streams.interactive()) {
            if (greet) {
                streams.out().println(Console.greeting(session));
            }
            Console.run(session, streams.errTerminal());
            return 0;
        }
        ScriptRun run = new ScriptRun(session, stop);
        run.runChecked(streams.in(), null);
        return exitCode(run);
    }

    private static int exitCode(ScriptRun run) {
        return run.failed() > 0 ? StartupException.EXIT_FAILURE : 0;
    }

    /** Opens a session, or throws a {@link StartupException} with the exit code. */
    static SqlSession open(
            Target target, Display display, Streams streams, Map<String, String> environment) {
        String noColour = environment.getOrDefault("NO_COLOR", "");
        boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
        boolean colours = streams.errTerminal() && noColour.isEmpty() && !dumb;
        try {
            return SqlSession.open(
                    target, new Output(streams.out(), streams.err(), colours), display);
        } catch (SQLException e) {
            throw ConnectionOptions.connectionFailure(target, e);
        }
    }
}
