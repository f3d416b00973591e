package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Words;

import java.io.IOException;
import java.util.Set;

/**
 * Finds the end of one routine, trigger or procedural block. In SQL Server that is the end of the
 * batch. In Oracle it is a slash or the routine's own END, and elsewhere the first end of a
 * statement outside of all blocks.
 */
final class Body {
    /** What may follow the END of something that did not begin with BEGIN or CASE. */
    private static final Set<String> LOOPS = Set.of("IF", "LOOP", "WHILE", "REPEAT", "FOR");

    private static final Set<String> TRANSACTIONS = Set.of("tran", "transaction", "distributed");
    private static final Set<String> CHANGES =
            Set.of(
                    "CREATE", "ALTER", "DROP", "INSERT", "UPDATE", "MERGE", "DBCC", "EXEC",
                    "EXECUTE");

    private final Tokens tokens;
    private final Dialect dialect;
    private final boolean batches;

    /** How many BEGIN and CASE lack their END. */
    private int open;

    /** Whether the outermost of them is a CASE. */
    private boolean inCase;

    /** How many of Oracle's routines lack their END: this one, and those that it declares. */
    private int routines = 1;

    /** Whether the current statement declares a routine of Oracle, whose IS or AS is to come. */
    private boolean declares;

    /** Whether the code of SQL Server is complete if nothing is open: a view, or one block. */
    private boolean enclosed;

    private String previous = "";

    Body(Tokens tokens, Dialect dialect, int open, boolean view) {
        this.tokens = tokens;
        this.dialect = dialect;
        this.batches = dialect == Dialect.SQL_SERVER || dialect == Dialect.ORACLE;
        this.open = open;
        this.enclosed = view;
    }

    /** Moves to the end; false if the text ends before it. */
    boolean skip() throws IOException {
        while (!isAtEnd() && !tokens.isTextEnd()) {
            boolean fresh = tokens.kind() == Tokens.Kind.END;
            tokens.procedural(dialect == Dialect.ORACLE ? routines > 0 : open > 0);
            if (fresh ? tokens.begin() : tokens.next()) {
                declares &= !fresh;
                checkForStatement(tokens.word(), fresh);
                take(tokens.isSymbol('.') ? "." : tokens.word());
            }
        }
        tokens.procedural(false);
        return !tokens.isTextEnd()
                || dialect == Dialect.SQL_SERVER
                || (dialect == Dialect.ORACLE ? routines <= 0 : open <= 0);
    }

    private boolean isAtEnd() {
        if (tokens.kind() != Tokens.Kind.END) {
            return false;
        }
        return batches
                ? tokens.isBatchEnd() || (dialect == Dialect.ORACLE && routines <= 0)
                : open <= 0 || tokens.hasOwnDelimiter();
    }

    /** A missing slash or GO must not hide the statements after it. */
    private void checkForStatement(String word, boolean fresh) throws IOException {
        if (dialect == Dialect.ORACLE && !previous.equals(".")) {
            if (word.equals("CREATE") || (fresh && open == 0 && CHANGES.contains(word))) {
                tokens.lacksEnd(word, "add a line with a slash before it");
            }
        } else if (dialect == Dialect.SQL_SERVER && fresh && open == 0) {
            String token = tokens.text();
            boolean changes = CHANGES.contains(word) || token.matches(":(r\\s.*)?");
            if ((enclosed && changes) || (word.equals("CREATE") && createsPermanentObject())) {
                tokens.lacksEnd(
                        token,
                        "add a line with GO before it, or put the whole routine between BEGIN and END");
            }
        }
    }

    private boolean createsPermanentObject() throws IOException {
        return tokens.accept("SEQUENCE")
                || (tokens.accept("TABLE") && !tokens.ahead().matches("\\[?#.*"));
    }

    private void take(String word) throws IOException {
        switch (previous.equals(".") ? "" : word) {
            case "BEGIN" -> begin();
            case "CASE" -> inCase |= open++ == 0;
            case "END" -> end();
            case "PROCEDURE", "FUNCTION" -> declares = true;
            case "IS", "AS" -> {
                routines += declares ? 1 : 0;
                declares = false;
            }
            // Each section of a compound trigger has an END of its own.
            case "BEFORE", "AFTER", "INSTEAD" -> declares |= open == 0;
            default -> {}
        }
        previous = word;
    }

    private void begin() throws IOException {
        String next = Words.first(tokens.ahead());
        if (dialect != Dialect.SQL_SERVER || !TRANSACTIONS.contains(next)) {
            enclosed |= open == 0 && previous.equals("AS") && !next.equals("try");
            open++;
        }
    }

    private void end() throws IOException {
        tokens.procedural(open > 1); // the next token may already be outside
        tokens.next();
        if (LOOPS.contains(tokens.word()) && dialect != Dialect.SQL_SERVER) {
            return;
        } else if (!tokens.word().equals("CASE") && tokens.kind() != Tokens.Kind.END) {
            tokens.back();
        }
        open = Math.max(0, open - 1);
        if (open == 0) {
            routines -= inCase ? 0 : 1;
            inCase = false;
        }
    }
}
