package io.nextval.server.endpoint.postgres;

import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.endpoint.postgres.protocol.ValueType;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.Token;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses one {@link PreparedCommand}. Not thread-safe. */
final class PreparedCommandReader {
    private static final Pattern FIRST_WORD =
            Pattern.compile("(prepare|execute|deallocate)\\b", Pattern.CASE_INSENSITIVE);
    private static final Set<String> QUERIES = Set.of("select", "values", "with", "table", "(");

    private final SqlText text;
    private final List<Token> tokens;
    private int at;

    private PreparedCommandReader(SqlText text) {
        this.text = text;
        this.tokens = SqlText.tokens(text.sql());
        tokens.removeIf(token -> token.kind() == Scanner.Kind.COMMENT);
    }

    /**
     * Returns null for any other statement.
     *
     * @throws SQLException with a position in this statement
     */
    static @Nullable PreparedCommand read(SqlText text) throws SQLException {
        return FIRST_WORD.matcher(text.sql()).lookingAt()
                ? new PreparedCommandReader(text).read()
                : null;
    }

    private @Nullable PreparedCommand read() throws SQLException {
        if (accept("prepare")) {
            return word(at).equals("transaction") && tokens.size() == 3 ? null : prepare();
        } else if (accept("execute")) {
            return execute();
        } else if (!accept("deallocate")) {
            return null;
        }
        if (tokens.size() > 2) {
            expect("prepare");
        }
        return ended(new PreparedCommand.Deallocate(accept("all") ? null : name()));
    }

    private PreparedCommand prepare() throws SQLException {
        String name = name();
        List<Integer> types = new ArrayList<>();
        if (accept("(")) {
            do {
                types.add(type());
            } while (accept(","));
            expect(")");
        }
        expect("as");
        if (!QUERIES.contains(word(at))) {
            throw unexpected("PREPARE takes a query, such as SELECT nextval('orders')");
        }
        int start = tokens.get(at).start();
        return new PreparedCommand.Prepare(
                name,
                types,
                new SqlText(text.sql().substring(start), text.start() + start, text.parameters()));
    }

    private int type() throws SQLException {
        int first = at;
        skipItem();
        List<String> words = new ArrayList<>();
        for (int i = first; i < at && !word(i).equals("("); i++) {
            words.add(word(i).replace("\"", ""));
        }
        String name = String.join(" ", words).replace("pg_catalog . ", "");
        ValueType type = ValueType.named(name);
        if (type == null) {
            throw ProtocolErrors.of(
                    SqlState.UNDEFINED_OBJECT,
                    "type \"" + name + "\" does not exist",
                    "use a type such as text, bigint or uuid",
                    tokens.get(first).position());
        }
        return type.oid();
    }

    private PreparedCommand execute() throws SQLException {
        String name = name();
        List<PreparedCommand.Argument> arguments = new ArrayList<>();
        if (accept("(")) {
            do {
                arguments.add(argument());
            } while (accept(","));
            expect(")");
        }
        return ended(new PreparedCommand.Execute(name, arguments));
    }

    /** Queries have no values of type uuid or bytea, so such literals are recognised here. */
    private PreparedCommand.Argument argument() throws SQLException {
        int first = at;
        skipItem();
        String sql = text.sql().substring(tokens.get(first).start(), tokens.get(at - 1).end());
        int count = at - first;
        int literal = first;
        ValueType type = null;
        if (count == 2) {
            type = ValueType.named(word(first));
            literal = first + 1;
        } else if (count == 4 && text.sql().startsWith("::", tokens.get(first + 1).start())) {
            type = ValueType.named(word(first + 3));
        } else if (count == 6 && word(first).equals("cast") && word(first + 3).equals("as")) {
            type = ValueType.named(word(first + 4));
            literal = first + 2;
        }
        String value =
                count == 1 || type == ValueType.UUID || type == ValueType.BYTEA
                        ? literal(literal)
                        : null;
        return new PreparedCommand.Argument(sql, value, type == null ? 0 : type.oid());
    }

    private @Nullable String literal(int index) {
        String written = written(index);
        if (written.startsWith("'")) {
            return tokens.get(index).unquoted();
        }
        return written.matches("0|[1-9][0-9]*") ? written : null;
    }

    /** Moves to the comma or parenthesis that ends an item of a list. */
    private void skipItem() throws SQLException {
        int first = at;
        for (int depth = 0; at < tokens.size(); at++) {
            String word = word(at);
            if (depth == 0 && (word.equals(",") || word.equals(")"))) {
                break;
            }
            depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
        }
        if (at == first || at == tokens.size()) {
            throw unexpected("");
        }
    }

    private String name() throws SQLException {
        if (at < tokens.size() && tokens.get(at).isName()) {
            return word(at++);
        }
        String quoted = written(at);
        if (quoted.length() < 3 || !quoted.startsWith("\"") || !quoted.endsWith("\"")) {
            throw unexpected("expected the name of a prepared statement");
        }
        return tokens.get(at++).unquoted();
    }

    private PreparedCommand ended(PreparedCommand command) throws SQLException {
        if (at < tokens.size()) {
            throw unexpected("");
        }
        return command;
    }

    private boolean accept(String word) {
        boolean next = word(at).equals(word);
        at += next ? 1 : 0;
        return next;
    }

    private void expect(String word) throws SQLException {
        if (!accept(word)) {
            throw unexpected("expected " + word.toUpperCase(Locale.ROOT));
        }
    }

    private String word(int index) {
        return Identifier.fold(written(index));
    }

    /** Empty after the last token. */
    private String written(int index) {
        return index < tokens.size() ? tokens.get(index).text() : "";
    }

    private SQLException unexpected(String hint) {
        return ProtocolErrors.of(
                at < tokens.size()
                        ? Errors.syntaxAt(written(at), hint, tokens.get(at).position())
                        : Errors.syntaxAtEnd(hint, text.sql().length() + 1),
                0);
    }
}
