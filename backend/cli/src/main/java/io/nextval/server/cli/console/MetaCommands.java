package io.nextval.server.cli.console;

import io.nextval.server.cli.console.result.Display;
import io.nextval.server.cli.console.result.Display.Expanded;
import io.nextval.server.cli.console.result.OutputFormat;
import io.nextval.server.text.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/** The backslash commands, which have the names and behaviour of psql's. Not thread-safe. */
public final class MetaCommands {
    private static final int INCLUDE_DEPTH_MAX = 16;

    private final SqlSession session;
    private final Describe describe;
    private final Watch watch;
    private final boolean stopAtError;
    private String last = "";

    /** Key of {@code \restrict}, which pg_dump writes around a dump; empty for none. */
    private String restricted = "";

    private int depth;
    private Runnable history = () -> {};

    /** How a command ended. */
    enum Outcome {
        DONE,
        FAILED,
        QUIT
    }

    public MetaCommands(SqlSession session, boolean stopAtError) {
        this.session = session;
        this.stopAtError = stopAtError;
        this.describe = new Describe(session);
        this.watch = new Watch(session);
    }

    /** True if {@code \i} ends at the first statement that fails. */
    boolean stopAtError() {
        return stopAtError;
    }

    /** Sets the action of {@code \s}; only an interactive console has a history. */
    public void history(Runnable printHistory) {
        history = printHistory;
    }

    /** Sets the statement that {@code \watch} repeats and {@code \e} edits. */
    void remember(String sql) {
        last = sql;
    }

    /** The last statement, without its semicolon; empty if none has run. */
    public String last() {
        return last;
    }

    /**
     * Runs one command.
     *
     * @param text the command, including its backslash; the statement that a {@code \g} ends
     *     follows on the next lines
     * @param where printed before an error, may be empty
     */
    Outcome run(String text, String where) {
        String[] lines = text.split("\n", 2);
        String line = lines[0];
        List<String> words = MetaWords.split(line);
        String name = words.get(0);
        List<String> arguments = words.subList(1, words.size());
        try {
            if (name.equals("\\q")) {
                return Outcome.QUIT;
            }
            checkNotRestricted(name, arguments);
            boolean done =
                    name.equals("\\g")
                            ? go(lines.length == 1 ? last : lines[1], arguments, where)
                            : run(name, arguments, line);
            session.output().flush();
            return done ? Outcome.DONE : Outcome.FAILED;
        } catch (IllegalArgumentException | IOException | SQLException e) {
            String error =
                    e instanceof SQLException sql
                            ? SqlErrors.describe(sql)
                            : "ERROR:  " + name + ": " + reason(e);
            session.output().printError(where + error);
            return Outcome.FAILED;
        }
    }

    private void checkNotRestricted(String name, List<String> arguments) {
        if (!restricted.isEmpty()
                && !(name.equals("\\unrestrict") && arguments.indexOf(restricted) == 0)) {
            throw new IllegalArgumentException(
                    "only \\unrestrict with the key of \\restrict is allowed here");
        }
    }

    /** Runs a statement for {@code \g}, whose argument is a file for the result. */
    private boolean go(String sql, List<String> arguments, String where) throws IOException {
        last = sql;
        String file = arguments.isEmpty() ? "" : arguments.get(0);
        if (arguments.size() > 1 || file.startsWith("|") || file.startsWith("(")) {
            throw new IllegalArgumentException(
                    "options and pipes are not supported; allowed: [FILE]");
        } else if (sql.isEmpty()) {
            return true;
        }
        BooleanSupplier statement = () -> session.run(sql, List.of(), "", where);
        return file.isEmpty()
                ? statement.getAsBoolean()
                : session.output().redirectDuring(Path.of(file), statement);
    }

