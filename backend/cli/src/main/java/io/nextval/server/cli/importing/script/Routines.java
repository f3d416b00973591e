package io.nextval.server.cli.importing.script;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Finds the end of a routine, trigger, view or procedural block, and keeps its words. */
final class Routines {
    /** What may follow the END of something that did not begin with BEGIN or CASE. */
    private static final Set<String> LOOPS = Set.of("IF", "LOOP", "WHILE", "REPEAT", "FOR");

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
        contents.code().define(name, body(0));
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
    void view(boolean materialized) throws IOException {
        String name = name();
        Words words = dialect == Dialect.SQL_SERVER ? body(0) : tokens.restAsWords();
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
            // It counts for every event.
        }
        List<String> table = tokens.name();
        Words words = body(0);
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
        contents.code().run(body(open), contents.because("a procedural block is not evaluated"));
    }

    /** SQL Server's bodies end at GO, Oracle's at a slash, and others where nothing is open. */
    private Words body(int opened) throws IOException {
        boolean batches = dialect == Dialect.SQL_SERVER || dialect == Dialect.ORACLE;
        Words words = tokens.record();
        int open = opened;
        boolean ended =
                tokens.kind() == Tokens.Kind.END && (batches ? tokens.isBatchEnd() : open == 0);
        while (!ended && !tokens.isTextEnd()) {
            boolean more = tokens.kind() == Tokens.Kind.END ? tokens.begin() : tokens.next();
            String word = tokens.word();
            if (word.equals("BEGIN") || word.equals("CASE")) {
                open++;
            } else if (word.equals("END")) {
                tokens.next();
                if (!LOOPS.contains(tokens.word())) {
                    open--;
                    if (!tokens.word().equals("CASE")) {
                        tokens.back();
                    }
                }
                more = tokens.kind() != Tokens.Kind.END;
            }
            ended =
                    batches
                            ? tokens.isBatchEnd()
                            : !more && (open <= 0 || tokens.hasOwnDelimiter());
        }
        tokens.stopRecording();
        if (tokens.isTextEnd()
                && dialect != Dialect.SQL_SERVER
                && (open > 0 || dialect == Dialect.ORACLE)) {
            // What looks like its body may be statements of the file.
            contents.code().run(words, contents.because("a routine has no end"));
        }
        return words;
    }
}
