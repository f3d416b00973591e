package io.nextval.server.cli.importing.script.lexer;

import io.nextval.server.text.TextFile;
import io.nextval.server.text.UnreadableTextException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Splits a script into words, names, strings and symbols. Statements end where the vendor's console
 * would end them: at a semicolon, a {@code GO}, a lone slash, or the text set by DELIMITER. Long
 * strings are truncated.
 */
public class ScriptLexer {
    /** What a token is. */
    public enum Kind {
        WORD,
        /** A name in quotes. */
        NAME,
        STRING,
        SYMBOL,
        /** A line for the vendor's console, such as {@code \connect shop}. */
        COMMAND,
        /** The end of a statement, or of the text. */
        END
    }

    /** Longer than any name and any number. */
    public static final int KEPT_CHARS = 1024;

    private static final int SHOWN_CHARS_MAX = 40;

    /** Lines for SQL*Plus, which need no semicolon and may have odd quotes. */
    private static final Set<String> SQL_PLUS =
            Set.of(
                    "REM",
                    "REMARK",
                    "PROMPT",
                    "SPOOL",
                    "SET",
                    "WHENEVER",
                    "CONNECT",
                    "CONN",
                    "DEFINE",
                    "UNDEFINE",
                    "EXIT",
                    "QUIT",
                    "START",
                    "HOST",
                    "COLUMN",
                    "COL",
                    "TTITLE",
                    "BTITLE",
                    "SHOW",
                    "DESC",
                    "DESCRIBE",
                    "VARIABLE",
                    "VAR",
                    "ACCEPT",
                    "PAUSE",
                    "CLEAR",
                    "BREAK",
                    "EXEC",
                    "EXECUTE",
                    "DISCONNECT");

    private final Characters in;
    private final Spaces spaces;
    private final StatementStarts starts;
    private final Dialect dialect;
    private final String file;
    private final StringBuilder text = new StringBuilder();
    private Kind kind = Kind.END;
    private Kind heldKind = Kind.END;
    private char quote;

    private boolean held;
    private boolean again;
    private boolean ended;
    private boolean batchEnd;
    private boolean escapes;
    private boolean repeatedBatch;
    private boolean procedural;
    private @Nullable Unknown missingEnd;
    private Line line;

    private int depth;

    ScriptLexer(Characters in, Dialect dialect, String file) {
        this.in = in;
        this.dialect = dialect;
        this.file = file;
        this.spaces = new Spaces(in, dialect, file);
        this.starts = new StatementStarts(in, dialect);
        this.line = new Line(file, in.line());
        this.escapes = dialect == Dialect.MYSQL;
    }

    /** Begins in the middle of a statement, to read a part of one. */
    void withinStatement() {
        kind = Kind.WORD;
    }

    /** Peeks at the characters after the token, up to a space. */
    public String ahead() throws IOException {
        return in.ahead();
    }

    /** Collects the words from the next token on, until {@link #stopRecording}. */
    public Words record() {
        Words words = new Words();
        if (again) {
            words.add(text());
        }
        in.record(words);
        return words;
    }

    public void stopRecording() {
        in.record(null);
    }

    /** Whether the first token of the next statement has been read already. */
    boolean hasReadOn() {
        return held;
    }

    /** Turns backslash escapes in strings on or off. */
    public void escapes(boolean on) {
        escapes = on;
    }

    /** The line that the token begins on. */
    public Line line() {
        return line;
    }

    /** The token for a message. */
    public String shown() {
        return kind == Kind.END ? "its end" : shown(text());
    }

    public static String shown(String token) {
        String printable = token.replaceAll("[\\p{Cntrl}\\p{Cs}]", "?");
        return '"'
                + (printable.length() > SHOWN_CHARS_MAX
                        ? printable.substring(0, SHOWN_CHARS_MAX) + "…"
                        : printable)
                + '"';
    }

    /** An error about the whole file. */
    public UnreadableTextException refusal(String problem) {
        return new UnreadableTextException(file + " " + problem);
    }

    public boolean isName() {
        return kind == Kind.WORD || kind == Kind.NAME;
    }

    public boolean isNumber() {
        return kind == Kind.WORD && isDigit(text.charAt(0));
    }

    /** In MySQL a value in double quotes is a string too. */
    public boolean isString() {
        return kind == Kind.STRING
                || (kind == Kind.NAME && dialect == Dialect.MYSQL && quote == '"');
    }

    /** Whether the token ends an item of a list in so many parentheses. */
    public boolean endsItem(int listDepth) {
        return kind == Kind.END || depth < listDepth || (depth == listDepth && isSymbol(','));
    }

    /** Whether a GO with a count has come since the last call. */
    public boolean isRepeatedBatch() {
        boolean repeated = repeatedBatch;
        repeatedBatch = false;
        return repeated;
    }

    /** Whether statements end at something else than a semicolon. */
    public boolean hasOwnDelimiter() {
        return !spaces.delimiter().equals(";");
    }

    public Kind kind() {
        return kind;
    }

    /** The word, the name without its quotes, the text, or the symbol. */
    public String text() {
        return text.toString();
    }

