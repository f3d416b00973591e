package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Characters;
import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.ScriptLexer;
import io.nextval.server.cli.importing.script.lexer.Spaces;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import java.io.IOException;
import java.io.StringReader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file in Liquibase's formatted SQL, whose comments divide it into changesets. The end of a
 * changeset also ends its last statement. Holds one changeset in memory at a time.
 */
public final class ChangeSets {
    private static final Pattern HEADER = pattern("\\s*--\\s*liquibase\\s*formatted");
    private static final Pattern CHANGE_SET =
            pattern("\\s*--\\s*changeset\\s+(\"[^\"]+\"|[^:]+):\\s*(\"[^\"]+\"|\\S+)");
    private static final Pattern ROLLBACK = pattern("\\s*--\\s*rollback\\s");
    private static final Pattern ROLLBACK_BLOCK = pattern("\\s*/\\*\\s*liquibase\\s*rollback\\s*$");
    private static final Pattern IGNORE_LINES = pattern("--\\s*ignoreLines:(start|\\d{1,9})$");
    private static final Pattern INCLUDE = pattern("\\s*--\\s*include(All)?\\s+(file|path):");
    private static final Pattern DELIMITER = pattern("\\sendDelimiter:(\\S+)");
    private static final Pattern UNSPLIT = pattern("\\ssplitStatements:false");
    private static final Pattern IGNORED = pattern("\\signore:true");

    /** With one of these, the run or the database decides whether a changeset takes effect. */
    private static final Pattern CONDITION =
            pattern("\\s(context|contextFilter|labels|dbms):|\\sfailOnError:false");

    private static final Pattern PRECONDITION =
            pattern("\\s*--\\s*preconditions\\s.*\\b(MARK_RAN|CONTINUE)\\b");

    /** Other statements only add sequences and advance them, so it is safe to assume they ran. */
    private static final Pattern MOVES_BACK =
            pattern(
                    "\\b(DROP|RESTART|SETVAL|RESEED|RENAME|SP_RENAME|(ALTER|REPLACE)\\s+SEQUENCE"
                            + "|REPLACE\\s+TABLE)\\b|\\bALTER\\s[^;]*\\bAUTO_INCREMENT\\s*=");

    private final Characters in;
    private final String file;
    private final Contents contents;
    private final StringBuilder sql = new StringBuilder();
    private long firstLine = 1;
    private String delimiter = "";
    private boolean ignored;
    private boolean any;

    /** Liquibase does not run what precedes the first changeset, but a console does. */
    private boolean conditional = true;

    ChangeSets(Characters in, String file, Contents contents) {
        this.in = in;
        this.file = file;
        this.contents = contents;
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    /** Whether a text that begins like this is in Liquibase's formatted SQL. */
    public static boolean isFormatted(String beginning) {
        return HEADER.matcher(beginning).lookingAt();
    }

    /** Reads up to the end of the file; false if it has no statement. */
    boolean read() throws IOException {
        while (in.peek() != Characters.END) {
            long number = in.line();
            String line = line();
            Matcher changeSet = CHANGE_SET.matcher(line);
            Matcher ignore = IGNORE_LINES.matcher(line.strip());
            if (changeSet.lookingAt()) {
                run();
                begin(line.substring(changeSet.end()));
            } else if (INCLUDE.matcher(line).lookingAt()) {
                run();
                contents.failAll(
                        new Unknown(new Line(file, number), "the include is not followed"));
            } else if (ignore.matches() && ignore.group(1).equalsIgnoreCase("start")) {
                skipThrough("(?i)--\\s*ignoreLines:end\\s*");
            } else if (ignore.matches()) {
                skip(Integer.parseInt(ignore.group(1)));
            } else if (ROLLBACK_BLOCK.matcher(line).matches()) {
                skipThrough(".*\\*/\\s*");
            } else if (PRECONDITION.matcher(line).lookingAt()) {
                conditional = true;
                skip(0);
            } else if (ROLLBACK.matcher(line).lookingAt()) {
                skip(0);
            } else {
                add(line);
            }
        }
        run();
        return any;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n' && c != Characters.END; c = in.read()) {
            line.append((char) c);
        }
        return line.toString();
    }

    /**
     * Skips the current line and {@code more} further lines. Keeps their line feeds for line
     * numbering.
     */
    private void skip(int more) throws IOException {
        sql.append('\n');
        for (int i = 0; i < more && in.peek() != Characters.END; i++) {
            line();
            sql.append('\n');
        }
    }

    private void skipThrough(String lastLine) throws IOException {
        do {
            sql.append('\n');
        } while (in.peek() != Characters.END && !line().matches(lastLine));
        sql.append('\n');
    }

    private void begin(String attributes) {
        ignored = IGNORED.matcher(attributes).find();
        conditional = CONDITION.matcher(attributes).find();
        Matcher end = DELIMITER.matcher(attributes);
        boolean splits = end.find() && !UNSPLIT.matcher(attributes).find();
        delimiter = splits ? end.group(1).replaceAll("\\\\[nr]|\\\\|\"", "") : "";
    }

    private void add(String line) throws IOException {
        String text = line.strip();
        int end = text.length() - delimiter.length();
        if (text.startsWith("--")) {
            sql.append("-- ").append(text, 2, text.length()).append('\n'); // MySQL needs the space
        } else if (isDelimiter(text, end)) {
            sql.append(text, 0, end);
            run();
        } else {
            sql.append(line).append('\n');
        }
    }

    /** A slash or a word such as GO stands alone on its line; other delimiters end one. */
    private boolean isDelimiter(String line, int at) {
        return !delimiter.isEmpty()
                && !delimiter.equals(";")
                && line.regionMatches(true, at, delimiter, 0, delimiter.length())
                && (at == 0 || line.charAt(at - 1) == ';' || !delimiter.matches("/|\\w+"));
    }

    /** Applies the SQL that has been collected. */
    private void run() throws IOException {
        String text = ignored ? "" : sql.toString();
        if (conditional && MOVES_BACK.matcher(Spaces.withoutComments(text)).find()) {
            any = true;
            contents.beginStatement(new Line(file, firstLine));
            contents.code()
                    .run(
                            Words.of(text),
                            contents.because("a changeset runs only under a condition"));
        } else if (!text.isBlank()) {
            Characters characters =
                    new Characters(new StringReader(text), ScriptLexer.KEPT_CHARS, firstLine);
            contents.conditional(conditional);
            any |=
                    new Statements(new Tokens(characters, contents.dialect(), file), contents)
                            .read();
            contents.conditional(false);
        }
        sql.setLength(0);
        firstLine = in.line();
    }
}
