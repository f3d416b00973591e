package io.nextval.server.endpoint.postgres;

import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.Token;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One statement of a client's text, with each placeholder such as {@code $1} replaced by {@code ?}.
 * Its length is that of the client's text, so that error positions are right. Immutable.
 *
 * @param sql for the driver
 * @param start where it begins in the client's text, from 0
 * @param parameters for each {@code ?} the number after the dollar sign
 */
record SqlText(String sql, int start, List<Integer> parameters) {
    private static final Pattern PARAMETER_NUMBER = Pattern.compile("[0-9]{1,9}");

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
        List<Token> tokens = tokens(text);
        int start = -1;
        int end = 0;
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.isSymbol('?')) {
                throw ProtocolErrors.of(
                        SqlState.SYNTAX_ERROR,
                        "syntax error at or near \"?\"",
                        "write $1",
                        token.position());
            } else if (token.isSymbol(';')) {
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
            if (token.isSymbol('$') && next != null && next.start() == end && isNumber(next)) {
                parameters.add(Integer.parseInt(next.text()));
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

    /** Returns the tokens without spaces and comments. An open comment stays, to be rejected. */
    static List<Token> tokens(String text) {
        List<Token> tokens = new ArrayList<>();
        Scanner scanner = new Scanner(lenient(text), 0);
        while (scanner.next()) {
            Scanner.Kind kind = scanner.kind();
            boolean closed = scanner.terminated() || text.endsWith("*/");
            if (kind != Scanner.Kind.SPACE && !(kind == Scanner.Kind.COMMENT && closed)) {
                String written = text.substring(scanner.start(), scanner.end());
                tokens.add(new Token(kind, written, scanner.start(), scanner.end()));
            }
        }
        return tokens;
    }

    /**
     * Masks what this port accepts beyond PostgreSQL: Unicode spaces around a statement, and
     * {@code @} and {@code #} in the name of a prepared statement.
     */
    private static String lenient(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            char c = chars[i];
            if (Character.isWhitespace(c) && !Scanner.isSpace(c)) {
                chars[i] = ' ';
            } else if (c == '@'
                    || (c == '#' && i > 0 && Character.isJavaIdentifierPart(chars[i - 1]))) {
                chars[i] = '_';
            }
        }
        return new String(chars);
    }

    private static boolean isNumber(Token token) {
        return PARAMETER_NUMBER.matcher(token.text()).matches();
    }

    /** Returns the number of parameters that the client must bind. */
    int parameterCount() {
        int highest = 0;
        for (int parameter : parameters) {
            highest = Math.max(highest, parameter);
        }
        return highest;
    }
}