    /** The token's text without a copy; valid until the next token. */
    public CharSequence view() {
        return text;
    }

    /** The word in upper case; empty if the token is none. */
    public String word() {
        return kind == Kind.WORD ? text.toString().toUpperCase(Locale.ROOT) : "";
    }

    /** The name of a function, type or setting in upper case, quoted or not; else empty. */
    String identifier() {
        return isName() ? text.toString().toUpperCase(Locale.ROOT) : "";
    }

    public boolean isSymbol(char symbol) {
        return kind == Kind.SYMBOL && text.charAt(0) == symbol;
    }

    /** How many parentheses are open after the token. */
    public int depth() {
        return depth;
    }

    /** Whether the statement ended together with its batch, at GO or at the end of the text. */
    public boolean isBatchEnd() {
        return kind == Kind.END && batchEnd;
    }

    public boolean isTextEnd() {
        return ended;
    }

    /** Whether the dump tool's closing line has been read. */
    public boolean hasLastLine() {
        return spaces.hasLastLine();
    }

    /** Moves to the first token of the next statement; false if that is empty. */
    public boolean begin() throws IOException {
        again = false;
        if (held) {
            held = false;
            kind = heldKind;
        } else {
            scan(true);
        }
        starts.begin(word());
        return kind != Kind.END;
    }

    /** Moves to the next token; false at the end of the statement, and from there on. */
    public boolean next() throws IOException {
        if (again || kind == Kind.END) {
            again = false;
        } else {
            scan(false);
        }
        return kind != Kind.END;
    }

    /** Pushes the token back, so that {@link #next} returns it again. */
    public void back() {
        again = true;
    }

    /** Ends the statement: what comes next, or was pushed back, begins another one. */
    public void endHere() {
        held |= again;
        heldKind = kind;
        again = false;
        batchEnd = false;
        kind = Kind.END;
        depth = 0;
    }

    UnreadableTextException placeholder(String text) {
        return refusal(
                "has the unresolved placeholder "
                        + shown(text)
                        + " in line "
                        + line.number()
                        + "; replace the placeholders, or import from the database");
    }

    private void scan(boolean fresh) throws IOException {

        text.setLength(0);
        boolean first = spaces.skip();
        if (line.number() != in.line()) {
            line = new Line(file, in.line());
        }
        int c = in.peek();
        if (c == Characters.END) {
            ended = true;
            end(0, true);
        } else if (in.begins(spaces.delimiter())) {
            end(spaces.delimiter().length(), false);
        } else if (isAtAlone(c) || (first && c == '/' && slashEnds() && in.restIsBlank(1))) {
            end(1, c == '/');
        } else if (isPlaceholder()) {
            throw placeholder(in.ahead());
        } else if (c == '\\' && !fresh && dialect.columnsHaveSequences()) {
            end(0, false); // a command of psql, such as \gexec, ends the statement
        } else if (fresh
                && (c == '\\' || (first && !procedural && (c == '@' || c == ':' || c == '!')))) {
            restOfLine();
        } else if (c == '\'') {
            quoted(Kind.STRING, '\'', escapes);
        } else if (c == '"' || c == '`') {
            quoted(Kind.NAME, (char) c, dialect == Dialect.MYSQL);
        } else if (c == '[' && dialect == Dialect.SQL_SERVER) {
            quoted(Kind.NAME, ']', false);
        } else if (c == '$' && spaces.skipDollarQuote()) {
            kind = Kind.STRING;
        } else if (isWordPart(c)) {
            word(fresh && !procedural, first);
        } else {
            symbol();
        }
        // Two such names may look alike, and the rows of one table would count for the other.
        if (isName() && !isString() && TextFile.hasUndecodable(text)) {
            throw refusal(
                    "has a name in line "
                            + line.number()
                            + " with bytes that are not valid in the expected encoding; specify"
                            + " its encoding, such as --encoding windows-1252");
        }
        if (!fresh && kind != Kind.END && depth == 0) {
            checkForStart(first);
        }
    }

    /** SQL Server needs no semicolon between statements. Other databases reject such a file. */
    private void checkForStart(boolean first) throws IOException {
        if (!starts.isStart(token(), first)) {
            return;
        } else if (dialect == Dialect.SQL_SERVER) {
            back();
            endHere();
        } else if (!procedural) {
            lacksEnd(text(), "add a semicolon before it");
        }
    }

    /** The word or symbol; without an allocation for those between the rows of an INSERT. */
    private String token() {
        return kind != Kind.SYMBOL ? word() : isSymbol(',') ? "," : isSymbol(')') ? ")" : text();
    }

    /**
     * Notes that a token on this line begins a statement, although the one before it has not ended.
     */
    public void lacksEnd(String token, String repair) {
        if (missingEnd == null) {
            missingEnd =
                    new Unknown(
                            line,
                            shown(token)
                                    + " seems to begin a statement, but the previous one has not ended",
                            repair + ". If the file joins migrations, import their folder");
        }
    }

