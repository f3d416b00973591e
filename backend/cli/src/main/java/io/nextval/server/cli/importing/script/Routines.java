package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Words;

import java.io.IOException;
import java.util.List;

/** Keeps the words of a routine, trigger, view or procedural block. */
final class Routines {
    private final Tokens tokens;
    private final Contents contents;
    private final Dialect dialect;

    Routines(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.dialect = contents.dialect();
    }

    /** After CREATE FUNCTION or its like. The file does not run the body until it calls it. */
    void routine() throws IOException {
        tokens.accept("BODY");
        String name = name();
        contents.code().define(name, body(0, false));
    }

    /** After ALTER FUNCTION or ALTER VIEW, which may give it a new name or a new query. */
    void alter() throws IOException {
        String name = name();
        tokens.skipParentheses();
        if (tokens.accept("RENAME") && tokens.accept("TO")) {
            contents.code().alias(name(), name);
        } else if (tokens.accept("AS")) {
            contents.code().define(name, tokens.restAsWords());
        }
    }

    /** After CREATE VIEW, DOMAIN or SYNONYM. */
    void view(String kind, boolean materialized) throws IOException {
        String name = name();
        boolean batch = dialect == Dialect.SQL_SERVER && kind.equals("VIEW");
        Words words = batch ? body(0, true) : tokens.restAsWords();
        contents.code().define(name, words);
        if (materialized && !words.mention("with no data")) {
            contents.code()
                    .run(
                            words,
                            contents.because("the query of a materialized view is not evaluated"));
        }
    }

    private String name() throws IOException {
        tokens.acceptIfExists();
        List<String> name = tokens.requiredName();
        return name.get(name.size() - 1);
    }

    /** After CREATE TRIGGER, whose table follows ON, or CREATE RULE, whose table follows TO. */
    void trigger(String beforeTable) throws IOException {
        while (tokens.next() && !tokens.word().equals(beforeTable)) {
            // The trigger is assumed to fire on every event.
        }
        List<String> table = tokens.name();
        Words words = body(0, false);
        if (dialect.columnsHaveSequences()) {
            words.remove("execute"); // EXECUTE FUNCTION names the function
        }
        if (!table.isEmpty()) {
            contents.table(table).triggers.add(words);
        }
    }

    /**
     * After the first word of a block, which the file runs.
     *
     * @param open 1 if that word was BEGIN
     */
    void block(int open) throws IOException {
        contents.code()
                .run(body(open, false), contents.because("a procedural block is not evaluated"));
    }

    private Words body(int open, boolean view) throws IOException {
        Words words = tokens.record();
        boolean ended = new Body(tokens, dialect, open, view).skip();
        tokens.stopRecording();
        if (!ended) {
            // What looks like its body may be statements of the file.
            contents.code().run(words, contents.because("a routine has no end"));
        }
        return words;
    }
}
