package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** SET, USE and the commands of consoles: what changes the meaning of later statements. */
final class Settings {
    /** Commands of psql, sqlcmd and SQL*Plus that run no SQL. */
    private static final Pattern HARMLESS_COMMAND =
            Pattern.compile(
                    "(?is)(\\\\((un)?restrict|(un)?set|q?echo|warn|timing|pset|encoding|[atxogG]|gset|d\\w*\\+?|l)|:(setvar|on)"
                            + "|REM(ARK)?|PROMPT|SPOOL|SET|WHENEVER|CONN(ECT)?|DISCONNECT|(UN)?DEFINE|EXIT|QUIT|COL(UMN)?|[TB]TITLE|SHOW|DESC(RIBE)?"
                            + "|VAR(IABLE)?|ACCEPT|PAUSE|CLEAR|BREAK|DELIMITER)(\\W.*)?");

    private static final int VARIABLES_MAX = 1_000;

    private final Tokens tokens;
    private final Contents contents;
    private final Expression value;

    /** MySQL's dumps keep the SQL mode in user variables, and restore it from them. */
    private final Map<String, String> savedModes = new HashMap<>();

    private String sqlMode = "";
    private boolean countsByOne = true;

    Settings(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.value = new Expression(contents);
    }

    /** Whether 0 in an AUTO_INCREMENT column stands for the next value. */
    boolean zeroDraws() {
        return contents.dialect() == Dialect.MYSQL && !sqlMode.contains("NO_AUTO_VALUE_ON_ZERO");
    }

    /** Whether no setting has changed how MySQL generates ids. */
    boolean countsByOne() {
        return countsByOne;
    }

    /**
     * Such as psql's {@code \connect shop} and {@code \connect -reuse-previous=on "dbname='shop'"}.
     */
    void command(String line) {
        if (line.matches("(?s)\\\\c(onnect)?\\s.*")) {
            String name = line.replaceFirst("(?s)^\\S+\\s+(-\\S+\\s+)?", "").strip();
            name = name.replaceFirst("(?s)^\"?dbname='(.*)'\"?$", "$1");
            if (!name.matches("(?s)-(\\s.*)?")) {
                contents.database(name.replace("\"", ""));
            }
        } else if (!HARMLESS_COMMAND.matcher(line).matches()) {
            contents.failAll(
                    contents.because(
                            "the console command "
                                    + Tokens.shown(line.split("\\s", 2)[0])
                                    + " is not followed"));
        }
    }

    /** After SET. */
    void set() throws IOException {
        do {
            boolean local = tokens.accept("LOCAL");
            boolean unused =
                    tokens.accept("SESSION") || tokens.accept("GLOBAL") || tokens.accept("CURRENT");
            if (tokens.accept("STATEMENT")) {
                contents.code()
                        .run(
                                tokens.restAsWords(),
                                contents.because("SET STATEMENT is not evaluated"));
                return;
            }
            String name = variable();
            unused = tokens.accept(':');
            unused = tokens.accept('=') || tokens.accept("TO");
            assign(name, local);
        } while (tokens.accept(','));
    }

    /** In upper case; of {@code @@session.sql_mode} only the last part. */
    private String variable() throws IOException {
        List<String> name = tokens.name();
        return name.isEmpty()
                ? ""
                : name.get(name.size() - 1).toUpperCase(Locale.ROOT).replace("@@", "");
    }

    private void assign(String name, boolean local) throws IOException {
        switch (name) {
            case "SEARCH_PATH", "SCHEMA", "CURRENT_SCHEMA" -> contents.path(schemas(tokens), local);
            case "STANDARD_CONFORMING_STRINGS" -> {
                tokens.next();
                tokens.escapes(tokens.text().equalsIgnoreCase("off"));
            }
            case "SQL_MODE" -> {
                tokens.next();
                String text = tokens.text().toUpperCase(Locale.ROOT);
                sqlMode = tokens.isString() ? text : savedModes.getOrDefault(text, "");
                tokens.escapes(!sqlMode.contains("NO_BACKSLASH_ESCAPES"));
            }
            case "INSERT_ID", "AUTO_INCREMENT_INCREMENT", "AUTO_INCREMENT_OFFSET" ->
                    countsByOne = false;
            default -> {
                if (name.startsWith("@")
                        && tokens.accept("@@SQL_MODE")
                        && savedModes.size() < VARIABLES_MAX) {
                    savedModes.put(name, sqlMode);
                }
            }
        }
        value.read(tokens, 0, Set.of()).runOnce(tokens.line());
    }

    /** Reads a search path. */
    static List<String> schemas(Tokens tokens) throws IOException {
        List<String> schemas = new ArrayList<>();
        do {
            if (tokens.next() && tokens.kind() == Tokens.Kind.STRING) {
                schemas.add(tokens.text());
            } else if (tokens.kind() != Tokens.Kind.END && !tokens.word().equals("DEFAULT")) {
                tokens.back();
                schemas.addAll(tokens.requiredName());
            }
        } while (tokens.accept(','));
        schemas.removeAll(List.of("$user", ""));
        return schemas;
    }

    /** After RESET. */
    void reset() throws IOException {
        if (tokens.acceptName("SEARCH_PATH") || tokens.accept("ALL")) {
            contents.path(List.of());
        }
    }

    /** After USE. Its end is the end of the line, whatever follows. */
    void use() throws IOException {
        String name = tokens.requiredName().get(0);
        if (contents.dialect() == Dialect.MYSQL) {
            contents.path(List.of(name));
        } else {
            contents.database(name);
        }
        tokens.endHere();
    }
}
