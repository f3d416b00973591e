package io.nextval.server.cli.console;

import io.nextval.server.text.UnreadableTextException;
import io.nextval.sql.Script;
import io.nextval.sql.text.Scanner;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads semicolon-separated statements line by line, and returns each as soon as its semicolon
 * arrives. Semicolons in quotes and comments are ignored. Between statements, a backslash starts a
 * console command, which ends with its line and is returned with the backslash. The command {@code
 * \g} may also end a statement, which is then returned on the lines after the command.
 */
public final class StatementReader {
    /** Longer than any valid statement, so longer input must lack a semicolon. */
    private static final int PENDING_CHARS_MAX = 1 << 20;

    /** The length of the prefix that is kept to tell a foreign dump from a Nextval script. */
    private static final int BEGINNING_CHARS = 1 << 14;

    /** Matches the statements in which a slash cannot be a division. */
    private static final Pattern DEFINITION =
            Pattern.compile(
                    "(create|alter|drop|grant|revoke|comment)\\b", Pattern.CASE_INSENSITIVE);

    /** Matches a line that is dropped between statements, where a dump has any number of them. */
    private static final Pattern NO_SQL = Pattern.compile("\\s*(--[^\\r]*\\r?)?");

    private static final Pattern GO = Pattern.compile("\\\\g(?!\\S)");

    private static final Pattern COMMENT = Pattern.compile("\\s*(--.*\\R|/\\*(?s:.*?)\\*/)\\s*");

    /**
     * Each search for the end of a statement reads all of it again, which takes quadratic time
     * after a missing quote. Once the failed searches have read this much, they become rarer.
     */
    private static final long FAILED_CHARS_MAX = 1 << 24;

    private final BufferedReader in;
    private final Deque<String> complete = new ArrayDeque<>();
    private final StringBuilder pending = new StringBuilder();
    private final StringBuilder beginning = new StringBuilder();
    private long failedChars;
    private int nextCheck;
    private int lines;
    private boolean returnsAreText;
    private boolean afterReturn;

    public StatementReader(BufferedReader in) {
        this.in = in;
    }

    /** The next statement without its semicolon; null at the end of the input. */
    public @Nullable String next() throws IOException {
        while (complete.isEmpty()) {
            String line = readLine();
            if (line == null) {
                complete.addAll(split(pending.toString()));
                pending.setLength(0);
                return complete.poll();
            }
            add(line);
        }
        return complete.poll();
    }

