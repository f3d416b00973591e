package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.statement.OtherSettings;
import io.nextval.sql.statement.Session;
import io.nextval.sql.statement.SessionAction;
import io.nextval.sql.statement.SessionAction.Kind;
import io.nextval.sql.text.Token;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads SET, RESET and DISCARD, after their first word. */
final class SetReader {
    private static final String ZONE = "timezone";
    private static final Pattern OFFSET = Pattern.compile("([+-]?)(\\d\\d?)(:\\d\\d)");
    private static final String VALUE = "expected a value";

    private final Tokens tokens;
    private final TransactionReader transactions;

    SetReader(Tokens tokens) {
        this.tokens = tokens;
        this.transactions = new TransactionReader(tokens);
    }

    Session set() throws SqlException {
        if (tokens.accept("SESSION", "CHARACTERISTICS")) {
            tokens.expect("AS");
            tokens.expect("TRANSACTION");
            return new Session(transactions.modes(Kind.SET, "default_transaction_"));
        }
        if (tokens.isNext("SESSION", "AUTHORIZATION") || tokens.isNext("ROLE")) {
            throw userChange();
        }
        if (!tokens.accept("SESSION")) {
            tokens.accept("LOCAL");
        }
        if (tokens.accept("TRANSACTION")) {
            return new Session(transactions.modes(Kind.SET_TRANSACTION, ""));
        }
        if (tokens.accept("CONSTRAINTS")) {
            return constraints();
        }
        if (tokens.accept("TIME", "ZONE")) {
            return set(ZONE, zone());
        }
        if (tokens.accept("NAMES")) {
            return set("client_encoding", value("client_encoding"));
        }
        boolean current = tokens.accept("CURRENT");
        if (tokens.isNext("SCHEMA")) {
            return schema();
        }
        if (current) {
            throw tokens.unexpected("expected SCHEMA", "SCHEMA");
        }
        String name = variable();
        boolean on = tokens.isNext("ON") || tokens.isNext("OFF");
        if (!(on && OtherSettings.contains(name))
                && !tokens.accept("TO")
                && !tokens.acceptSymbol('=')) {
            throw tokens.unexpected("expected = or TO");
        }
        return set(name, value(name));
    }

