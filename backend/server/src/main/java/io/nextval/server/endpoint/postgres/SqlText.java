package io.nextval.server.endpoint.postgres;

import io.nextval.routing.text.Token;
import io.nextval.routing.text.Tokenizer;
import io.nextval.routing.text.Vendor;
import io.nextval.sql.SqlState;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * One statement of a client's text, with a {@code ?} for each {@code $1} as our own SQL has it. Its
 * length is that of the client's text, so that places in errors are right. Immutable.
 *
 * @param sql for the driver
 * @param start where it begins in the client's text, from 0
 * @param parameters for each {@code ?} the number behind the dollar sign
 */
record SqlText(String sql, int start, List<Integer> parameters) {
    private static final int PARAMETER_DIGITS_MAX = 9;

    SqlText {
        parameters = List.copyOf(parameters);
    }

    /**
     * The statements of a text, between semicolons; none if there are only spaces and comments.
     *
     * @throws SQLException 42601 for a question mark, which is no parameter here
     */
    static List<SqlText> of(String text) throws SQLException {
        List<SqlText> statements = new ArrayList<>();
        StringBuilder sql = new StringBuilder(text);
        List<Integer> parameters = new ArrayList<>();
        List<Token> tokens = Tokenizer.tokens(text, Vendor.NEXTVAL);
        int start = -1;
        int end = 0;
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (!token.isSignificant() && !isOpenComment(text, token)) {
                continue;
            }
            char first = text.charAt(token.start());
            if (token.kind() == Token.Kind.PLACEHOLDER) {
                throw ProtocolErrors.of(
                        SqlState.SYNTAX_ERROR,
                        "syntax error at or near \"?\"",
                        "write $1",
                        token.start() + 1);
            } else if (token.kind() == Token.Kind.SYMBOL && first == ';') {
                if (start >= 0) {
                    statements.add(new SqlText(sql.substring(start, end), start, parameters));
                    parameters = new ArrayList<>();
                }
                start = -1;
                continue;
            }
            start = start < 0 ? token.start() : start;
            end = token.end();
            Token next = i + 1 < tokens.size() ? tokens.get(i + 1) : null;
            if (first == '$'
                    && token.kind() == Token.Kind.SYMBOL
                    && next != null
                    && isNumber(text, next)) {
                parameters.add(Integer.parseInt(text.substring(next.start(), next.end())));
                sql.setCharAt(token.start(), '?');
                for (int at = next.start(); at < next.end(); at++) {
                    sql.setCharAt(at, ' ');
                }
                end = next.end();
                i++;
            }
        }
        if (start >= 0) {
            statements.add(new SqlText(sql.substring(start, end), start, parameters));
        }
        return statements;
    }

    /** One without an end is left for the parser to refuse. */
    private static boolean isOpenComment(String text, Token token) {
        return token.end() == text.length()
                && text.startsWith("/*", token.start())
                && !text.endsWith("*/");
    }

    private static boolean isNumber(String text, Token token) {
        if (token.kind() != Token.Kind.NUMBER
                || token.end() - token.start() > PARAMETER_DIGITS_MAX) {
            return false;
        }
        for (int at = token.start(); at < token.end(); at++) {
            if (text.charAt(at) < '0' || text.charAt(at) > '9') {
                return false;
            }
        }
        return true;
    }

    /** How many parameters a client gives. */
    int parameterCount() {
        int highest = 0;
        for (int parameter : parameters) {
            highest = Math.max(highest, parameter);
        }
        return highest;
    }
}
