package io.nextval.server.cli.console.prompt;

import io.nextval.server.cli.console.KnownNames;
import io.nextval.server.cli.console.MetaCommands;
import io.nextval.server.cli.console.ScriptRun;
import io.nextval.server.cli.console.SqlSession;
import io.nextval.server.cli.console.StatementReader;

import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The interactive console of {@code nextval sql}. */
public final class Console {
    private static final String PROMPT = "nextval=> ";
    private static final int HISTORY_ENTRIES_MAX = 10_000;

    /** Used if the terminal does not report its size. */
    private static final Size DEFAULT_SIZE = new Size(80, 24);

    private final Terminal terminal;
    private final SqlSession session;
    private final KnownNames names;
    private final LineReader reader;
    private final MetaCommands commands;
    private final Foreground foreground;
    private final Editor editor;

    /** The unfinished statement that the editor has left for the next prompt; may be empty. */
    private String draft = "";

    private Console(Terminal terminal, SqlSession session, @Nullable Path history, Editor editor) {
        this.editor = editor;
        this.terminal = terminal;
        this.session = session;
        this.names = new KnownNames(session.target());
        this.commands = new MetaCommands(session, false);
        this.foreground = new Foreground(session);
        this.reader = reader(terminal, names, history, session.output().colours());
        commands.history(this::printHistory);
    }

    /**
     * Reads and runs statements on this process's terminal, until the user quits.
     *
     * @param errorsToTerminal false if standard error is redirected
     */
    public static void run(SqlSession session, boolean errorsToTerminal) throws IOException {
        Path history = StateDirectory.history(System.getenv(), System.getProperty("user.home"));
        try (Terminal terminal =
                TerminalBuilder.builder()
                        .system(true)
                        .provider(TerminalBuilder.PROP_PROVIDER_EXEC)
                        .dumb(true)
                        .encoding(StandardCharsets.UTF_8)
                        .nativeSignals(true)
                        .build()) {
            run(terminal, session, history, System.getenv(), errorsToTerminal);
        }
    }

    static void run(
            Terminal terminal,
            SqlSession session,
            @Nullable Path history,
            Map<String, String> environment,
            boolean errorsToTerminal)
            throws IOException {
        if (terminal.getWidth() <= 0) {
            terminal.setSize(DEFAULT_SIZE);
        }
        session.output()
                .attach(
                        terminal.writer(),
                        errorsToTerminal ? terminal.writer() : null,
                        terminal::getWidth);
        Console console = new Console(terminal, session, history, new Editor(environment));
        try {
            console.loop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            console.names.close();
            console.reader.getHistory().save();
        }
    }

    private static LineReader reader(
            Terminal terminal, KnownNames names, @Nullable Path history, boolean colours) {
        LineReaderBuilder builder =
                LineReaderBuilder.builder()
                        .terminal(terminal)
                        .appName("nextval")
                        .parser(new ConsoleParser())
                        .completer(new SqlCompleter(names))
                        .history(new ConsoleHistory())
                        .variable(LineReader.SECONDARY_PROMPT_PATTERN, "nextval%M> ")
                        .variable(LineReader.INDENTATION, 0)
                        .variable(LineReader.LIST_MAX, 2 * Keywords.ALL.size())
                        .variable(LineReader.HISTORY_SIZE, HISTORY_ENTRIES_MAX)
                        .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_ENTRIES_MAX)
                        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                        .option(LineReader.Option.CASE_INSENSITIVE, true)
                        .option(LineReader.Option.HISTORY_IGNORE_DUPS, true)
                        .option(LineReader.Option.HISTORY_INCREMENTAL, true)
                        .option(LineReader.Option.BRACKETED_PASTE, true)
                        .option(LineReader.Option.ERASE_LINE_ON_FINISH, false);
        if (colours) {
            builder.highlighter(new SqlHighlighter());
        }
        if (history != null) {
            builder.variable(LineReader.HISTORY_FILE, history);
        }
        return builder.build();
    }

    private void loop() throws InterruptedException {
        terminal.handle(Terminal.Signal.INT, signal -> foreground.interrupt());
        while (true) {
            String text;
            try {
                String begun = draft;
                draft = "";
                text = reader.readLine(PROMPT, null, begun);
            } catch (UserInterruptException e) {
                continue;
            } catch (EndOfFileException e) {
                return;
            }
            String word = ConsoleParser.word(text);
            if (word.equals("exit") || word.equals("quit")) {
                return;
            }
            if (word.equals("help")) {
                text = "\\?";
            }
            EditCommand edit = EditCommand.of(text);
            if (edit == null ? runAll(text) : edit(edit)) {
                return;
            }
        }
    }

    /**
     * Runs the statements in front of the command, then the editor, and then the complete
     * statements that it has saved. Returns true if the console should exit.
     */
    private boolean edit(EditCommand command) throws InterruptedException {
        try {
            if (runFinished(command.before())) {
                return true;
            } else if (session.isCancelled()) {
                return false;
            }
            String saved =
                    command.file().isEmpty()
                            ? editor.editText(
                                    draft.isEmpty() ? lastStatement() : draft, command.line())
                            : editor.editFile(
                                    Path.of(command.file()), command.line(), session.encoding());
            if (saved == null) {
                return false;
            }
            String text = saved.stripTrailing();
            if (!text.isEmpty()) {
                reader.getHistory().add(text);
            }
            return runFinished(text);
        } catch (IOException | IllegalArgumentException e) {
            session.output().printError("ERROR:  \\e: " + MetaCommands.reason(e));
            return false;
        }
    }

    /** Like {@link #runAll}, but keeps an unfinished statement at the end as the draft. */
    private boolean runFinished(String text) throws IOException, InterruptedException {
        int end = StatementReader.unfinishedFrom(text);
        draft = text.substring(end).strip();
        return runAll(text.substring(0, end));
    }

    /** The last statement with its semicolon, which must not land in a comment at its end. */
    private String lastStatement() {
        String last = commands.last();
        return last.isEmpty() ? "" : last + (StatementReader.endsInPlainSql(last) ? ";" : "\n;");
    }

    /** Runs the input; returns true if the console should exit. */
    private boolean runAll(String text) throws InterruptedException {
        ScriptRun run = new ScriptRun(session, commands);
        AtomicBoolean ended = new AtomicBoolean();
        foreground.run(
                () -> {
                    try {
                        ended.set(!run.run(new BufferedReader(new StringReader(text)), null));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        names.forget();
        return ended.get();
    }

    private void printHistory() {
        for (History.Entry entry : reader.getHistory()) {
            terminal.writer().println(entry.line());
        }
    }

    /** The version of the server, and how to get help. */
    public static String greeting(SqlSession session) throws SQLException {
        return "nextval, server "
                + session.connection().getMetaData().getDatabaseProductVersion()
                + "\nType \\? for help, \\q or Ctrl-D to quit.\n";
    }
}
