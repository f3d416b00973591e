package io.nextval.server.cli;

import io.nextval.server.cli.connect.ShownUrl;
import io.nextval.server.cli.console.SqlErrors;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.server.text.PlainText;
import io.nextval.server.text.UnreadableTextException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Parses a command line, runs the command and returns its exit code; {@link RootCommand} lists the
 * codes. An error is one line on standard error, followed by a stack trace only with {@code
 * --verbose}.
 */
public final class Launcher {
    /** These commands may pass on a node's own message, which can have several lines. */
    private static final List<String> STARTING_NODES = List.of("server", "demo", "bench", "sql");

    /**
     * Matches a sequence whose name the user has put into double quotes together with its schema.
     */
    private static final Pattern QUOTED_WITH_SCHEMA = Pattern.compile("public\\.\"\\w+\\.\\w+\"");

    private final Streams streams;

    public Launcher(Streams streams) {
        this.streams = streams;
    }

    /** Runs the command that {@code args} name and returns the exit code of the process. */
    public int run(String... args) {
        if (args.length == 1 && RootCommand.VERSION.contains(args[0])) {
            return run("version");
        }
        return commandLine(args).execute(args);
    }

    /** Builds the model that parses {@code args}. Without arguments it has all commands. */
    CommandLine commandLine(String... args) {
        CommandLine commandLine = RootCommand.commandLine();
        for (Object command : commands(args)) {
            // picocli applies a modelTransformer only in this constructor.
            commandLine.addSubcommand(
                    command instanceof CommandLine ? command : new CommandLine(command));
        }
        commandLine.setOut(streams.out());
        commandLine.setErr(streams.err());
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setExpandAtFiles(false);
        commandLine.setUsageHelpWidth(100);
        commandLine.setParameterExceptionHandler(
                (e, ignored) ->
                        report(e, "nextval: " + usageText(e), StartupException.EXIT_USAGE, args));
        commandLine.setExecutionExceptionHandler((e, command, result) -> failed(e, args));
        return commandLine;
    }

    /** Creates only the named command, because creating all takes longer than most of them run. */
    private List<Object> commands(String... args) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("server", () -> ServerCommand.commandLine(streams));
        commands.put("demo", () -> new DemoCommand(streams));
        commands.put("sql", () -> new SqlCommand(streams, System.getenv()));
        commands.put("status", () -> new StatusCommand(streams, System.getenv()));
        commands.put("bench", () -> new BenchCommand(streams));
        commands.put("import", () -> new ImportCommand(streams, System.getenv()));
        commands.put("dump", () -> new DumpCommand(streams, System.getenv()));
        commands.put("restore", () -> new RestoreCommand(streams, System.getenv()));
        commands.put(RangesCommand.NAME, () -> new RangesCommand(streams, System.getenv()));
        commands.put("attach", () -> new AttachCommand(streams, System.getenv()));
        commands.put(NumberCommand.NAME, () -> new NumberCommand(streams, System.getenv()));
        commands.put("audit", () -> new AuditCommand(streams, System.getenv()));
        commands.put("reconcile", () -> new ReconcileCommand(streams, System.getenv()));
        commands.put("recover", () -> new RecoverCommand(streams, System.getenv()));
        commands.put("prepare", () -> new PrepareCommand(streams));
        commands.put("version", () -> new VersionCommand(streams));
        Supplier<Object> named = args.length == 0 ? null : commands.get(args[0]);
        if (named != null) {
            return List.of(named.get());
        }
        commands.put("help", HelpCommand::new);
        return commands.values().stream().map(Supplier::get).toList();
    }

    private int failed(Exception e, String... args) {
        if (OutOfMemory.appliesTo(args) && OutOfMemory.caused(e)) {
            return report(e, OutOfMemory.MESSAGE, OutOfMemory.EXIT_CODE, args);
        }
        if (e instanceof StartupException startup) {
            boolean verbatim =
                    startup.hasLines() || (args.length > 0 && STARTING_NODES.contains(args[0]));
            String text = verbatim ? "nextval: " + e.getMessage() : line(e.getMessage());
            String hint =
                    QUOTED_WITH_SCHEMA.matcher(text).find()
                            ? ". " + InvoiceTable.DOT_IN_QUOTES
                            : "";
            return report(e, text + hint, startup.exitCode(), args);
        }
        if (e instanceof UnreadableTextException) {
            return report(e, line(e.getMessage()), StartupException.EXIT_USAGE, args);
        }
        String text = e instanceof SQLException sql ? SqlErrors.describe(sql) : line(e);
        return report(e, text, StartupException.EXIT_FAILURE, args);
    }

    private static String line(@Nullable Object problem) {
        return "nextval: " + PlainText.oneLine(String.valueOf(problem));
    }

    /** The parser quotes the arguments that it rejects, and a stack trace has drivers' messages. */
    private int report(Exception e, String text, int exitCode, String... args) {
        StringWriter trace = new StringWriter();
        if (verbose(args)) {
            e.printStackTrace(new PrintWriter(trace));
        }
        String message = text;
        String details = trace.toString();
        for (String arg : args) {
            // The value of --from=URL, or of --documents=SEQUENCE=URL.
            String value =
                    arg.replaceFirst("^--[\\w-]+=", "").replaceFirst("^[^:=]*=(?=jdbc:)", "");
            if (ShownUrl.mayHoldPassword(value)) {
                message =
                        e instanceof StartupException
                                ? message
                                : message.replace(value, ShownUrl.of(value));
                details = ShownUrl.redact(details, value);
            }
        }
        streams.err().println(message);
        streams.err().print(details);
        streams.err().flush();
        return exitCode;
    }

    private static String usageText(ParameterException e) {
        CommandLine command = e.getCommandLine();
        List<String> known = new ArrayList<>(command.getCommandSpec().optionsMap().keySet());
        known.addAll(command.getSubcommands().keySet());
        String hint = "";
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            hint = NearestName.hint(unmatched.getUnmatched().get(0).replaceFirst("=.*", ""), known);
        }
        return e.getMessage()
                + hint
                + "; see "
                + command.getCommandSpec().qualifiedName()
                + " --help";
    }

    private static boolean verbose(String... args) {
        return Arrays.asList(args).contains(RootCommand.VERBOSE);
    }
}
