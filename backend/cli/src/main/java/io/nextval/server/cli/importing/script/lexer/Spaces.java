package io.nextval.server.cli.importing.script.lexer;

import io.nextval.server.text.UnreadableTextException;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Skips whitespace, comments and dollar-quoted strings, and recognises statement delimiters. */
public final class Spaces {
    /** A version that no server has: MariaDB's way to write a comment for its client. */
    private static final int NO_VERSION = 999_999;

    private static final int TAG_CHARS_MAX = 64;
    private static final String TERMINATOR = "#SET TERMINATOR ";

    private static final Pattern LAST_LINE =
            Pattern.compile("^ (Dump completed|PostgreSQL database (cluster )?dump complete)");

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?(\\*/|\\z)|--[^\n]*");

    /** goose, sql-migrate and dbmate keep a migration and its undo script in one file. */
    private static final Pattern SECTION =
            Pattern.compile(
                    "(?i)\\s*(?:--)?\\s*(?:\\+goose\\s+|\\+migrate\\s+|migrate:)(up|down)\\b");

    private final Characters in;
    private final Dialect dialect;
    private final String file;
    private String delimiter = ";";
    private boolean conditional;
    private boolean begun;
    private boolean lastLine;
    private long openedAt;

    Spaces(Characters in, Dialect dialect, String file) {
        this.in = in;
        this.dialect = dialect;
        this.file = file;
    }

    /** Whether the closing line of a PostgreSQL or MariaDB dump has been read. */
    boolean hasLastLine() {
        return lastLine;
    }

    /** What ends a statement. */
    String delimiter() {
        return delimiter;
    }

    /** Whether the next character, which is this one, begins the delimiter. */
    boolean isDelimiter(int c) throws IOException {
        return c == delimiter.charAt(0) && in.begins(delimiter);
    }

    void delimiter(String text) {
        delimiter = text.isEmpty() ? ";" : text;
    }

    /** Skips what separates tokens; true if the next one is the first on its line. */
    boolean skip() throws IOException {
        boolean first = !begun;
        begun = true;
        while (true) {
            int c = in.peek();
            if (c == Characters.END) {
                return first;
            } else if (isSpace(c)) {
                first |= c == '\n';
                in.read();
            } else if (c == '-' && in.peek(1) == '-' && isLineComment()) {
                in.skip(2);
                skipLine();
            } else if (c == '#' && dialect == Dialect.MYSQL) {
                skipLine();
            } else if (c == '/' && in.peek(1) == '*') {
                comment();
            } else if (c == '*' && conditional && in.peek(1) == '/') {
                in.skip(2);
                conditional = false;
            } else {
                return first;
            }
        }
    }

    /** Removes anything that looks like a comment, even in strings. Suitable only for detection. */
    public static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll(" ");
    }

    /** Includes no-break spaces and byte order marks, which occur in pasted text. */
    static boolean isSpace(int c) {
        return c <= ' ' || c == 0xA0 || c == 0xFEFF;
    }

    private boolean isLineComment() throws IOException {
        return dialect != Dialect.MYSQL || isSpace(in.peek(2));
    }

    private void skipLine() throws IOException {
        if (dialect == Dialect.DB2 && in.begins(TERMINATOR)) {
            in.skip(TERMINATOR.length());
            StringBuilder text = new StringBuilder();
            while (in.peek() > ' ' && text.length() < TAG_CHARS_MAX) {
                text.append((char) in.read());
            }
            delimiter(text.toString());
        }
        String comment = restOfLine();
        lastLine |= LAST_LINE.matcher(comment).find();
        if (isSection(comment, "down")) {
            while (in.read() != Characters.END && !isSection(restOfLine(), "up")) {
                // The undo script does not run.
            }
        }
    }

    private static boolean isSection(String line, String direction) {
        Matcher section = SECTION.matcher(line);
        return section.lookingAt() && section.group(1).equalsIgnoreCase(direction);
    }

    /** Moves to the end of the line, and returns the beginning of what it has skipped. */
    private String restOfLine() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = in.peek(); c != '\n' && c != Characters.END; c = in.peek()) {
            if (text.length() < TAG_CHARS_MAX) {
                text.append((char) c);
            }
            in.read();
        }
        return text.toString();
    }

    /** MySQL runs what is in a comment that begins with an exclamation mark and a version. */
    private void comment() throws IOException {
        begin();
        in.skip(2);
        if (dialect == Dialect.MYSQL && (in.peek() == '!' || in.begins("M!"))) {
            in.skip(in.peek() == '!' ? 1 : 2);
            int version = 0;
            while (in.peek() >= '0' && in.peek() <= '9') {
                version = Math.min(NO_VERSION, version * 10 + in.read() - '0');
            }
            conditional = version < NO_VERSION;
            if (conditional) {
                return;
            }
        }
        boolean nests = dialect != Dialect.MYSQL && dialect != Dialect.ORACLE;
        int depth = 1;
        while (depth > 0) {
            char c = readInside("a comment");
            if (c == '*' && in.peek() == '/') {
                in.read();
                depth--;
            } else if (nests && c == '/' && in.peek() == '*') {
                in.read();
                depth++;
            }
        }
    }

    /** Skips a text such as {@code $body$…$body$}, if one begins here. */
    boolean skipDollarQuote() throws IOException {
        if (dialect == Dialect.MYSQL || dialect == Dialect.ORACLE || dialect == Dialect.DB2) {
            return false;
        }
        StringBuilder tag = new StringBuilder("$");
        for (int c = in.peek(1); c != '$'; c = in.peek(tag.length())) {
            boolean letter = c == '_' || c >= 0x80 || Character.isLetter(c);
            if (tag.length() > TAG_CHARS_MAX
                    || !(letter || (tag.length() > 1 && Character.isDigit(c)))) {
                return false;
            }
            tag.append((char) c);
        }
        tag.append('$');
        begin();
        in.skip(tag.length());
        int matched = 0;
        while (matched < tag.length()) {
            // A tag has dollar signs only at its ends, so only a dollar sign can restart a match.
            char c = readInside("a string in " + tag);
            matched = c == tag.charAt(matched) ? matched + 1 : c == '$' ? 1 : 0;
        }
        return true;
    }

    /** Remembers the line for an error of {@link #readInside}. */
    void begin() {
        openedAt = in.line();
    }

    /** Reads a character within a construct, such as a string; throws at the end of the file. */
    char readInside(String what) throws IOException {
        int c = in.read();
        if (c == Characters.END) {
            throw new UnreadableTextException(
                    file
                            + " ends within "
                            + what
                            + " that begins in line "
                            + openedAt
                            + "; the file is truncated, or you need to specify --dialect");
        }
        return (char) c;
    }
}