    private boolean run(String name, List<String> arguments, String line)
            throws IOException, SQLException {
        PrintWriter out = session.output().out();
        Display display = session.display();
        String first = arguments.isEmpty() ? "" : arguments.get(0);
        String rest = line.substring(name.length()).strip();
        switch (name) {
            case "\\?" -> out.println(HelpText.commands());
            case "\\h", "\\help" -> out.println(HelpText.statement(rest));
            case "\\ds" -> {
                return describe.sequences(first);
            }
            case "\\ds+" -> {
                return describe.sequencesWithComments(first);
            }
            case "\\d" -> {
                return first.isEmpty() ? describe.sequences("") : describe.sequence(first);
            }
            case "\\dn" -> {
                return describe.schemas(first);
            }
            case "\\du", "\\dg" -> {
                return describe.users(first);
            }
            case "\\dp", "\\z" -> {
                return describe.privileges(first);
            }
            case "\\e", "\\edit" ->
                    throw new IllegalArgumentException(
                            "this command works only at the prompt, in the last line of the input");
            case "\\conninfo" -> printConnection(out);
            case "\\timing" -> {
                display.timing(MetaWords.flag(first, display.timing(), "on, off"));
                out.println("Timing is " + onOff(display.timing()) + ".");
            }
            case "\\x" -> expanded(out, display, first);
            case "\\format" -> format(out, display, first);
            case "\\pset" -> pset(out, display, arguments);
            case "\\watch" -> {
                return watch.run(last, arguments);
            }
            case "\\i", "\\include" -> {
                return include(first);
            }
            case "\\o", "\\out" ->
                    session.output().redirect(first.isEmpty() ? null : Path.of(first));
            case "\\echo" -> session.output().results().println(String.join(" ", arguments));
            case "\\s" -> history.run();
            case "\\restrict" -> {
                if (first.isEmpty()) {
                    throw new IllegalArgumentException("the key is missing");
                }
                restricted = first;
            }
            case "\\unrestrict" -> restricted = "";
            default ->
                    throw new IllegalArgumentException("there is no such command; \\? lists them");
        }
        return true;
    }

    private void expanded(PrintWriter out, Display display, String word) {
        if (word.equalsIgnoreCase("auto")) {
            display.expanded(Expanded.AUTO);
            out.println("Expanded display is used automatically.");
            return;
        }
        boolean on = MetaWords.flag(word, display.expanded() != Expanded.OFF, "on, off, auto");
        display.expanded(on ? Expanded.ON : Expanded.OFF);
        out.println("Expanded display is " + onOff(on) + ".");
    }

    private static void format(PrintWriter out, Display display, String word) {
        if (!word.isEmpty()) {
            OutputFormat format = OutputFormat.of(word);
            if (format == null) {
                throw new IllegalArgumentException(
                        "unknown format '" + word + "'; allowed: " + OutputFormat.ALLOWED);
            }
            display.format(format);
        }
        out.println("Output format is " + display.format() + ".");
    }

    private void pset(PrintWriter out, Display display, List<String> arguments) {
        String option = arguments.isEmpty() ? "" : arguments.get(0);
        String value = arguments.size() < 2 ? "" : arguments.get(1);
        switch (option) {
            case "" -> {
                out.println("expanded " + display.expanded());
                out.println("format   " + display.format());
            }
            case "format" -> format(out, display, value);
            case "expanded", "x" -> expanded(out, display, value);
            default ->
                    throw new IllegalArgumentException(
                            "unknown option '" + option + "'; allowed: expanded, format");
        }
    }

    private void printConnection(PrintWriter out) throws SQLException {
        Connection connection = session.connection();
        DatabaseMetaData metaData = connection.getMetaData();
        String user = metaData.getUserName();
        out.println(
                "You are connected to "
                        + metaData.getURL()
                        + (user == null || user.isEmpty() ? "" : " as user \"" + user + "\"")
                        + ", schema \""
                        + connection.getSchema()
                        + "\".");
        out.println(
                "Server: "
                        + metaData.getDatabaseProductName()
                        + " "
                        + metaData.getDatabaseProductVersion()
                        + ". Driver: "
                        + metaData.getDriverVersion()
                        + ".");
    }

    private boolean include(String file) throws IOException {
        if (file.isEmpty()) {
            throw new IllegalArgumentException("the file name is missing");
        }
        if (depth == INCLUDE_DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "files are nested more than " + INCLUDE_DEPTH_MAX + " levels deep");
        }
        depth++;
        try (BufferedReader reader = TextFile.open(Path.of(file), session.encoding())) {
            ScriptRun run = new ScriptRun(session, this);
            run.runChecked(reader, file);
            return run.failed() == 0;
        } finally {
            depth--;
        }
    }

    public static String reason(Exception e) {
        String text = String.valueOf(e.getMessage());
        return e instanceof NoSuchFileException
                ? text + " does not exist"
                : text.isEmpty() ? e.getClass().getSimpleName().toLowerCase(Locale.ROOT) : text;
    }

    private static String onOff(boolean on) {
        return on ? "on" : "off";
    }

    /** The names of all commands, for completion. */
    public static List<String> names() {
        return List.of(
                "\\?",
                "\\conninfo",
                "\\d",
                "\\dn",
                "\\dp",
                "\\ds",
                "\\ds+",
                "\\du",
                "\\e",
                "\\echo",
                "\\format",
                "\\g",
                "\\h",
                "\\i",
                "\\o",
                "\\pset",
                "\\q",
                "\\s",
                "\\timing",
                "\\watch",
                "\\x");
    }
}
