package io.nextval.server.cli.console;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.DumpedAccess;
import io.nextval.server.cli.backup.DumpedKinds;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.importing.script.lexer.Dialect;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Runs the statements and console commands of a text, and counts them for progress reports. */
public final class ScriptRun {
    private static final int CREATIONS_MAX = 5_000;

    /** Matches text that only a script for Nextval contains. */
    private static final Pattern SETVAL = Pattern.compile("(?i)\\b(pg_catalog\\.)?setval\\b");

    private static final Pattern OWN_WORDS =
            Pattern.compile(
                    "(?i)-- Nextval dump|\\b(number_for|advance|settled?)\\s*\\(|\\bWITH ACCOUNTS\\b");

    /** A statement, and the location that prefixes its error message. */
    record Placed(String sql, String where) {}

    private final SqlSession session;
    private final MetaCommands commands;
    private final boolean stopAtError;
    private Runnable afterEach = () -> {};
    private long done;
    private long failed;
    private boolean ended;
    private boolean advised;
    private boolean countersSkip;
    private boolean inDump;

    /**
     * Creates a run.
     *
     * @param stopAtError false to continue after a statement fails
     */
    public ScriptRun(SqlSession session, boolean stopAtError) {
        this.session = session;
        this.commands = new MetaCommands(session, stopAtError);
        this.stopAtError = stopAtError;
    }

    /**
     * Creates a run that shares console state with earlier runs, such as the statement that {@code
     * \watch} repeats.
     */
    public ScriptRun(SqlSession session, MetaCommands commands) {
        this.session = session;
        this.commands = commands;
        this.stopAtError = commands.stopAtError();
    }

    /** How many statements and console commands a text has. */
    public static long count(BufferedReader text) throws IOException {
        StatementReader statements = new StatementReader(text);
        long count = 0;
        while (statements.next() != null) {
            count++;
        }
        return count;
    }

    /** Sets an action to run after each statement. */
    public void afterEach(Runnable action) {
        afterEach = action;
    }

    /** How many statements have been run, failed ones included. */
    public long done() {
        return done;
    }

    public long failed() {
        return failed;
    }

    /** Like {@link #run}, but a dump of Nextval is checked to its end before any of it runs. */
    public boolean runChecked(BufferedReader text, @Nullable String name) throws IOException {
        Path dump = DumpMarks.spooled(text, name == null ? "The input" : name);
        if (dump == null) {
            return run(text, name);
        }
        try {
            return runDump(dump, name);
        } finally {
            Files.deleteIfExists(dump);
        }
    }

    private boolean runDump(Path dump, @Nullable String name) throws IOException {
        Output output = session.output();
        String command = "nextval import --from " + (name == null ? "FILE" : name);
        DumpMargins margins = new DumpMargins(dump);
        String ofAccess = refusal(dump);
        String refusal = ofAccess == null ? margins.refusal() : ofAccess;
        if (refusal != null) {
            ("ERROR:  " + refusal).lines().forEach(output::printError);
            output.printError(
                    "HINT:  nothing was loaded." + (ofAccess == null ? "" : " Run: " + command));
            failed++;
            ended = stopAtError;
            return !ended;
        }
        long failedBefore = failed;
        try (BufferedReader text = Files.newBufferedReader(dump)) {
            inDump = true;
            run(
                    text,
                    name,
                    sql -> margins.raised(sql).stream().map(DumpedKinds::forScript).toList());
        } finally {
            inDump = false;
        }
        if (!margins.message().isEmpty()) {
            output.printError(margins.message());
        }
        if (failed > failedBefore || session.isCancelled()) {
            output.printError(
                    "HINT:  the dump is not loaded completely, and nextval sql loads one only into an empty cluster. To load the rest, run: "
                            + command);
        } else {
            output.printError("NOTICE:  " + DumpMarks.LOST_KEYS.formatted("this dump was taken"));
            if (countersSkip) {
                output.printError(
                        "NOTICE:  " + MarginRule.NEW_COUNTERS.formatted("this dump was taken"));
            }
        }
        return !ended;
    }