    /**
     * Reads a line; the first line determines the line ending. If that is a bare line feed, as in a
     * dump, carriage returns are ordinary characters, because removing one would change a name.
     */
    private @Nullable String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0; c = in.read()) {
            boolean endedAlready = afterReturn && c == '\n';
            afterReturn = c == '\r' && !returnsAreText;
            if (endedAlready) {
                continue;
            }
            if (afterReturn || c == '\n') {
                returnsAreText |= lines == 0 && c == '\n';
                return line.toString();
            }
            if (line.append((char) c).length() > PENDING_CHARS_MAX) {
                throw new UnreadableTextException(
                        "line "
                                + (lines + 1)
                                + " of the SQL has more than "
                                + PENDING_CHARS_MAX
                                + " characters; write each statement on a line of its own, or use nextval import for the dump of another database");
            }
        }
        return line.isEmpty() ? null : line.toString();
    }

    /** Adds one line. {@link #poll} returns the statements that it completes. */
    void add(String line) throws IOException {
        lines++;
        if (beginning.length() < BEGINNING_CHARS) {
            beginning.append(line).append('\n');
        }
        if (pending.isEmpty() && NO_SQL.matcher(line).matches()) {
            return;
        }
        if (line.strip().equals("/") && endsAtSlash()) {
            complete.addAll(split(pending.toString()));
            pending.setLength(0);
            nextCheck = 0;
            return;
        }
        pending.append(line).append('\n');
        if (pending.length() > PENDING_CHARS_MAX) {
            throw new UnreadableTextException(
                    "no semicolon within "
                            + PENDING_CHARS_MAX
                            + " characters before line "
                            + lines
                            + " of the SQL; a quote may be missing");
        }
        if ((line.indexOf(';') >= 0 || line.indexOf('\\') >= 0)
                && (pending.length() >= nextCheck || !in.ready())) {
            String text = pending.toString();
            if (endsAtSemicolon(text) || endsAtCommand(text)) {
                complete.addAll(split(text));
                pending.setLength(0);
                failedChars = 0;
            } else {
                failedChars += text.length();
            }
            nextCheck =
                    failedChars < FAILED_CHARS_MAX ? 0 : pending.length() + pending.length() / 16;
        }
    }

    /**
     * SQL*Plus scripts end statements with a slash on a line of its own, also those that have a
     * semicolon already. In a query it stays a division.
     */
    private boolean endsAtSlash() {
        String text = pending.toString();
        List<String> statements = split(text);
        if (statements.isEmpty()) {
            return true;
        }
        String last = withoutComments(statements.get(statements.size() - 1));
        return DEFINITION.matcher(last).lookingAt() && endsOutsideQuotes(text, "");
    }

    /** Returns the start of the text, from which the caller can detect its dialect. */
    String beginning() {
        return beginning.toString();
    }

    /** The next statement that is complete, or null. */
    @Nullable String poll() {
        return complete.poll();
    }

    /** True if a statement has begun and not ended. */
    boolean inStatement() {
        return !Script.split(pending.toString()).isEmpty();
    }

    /** Returns the number of lines read so far. */
    public int lines() {
        return lines;
    }

    /**
     * Returns the prompt marker for incomplete {@code text}: {@code =} before a statement, {@code
     * -} within one, {@code '} or {@code "} in quotes, {@code *} in a comment and {@code $} in a
     * dollar quote. Returns an empty string if the text is complete.
     */
    public static String mark(String text) {
        if (endsAtSemicolon(text) || endsAtCommand(text)) {
            return "";
        }
        if (endsOutsideQuotes(text, "")) {
            return Script.split(text).isEmpty() ? "=" : "-";
        }
        if (endsOutsideQuotes(text, "'")) {
            return "'";
        }
        if (endsOutsideQuotes(text, "\"")) {
            return "\"";
        }
        return endsOutsideQuotes(text, "*/") ? "*" : "$";
    }

    /**
     * Returns the offset of the last lines of a text that wait for their semicolon; the length of
     * the text if no statement is unfinished.
     */
    public static int unfinishedFrom(String text) throws IOException {
        StatementReader reader = new StatementReader(new BufferedReader(Reader.nullReader()));
        for (String line : text.split("\n", -1)) {
            reader.add(line);
        }
        // The pending text has one line feed more than the original.
        return reader.inStatement() ? text.length() + 1 - reader.pending.length() : text.length();
    }

    /** Whether the end of a text is outside quotes, comments and console commands. */
    public static boolean endsInPlainSql(String text) {
        String lastLine = text.substring(text.lastIndexOf('\n') + 1);
        return !endsAtCommand(lastLine + " x")
                && Script.split(text + " x;x").size() == Script.split(text + " x").size() + 1;
    }

    /** Whether a semicolon would end the statement after {@code closing} is appended. */
    private static boolean endsOutsideQuotes(String text, String closing) {
        String closed = text + "\n" + closing + "x";
        return Script.split(closed + ";x").size() == Script.split(closed).size() + 1;
    }

    /** Whether the last statement has ended, in which case an appended word starts a new one. */
    private static boolean endsAtSemicolon(String text) {
        List<String> statements = Script.split(text);
        return !statements.isEmpty() && Script.split(text + "\nx").size() == statements.size() + 1;
    }

    /** True if the last piece is a command of the console. */
    private static boolean endsAtCommand(String text) {
        List<String> statements = split(text);
        return !statements.isEmpty() && statements.get(statements.size() - 1).startsWith("\\");
    }

    /** The statements and commands of a text; a command without the comments in front of it. */
    private static List<String> split(String text) {
        List<String> pieces = new ArrayList<>();
        for (String piece : Script.split(text)) {
            String bare = withoutComments(piece);
            int go = bare.startsWith("\\") ? -1 : goCommand(piece);
            if (go < 0) {
                pieces.add(bare.startsWith("\\") ? bare : piece);
            } else {
                String[] lines = piece.substring(go).split("\n", 2);
                pieces.add(lines[0].strip() + "\n" + piece.substring(0, go).strip());
                pieces.addAll(lines.length == 1 ? List.of() : split(lines[1]));
            }
        }
        return pieces;
    }

    /** Returns the offset of the first {@code \g} outside quotes and comments, or -1. */
    private static int goCommand(String piece) {
        Matcher go = GO.matcher(piece);
        if (go.find()) {
            Scanner scanner = new Scanner(piece, 0);
            while (scanner.next()) {
                if (scanner.symbol() == '\\'
                        && go.region(scanner.start(), piece.length()).lookingAt()) {
                    return scanner.start();
                }
            }
        }
        return -1;
    }

    private static String withoutComments(String piece) {
        Matcher comment = COMMENT.matcher(piece);
        int end = 0;
        while (comment.region(end, piece.length()).lookingAt()) {
            end = comment.end();
        }
        return piece.substring(end);
    }
}