    /** The first missing end since the last call; null if there was none. */
    public @Nullable Unknown takeMissingEnd() {
        Unknown missing = missingEnd;
        missingEnd = null;
        return missing;
    }

    /** Whether the next tokens are procedural code, which nests statements and has no commands. */
    public void procedural(boolean on) {
        procedural = on;
    }

    /** The current statement creates or alters this kind of object. */
    public void defines(String object) {
        starts.defines(object);
    }

    /** Flyway's {@code ${name}}, sqlcmd's {@code $(name)} and the marks of template engines. */
    private boolean isPlaceholder() throws IOException {
        int c = in.peek();
        int next = c == '$' || c == '{' ? in.peek(1) : 0;
        return next == '{'
                || (c == '{' && next == '%')
                || (next == '(' && c == '$' && dialect != Dialect.ORACLE);
    }

    /** DB2 scripts end statements with an at sign if routine bodies contain semicolons. */
    private boolean isAtAlone(int c) throws IOException {
        return c == '@' && dialect == Dialect.DB2 && in.restIsBlank(1);
    }

    private boolean slashEnds() {
        return dialect == Dialect.ORACLE || dialect == Dialect.STANDARD;
    }

    private void end(int length, boolean batch) throws IOException {
        in.skip(length);
        kind = Kind.END;
        depth = 0;
        batchEnd = batch;
    }

    private void symbol() throws IOException {
        char c = (char) in.read();
        kind = Kind.SYMBOL;
        text.append(c);
        if (c == '(' || c == '[') {
            depth++;
        } else if ((c == ')' || c == ']') && depth > 0) {
            depth--;
        }
    }

    private void word(boolean fresh, boolean first) throws IOException {
        kind = Kind.WORD;
        boolean number = isDigit(in.peek());
        for (int c = in.peek(); isWordPart(c) || (number && c == '.'); c = in.peek()) {
            if (spaces.isDelimiter(c) || isAtAlone(c) || isPlaceholder()) {
                break;
            }
            keep((char) in.read());
        }
        boolean quoted = in.peek() == '\'' || in.peek() == '&';
        if ((quoted && text.length() <= 2 && prefixed(word())) || !first) {
            return;
        }
        String word = word();
        if (dialect == Dialect.SQL_SERVER) {
            if (word.equals("GO")) {
                restOfLine();
                repeatedBatch |= text().matches("(?is)GO\\s+\\d.*");
                end(0, true);
            }
        } else if (fresh
                && (word.equals("DELIMITER")
                        || (dialect == Dialect.ORACLE && SQL_PLUS.contains(word)))) {
            restOfLine();
            if (word.equals("DELIMITER")) {
                spaces.delimiter(text().substring(word.length()).strip());
            }
        }
    }

    /** Reads strings and names with a prefix: N'…', E'…', Q'[…]', {@code U&"…"}. */
    private boolean prefixed(String prefix) throws IOException {
        int c = in.peek();
        if (c == '&' && prefix.equals("U") && (in.peek(1) == '\'' || in.peek(1) == '"')) {
            in.read();
            text.setLength(0);
            boolean string = in.peek() == '\'';
            quoted(string ? Kind.STRING : Kind.NAME, (char) in.peek(), false);
            String plain = Unicode.unescape(text());
            text.setLength(0);
            text.append(plain);
            return true;
        }
        if (c != '\'') {
            return false;
        }
        switch (prefix) {
            case "N", "B", "X", "E" -> {
                text.setLength(0);
                quoted(Kind.STRING, '\'', escapes || prefix.equals("E"));
            }
            case "Q", "NQ" -> {
                in.read();
                text.setLength(0);
                int close = Unicode.closing(in.read());
                while (!(in.peek() == close && in.peek(1) == '\'')) {
                    keep(spaces.readInside("a string"));
                }
                in.skip(2);
                kind = Kind.STRING;
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void quoted(Kind what, char close, boolean escapes) throws IOException {
        kind = what;
        quote = close;
        in.read();
        spaces.begin();
        while (true) {
            char c = spaces.readInside(what == Kind.STRING ? "a string" : "a name");
            if (c == close) {
                if (in.peek() != close) {
                    return;
                }
                in.read();
            } else if (c == '\\' && escapes) {
                c = spaces.readInside("a string");
            }
            keep(c);
        }
    }

    /** Appends the rest of the line to the token. */
    private void restOfLine() throws IOException {
        kind = Kind.COMMAND;
        for (int c = in.peek(); c != '\n' && c != Characters.END; c = in.peek()) {
            keep((char) in.read());
        }
    }

    private void keep(char c) {
        if (text.length() < KEPT_CHARS) {
            text.append(c);
        }
    }

    /** Reads the rows after a COPY that has ended. */
    public void copyRows(List<? extends CopyColumn> columns, Runnable rowEnd) throws IOException {
        new CopyRows(in, file, spaces, columns, rowEnd).read();
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isWordPart(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || isDigit(c)
                || c == '_'
                || c == '$'
                || c == '#'
                || c == '@'
                || (c >= 0x80 && !Spaces.isSpace(c));
    }
}