    /** Why a dump must not run as a script; null if it may. */
    private @Nullable String refusal(Path dump) throws IOException {
        try (BufferedReader text = Files.newBufferedReader(dump)) {
            DumpedAccess access =
                    new DumpedAccess(
                            session.connection(),
                            DumpMarks.clusterId(dump, StandardCharsets.UTF_8),
                            false);
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next(); sql != null; sql = statements.next()) {
                if (access.givesBack(sql)) {
                    return "the cluster is in use, and the dump would give it users or privileges that may have been removed on purpose";
                }
            }
            return null;
        } catch (SQLException e) {
            return "cannot check whether the cluster is in use: " + e.getMessage();
        }
    }

    /**
     * Runs the whole text.
     *
     * @param name the file name, printed with the line number before each error; null for none
     * @return false if no further input should run, because of {@code \q} or a failed statement
     */
    public boolean run(BufferedReader text, @Nullable String name) throws IOException {
        return run(text, name, List::of);
    }

    private boolean run(
            BufferedReader text, @Nullable String name, Function<String, List<String>> rewritten)
            throws IOException {
        StatementReader statements = new StatementReader(text);
        Deque<String> pending = new ArrayDeque<>();
        String sql = next(statements, rewritten, pending);
        while (sql != null && !ended && !session.isCancelled()) {
            if (name != null && isCreation(sql)) {
                List<Placed> row = new ArrayList<>();
                while (sql != null && isCreation(sql) && row.size() < CREATIONS_MAX) {
                    row.add(new Placed(sql, name + ":" + statements.lines() + ": "));
                    sql = next(statements, rewritten, pending);
                }
                create(row);
            } else {
                runOne(sql, name == null ? "" : name + ":" + statements.lines() + ": ");
                sql = ended ? null : next(statements, rewritten, pending);
            }
            if (failed > 0 && !advised) {
                advised = true;
                advise(statements.beginning(), name);
            }
        }
        return !ended;
    }

    private static @Nullable String next(
            StatementReader statements,
            Function<String, List<String>> rewritten,
            Deque<String> pending)
            throws IOException {
        String read = pending.isEmpty() ? statements.next() : null;
        if (read != null) {
            pending.addAll(rewritten.apply(read));
        }
        return pending.poll();
    }

    /** After the first failure, suggests an import if the text seems to be for another database. */
    private void advise(String beginning, @Nullable String name) {
        // Nextval has setval too, so that function does not show where a text comes from.
        List<Dialect> dialects = Dialect.of(SETVAL.matcher(beginning).replaceAll(""));
        if (dialects.size() == 1 && !OWN_WORDS.matcher(beginning).find()) {
            String file = name == null ? "FILE" : name;
            session.output()
                    .printError(
                            "HINT:  this looks like a dump or a script of "
                                    + dialects.get(0).words()
                                    + ". To bring its sequences here, use nextval import --from "
                                    + file);
        }
    }

    /** Whether this is a CREATE SEQUENCE that may be batched for speed. Timing disables that. */
    private boolean isCreation(String sql) {
        return !session.display().timing()
                && !sql.startsWith("\\")
                && CommandTag.of(sql).equals("CREATE SEQUENCE");
    }

    private void create(List<Placed> row) {
        int next = 0;
        while (next < row.size() && !ended && !session.isCancelled()) {
            int executed = session.runRow(row.subList(next, row.size()));
            next += executed;
            if (next < row.size()) {
                next++;
                executed++;
                failed++;
                ended = stopAtError;
            }
            for (int i = 0; i < executed; i++) {
                done++;
                afterEach.run();
            }
        }
        commands.remember(row.get(next - 1).sql());
    }

    private void runOne(String sql, String where) throws IOException {
        countersSkip |= sql.startsWith("ALTER SEQUENCE ") && sql.contains(" NEW COUNTERS SKIP ");
        boolean success;
        if (sql.startsWith("\\")) {
            MetaCommands.Outcome outcome = commands.run(sql, where);
            ended = outcome == MetaCommands.Outcome.QUIT;
            success = outcome != MetaCommands.Outcome.FAILED;
        } else {
            commands.remember(sql);
            success =
                    (inDump && DumpedKinds.mayMakeOrdered(sql))
                            ? session.runWithoutNotices(sql, where)
                            : session.run(sql, List.of(), "", where);
        }
        done++;
        if (!success) {
            failed++;
            ended |= stopAtError;
        }
        afterEach.run();
    }
}
