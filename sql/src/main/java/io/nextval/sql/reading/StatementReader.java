package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.query.AccountCallReader;
import io.nextval.sql.reading.query.CounterCallReader;
import io.nextval.sql.reading.query.ForwardSetvalReader;
import io.nextval.sql.reading.query.Grammar;
import io.nextval.sql.reading.query.QueryTree;
import io.nextval.sql.reading.query.SelectReader;
import io.nextval.sql.reading.query.SequenceCalls;
import io.nextval.sql.reading.query.SetConfigReader;
import io.nextval.sql.reading.term.Expected;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.CounterCall;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.Query;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SessionAction.Kind;
import io.nextval.sql.statement.SetConfig;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.SourceText;
import io.nextval.sql.text.Token;

import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Reads one statement. Its first word decides: commands are read here word by word, queries by the
 * generated parser. A query becomes a {@link Select} if the driver can make its rows, else a {@link
 * Query}; numbers of sequences are drawn in a Select only.
 */
public final class StatementReader {
    private static final Set<String> QUERIES = Set.of("select", "values", "with", "table", "(");

    private static final List<String> STATEMENTS =
            List.of(
                    "SELECT",
                    "CREATE",
                    "GRANT",
                    "REVOKE",
                    "ALTER",
                    "DROP",
                    "COMMENT",
                    "SHOW",
                    "DESCRIBE",
                    "EXPLAIN",
                    "SET",
                    "RESET",
                    "BEGIN",
                    "COMMIT",
                    "ROLLBACK",
                    "VALUES",
                    "WITH",
                    "TABLE",
                    "CALL",
                    "DISCARD",
                    "START",
                    "SAVEPOINT",
                    "RELEASE",
                    "ABORT");

    /** Statements that other databases have and Nextval lacks. */
    private static final Set<String> OTHER_STATEMENTS =
            Set.of(
                    "analyze",
                    "checkpoint",
                    "cluster",
                    "copy",
                    "declare",
                    "delete",
                    "fetch",
                    "flashback",
                    "import",
                    "insert",
                    "listen",
                    "load",
                    "lock",
                    "merge",
                    "move",
                    "notify",
                    "purge",
                    "refresh",
                    "reindex",
                    "rename",
                    "replace",
                    "security",
                    "truncate",
                    "update",
                    "upsert",
                    "vacuum");

    private static final Set<String> SESSION_FUNCTIONS =
            Set.of(
                    "current_schema",
                    "current_database",
                    "current_catalog",
                    "current_user",
                    "session_user",
                    "version");

    private static final String EXPECTED = "expected a statement such as SELECT, CREATE or SHOW";
    private static final String BESIDE =
            "a query with sequence functions may also use only constants, parameters and casts";

    private static final String AROUND =
            "docs/reference/expressions.md lists what a query with sequence functions may contain";

    private final SourceText source;
    private final NameReader names;

    private final boolean computed;

    /**
     * @param computed whether operators and other functions may stand around sequence functions
     */
    public StatementReader(SourceText source, boolean computed) {
        this.computed = computed;
        this.source = source;
        this.names = new NameReader(source);
    }

    /**
     * Reads the whole statement.
     *
     * @throws SqlException 0AX00 for a statement that is not supported, or what its parts throw
     */
    public Statement read() throws SqlException {
        return read(false);
    }

    /** As {@link #read}, but accepts a time zone that this Java runtime lacks. */
    public Statement readStored() throws SqlException {
        return read(true);
    }

    private Statement read(boolean stored) throws SqlException {
        String word = Identifier.fold(source.tokenAt(source.firstToken()));
        return QUERIES.contains(word) ? query() : command(word, new Tokens(source, stored));
    }

    private Statement command(String word, Tokens tokens) throws SqlException {
        Token first = tokens.next(EXPECTED);
        return switch (word) {
            case "create" -> new DefinitionReader(tokens).create();
            case "alter" -> new DefinitionReader(tokens).alter();
            case "drop" -> new DefinitionReader(tokens).drop();
            case "grant" -> new GrantReader(tokens, false).read();
            case "revoke" -> new GrantReader(tokens, true).read();
            case "comment" -> new DefinitionReader(tokens).comment();
            case "for" -> new DatabaseReader(tokens).read();
            case "show" -> new ShowReader(tokens).show();
            case "describe", "desc" -> new ShowReader(tokens).describe();
            case "explain" -> explain(tokens);
            case "call", "do" -> call(tokens, word.toUpperCase(Locale.ROOT));
            case "set" -> new SetReader(tokens).set();
            case "reset" -> new SetReader(tokens).reset();
            case "discard" -> new SetReader(tokens).discard();
            case "use" -> new SetReader(tokens).use();
            case "begin" -> new TransactionReader(tokens).begin();
            case "start" -> new TransactionReader(tokens).start();
            case "commit", "end" -> new TransactionReader(tokens).end(Kind.COMMIT);
            case "rollback", "abort" -> new TransactionReader(tokens).end(Kind.ROLLBACK);
            case "savepoint" -> new TransactionReader(tokens).savepoint();
            case "release" -> new TransactionReader(tokens).release();
            case "unlisten", "deallocate", "close" -> new SetReader(tokens).nothing(word);
            default -> throw unknown(first, word);
        };
    }