    /** The value of SET TIME ZONE; null is the default. */
    private @Nullable String zone() throws SqlException {
        if (!tokens.accept("INTERVAL")) {
            return tokens.accept("LOCAL") ? null : value(ZONE);
        }
        int position = tokens.position();
        Matcher offset = OFFSET.matcher(tokens.string());
        if (!offset.matches()) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "this interval is not supported as a time zone",
                    "write INTERVAL '+02:00' HOUR TO MINUTE",
                    position);
        }
        tokens.accept("HOUR", "TO", "MINUTE");
        return (offset.group(1).equals("-") ? "-" : "+")
                + (offset.group(2).length() == 1 ? "0" : "")
                + offset.group(2)
                + offset.group(3);
    }

    /** The assignments of Oracle's ALTER SESSION SET; its CURRENT_SCHEMA is the search path. */
    Session ofOracle() throws SqlException {
        List<SessionAction> actions = new ArrayList<>();
        do {
            String name = tokens.accept("CURRENT_SCHEMA") ? SessionAction.SEARCH_PATH : variable();
            if (!tokens.acceptSymbol('=')) {
                throw tokens.unexpected("expected =");
            }
            actions.add(new SessionAction(Kind.SET, name, single()));
        } while (!tokens.atEnd());
        return new Session(actions);
    }

    /** USE schema. */
    Session use() throws SqlException {
        return set(SessionAction.SEARCH_PATH, tokens.name());
    }

    Session reset() throws SqlException {
        String name = "";
        if (tokens.isNext("ROLE")) {
            throw userChange();
        }
        if (tokens.accept("TIME", "ZONE")) {
            name = ZONE;
        } else if (tokens.accept("TRANSACTION", "ISOLATION", "LEVEL")) {
            name = "transaction_isolation";
        } else if (tokens.accept("SESSION", "AUTHORIZATION")) {
            return done(new SessionAction(Kind.NONE, "RESET SESSION AUTHORIZATION", null));
        } else {
            name = tokens.accept("ALL") ? "all" : variable();
        }
        return done(new SessionAction(Kind.RESET, name, null));
    }

    private SqlException userChange() {
        return Errors.error(
                SqlState.FEATURE_NOT_SUPPORTED,
                "changing the user of a session is not supported",
                "open a connection as the other user",
                tokens.position());
    }

    Session discard() throws SqlException {
        String what = tokens.expect("SEQUENCES", "ALL", "PLANS", "TEMPORARY", "TEMP");
        return done(
                switch (what) {
                    case "SEQUENCES" -> new SessionAction(Kind.DISCARD_SEQUENCES, "", null);
                    case "ALL" -> new SessionAction(Kind.DISCARD_ALL, "", null);
                    case "PLANS" -> new SessionAction(Kind.NONE, "DISCARD PLANS", null);
                    default -> new SessionAction(Kind.NONE, "DISCARD TEMP", null);
                });
    }

    /** UNLISTEN *, DEALLOCATE ALL and CLOSE ALL, which pools send: they have no effect. */
    Session nothing(String word) throws SqlException {
        boolean star = word.equals("unlisten");
        if (star ? !tokens.acceptSymbol('*') : !tokens.accept("ALL")) {
            throw tokens.unexpected(star ? "expected *" : "expected ALL");
        }
        String command = word.toUpperCase(Locale.ROOT) + (star ? " *" : " ALL");
        return done(new SessionAction(Kind.NONE, command, null));
    }

    /** Reads the name of a variable, in lower case; it may have dots. */
    String variable() throws SqlException {
        StringBuilder name = new StringBuilder(marks()).append(tokens.name());
        while (tokens.acceptSymbol('.')) {
            name.append('.').append(tokens.name());
        }
        return Identifier.checkLength(Identifier.fold(name.toString()), tokens.position());
    }

    /** Reads the @ or @@ before a variable of a MariaDB session. */
    private String marks() {
        StringBuilder marks = new StringBuilder();
        while (tokens.acceptSymbol('@')) {
            marks.append('@');
        }
        return marks.toString();
    }

    private Session schema() throws SqlException {
        tokens.expect("SCHEMA");
        if (!tokens.acceptSymbol('=')) {
            tokens.accept("TO");
        }
        return set(SessionAction.SEARCH_PATH, value(SessionAction.SEARCH_PATH));
    }

    private Session constraints() throws SqlException {
        tokens.expect("ALL");
        String when = tokens.expect("DEFERRED", "IMMEDIATE");
        return done(new SessionAction(Kind.NONE, "SET CONSTRAINTS ALL " + when, null));
    }

    private Session set(String name, @Nullable String value) throws SqlException {
        return done(new SessionAction(Kind.SET, name, value));
    }

    private Session done(SessionAction action) throws SqlException {
        tokens.expectEnd();
        return new Session(List.of(action));
    }

    /** Reads a value or a list of values; null is DEFAULT. */
    private @Nullable String value(String variable) throws SqlException {
        if (tokens.accept("DEFAULT")) {
            return null;
        }
        List<String> values = new ArrayList<>();
        do {
            values.add(single());
        } while (tokens.acceptSymbol(','));
        if (!variable.equals(SessionAction.SEARCH_PATH)) {
            return String.join(", ", values);
        }
        values.removeIf(value -> value.equals("$user"));
        return values.isEmpty() ? null : Identifier.checkLength(values.get(0), 0);
    }

    private String single() throws SqlException {
        String number = tokens.number();
        if (number != null) {
            return number;
        }
        Token token = tokens.peek();
        if (token == null) {
            throw tokens.unexpected(VALUE);
        } else if (token.isSymbol('@')) {
            return variable();
        }
        return switch (token.kind()) {
            case STRING -> tokens.string();
            case QUOTED_NAME -> tokens.next(VALUE).unquoted();
            case WORD -> Identifier.fold(tokens.next(VALUE).text());
            default -> throw tokens.unexpected(VALUE);
        };
    }
}