    private static SqlException unknown(Token first, String word) {
        int position = first.position();
        if (word.equals("prepare") || word.equals("execute")) {
            return Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    word.toUpperCase(Locale.ROOT) + " is not supported",
                    "PREPARE name AS query and EXECUTE name work on PostgreSQL's protocol;"
                            + " with JDBC, use a PreparedStatement",
                    position);
        } else if (word.equals("rename")) {
            return Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "RENAME is not supported",
                    "write ALTER SEQUENCE name RENAME TO new_name",
                    position);
        } else if (OTHER_STATEMENTS.contains(word)) {
            return Errors.notSupported(word.toUpperCase(Locale.ROOT), position);
        }
        if (SequenceCalls.FUNCTIONS.contains(word) || CounterCall.Function.of(word) != null) {
            return Errors.syntaxAt(first.text(), "write SELECT " + word + "(…)", position);
        }
        String meant = first.isName() ? Expected.closest(word, STATEMENTS) : null;
        return Errors.syntaxAt(
                first.text(), meant == null ? EXPECTED : "did you mean " + meant + "?", position);
    }

    private Statement explain(Tokens tokens) throws SqlException {
        tokens.accept("PLAN", "FOR");
        Token next = tokens.peek();
        if (next == null) {
            throw tokens.unexpected("expected a statement");
        }
        for (String word : List.of("ANALYZE", "VERBOSE", "EXPLAIN")) {
            if (next.isWord(word)) {
                throw Errors.notSupported("EXPLAIN " + word, next.position());
            }
        }
        source.skipTo(next.start());
        return new Explain(read());
    }

    /** Reads HSQLDB's CALL and MariaDB's DO, which evaluate an expression for its side effects. */
    private Statement call(Tokens tokens, String command) throws SqlException {
        Token next = tokens.next("expected NEXT VALUE FOR");
        if (command.equals("DO")
                && (next.kind() == Scanner.Kind.STRING || next.isWord("LANGUAGE"))) {
            throw Errors.doBlock(source.firstToken() + 1);
        }
        source.skipTo(next.start());
        SqlNode value = Grammar.expression(source);
        if (!SequenceCalls.isIn(value)) {
            throw Errors.notSupported(command + " of anything but a sequence", next.position());
        }
        return new SelectReader(source, names, computed).call(value);
    }

    /** {@code SELECT * FROM current_schema()} and its like; null for any other query. */
    private @Nullable Select sessionFunction() throws SqlException {
        Tokens tokens = new Tokens(source);
        Token function =
                tokens.accept("SELECT") && tokens.acceptSymbol('*') && tokens.accept("FROM")
                        ? tokens.peek()
                        : null;
        if (function == null || !SESSION_FUNCTIONS.contains(Identifier.fold(function.text()))) {
            return null;
        }
        tokens.next(EXPECTED);
        // SourceText has removed the parentheses of those that are keywords.
        boolean called =
                tokens.acceptSymbol('(') ? tokens.acceptSymbol(')') : !function.isWord("VERSION");
        if (!called || !tokens.atEnd()) {
            return null;
        }
        source.skipTo(function.start());
        return new SelectReader(source, names, false).call(Grammar.expression(source));
    }

    private Statement query() throws SqlException {
        Select function = sessionFunction();
        if (function != null) {
            return function;
        }
        SqlNode tree = Grammar.parse(source);
        if (!tree.isA(SqlKind.QUERY)) {
            throw Errors.syntaxAt(
                    source.tokenAt(source.firstToken()), EXPECTED, source.firstToken() + 1);
        }
        SetConfig setting = new SetConfigReader(source, names).read(tree);
        if (setting != null) {
            return setting;
        }
        AccountCall account = new AccountCallReader(source, names, computed).read(tree);
        if (account != null) {
            return account;
        }
        CounterCall counter = new CounterCallReader(source, names, computed).read(tree);
        if (counter != null) {
            return counter;
        }
        boolean sequences = SequenceCalls.isIn(tree);
        if (sequences && computed) {
            return computed(tree);
        }
        try {
            Select select = new SelectReader(source, names, false).query(tree);
            if (sequences
                    || select.items().stream().noneMatch(item -> readsTime(item.expression()))) {
                return select;
            }
        } catch (SqlException e) {
            if (!e.sqlState().equals(SqlState.FEATURE_NOT_SUPPORTED)) {
                throw e;
            }
            if (sequences) {
                throw e.hint().isEmpty()
                        ? Errors.error(e.sqlState(), e.getMessage(), BESIDE, e.position())
                        : e;
            }
        }
        QueryTree.prepare(tree, source);
        return new Query(source.queryText(), source.parameterCount());
    }

    /** The server reads more forms of a timestamp's text than the driver does. */
    private static boolean readsTime(Expression expression) {
        return expression instanceof Expression.Cast cast
                && (cast.operand() instanceof Expression.Literal
                        ? cast.typeName().equals("timestamptz")
                        : readsTime(cast.operand()));
    }

    private Statement computed(SqlNode tree) throws SqlException {
        try {
            ForwardSetval forward = new ForwardSetvalReader(source, names).read(tree);
            if (forward != null) {
                return forward;
            }
            Select select = new SelectReader(source, names, true).query(tree);
            if (select.nodes().stream().noneMatch(Expression::isSequenceCall)) {
                throw Errors.notSupported("a sequence function in an unused WITH query", 0);
            }
            return select;
        } catch (SqlException e) {
            if (!e.sqlState().equals(SqlState.FEATURE_NOT_SUPPORTED)) {
                throw e;
            }
            String hint =
                    ForwardSetvalReader.hasSetval(tree)
                            ? ForwardSetval.HINT
                            : e.hint().isEmpty() ? AROUND : e.hint();
            throw Errors.error(e.sqlState(), e.getMessage(), hint, e.position());
        }
    }
}
