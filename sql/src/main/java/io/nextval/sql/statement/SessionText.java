package io.nextval.sql.statement;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.statement.SessionAction.Kind;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes session statements as canonical SQL. */
final class SessionText {
    private static final String CHARACTERISTICS = "default_transaction_";

    private SessionText() {}

    static String of(Session session) {
        List<SessionAction> actions = session.actions();
        SessionAction first = actions.get(0);
        List<SessionAction> others = actions.subList(1, actions.size());
        return switch (first.kind()) {
            case BEGIN -> modes("BEGIN", others);
            case COMMIT -> others.isEmpty() ? "COMMIT" : "COMMIT AND CHAIN";
            case ROLLBACK -> others.isEmpty() ? "ROLLBACK" : "ROLLBACK AND CHAIN";
            case SET_TRANSACTION -> modes("SET TRANSACTION", actions);
            case SET -> set(actions);
            case RESET -> "RESET " + (first.name().equals("all") ? "ALL" : variable(first.name()));
            case DISCARD_SEQUENCES -> "DISCARD SEQUENCES";
            case DISCARD_ALL -> "DISCARD ALL";
            case NONE -> none(first, actions);
        };
    }

    static String of(SetConfig set) {
        String value = set.value() == null ? "NULL" : SqlQuotes.literal(set.value());
        String call = "set_config(" + SqlQuotes.literal(set.name()) + ", " + value + ", false)";
        boolean plain = set.label().equals(SetConfig.FUNCTION);
        return "SELECT " + call + (plain ? "" : " AS " + Identifier.quoteIfNeeded(set.label()));
    }

    /** Writes the name of a variable, which may have dots. */
    static String variable(String name) {
        StringJoiner text = new StringJoiner(".");
        for (String part : name.split("\\.", -1)) {
            text.add(Identifier.quoteIfNeeded(part));
        }
        return text.toString();
    }

    private static String set(List<SessionAction> actions) {
        SessionAction first = actions.get(0);
        if (actions.size() > 1) {
            return first.name().startsWith(CHARACTERISTICS)
                    ? modes("SET SESSION CHARACTERISTICS AS TRANSACTION", actions)
                    : "ALTER SESSION SET "
                            + actions.stream()
                                    .map(SessionText::assignment)
                                    .collect(Collectors.joining(" "));
        }
        return "SET " + assignment(first);
    }

    private static String assignment(SessionAction action) {
        String value = action.value() == null ? "DEFAULT" : SqlQuotes.literal(action.value());
        return variable(action.name()) + " = " + value;
    }

    private static String none(SessionAction action, List<SessionAction> actions) {
        if (action.value() != null) {
            return action.name() + " " + Identifier.quoteIfNeeded(action.value());
        }
        if (!action.name().endsWith("DEFERRABLE")) {
            return action.name();
        }
        boolean session = actions.stream().anyMatch(other -> other.kind() == Kind.SET);
        return modes(
                session ? "SET SESSION CHARACTERISTICS AS TRANSACTION" : "SET TRANSACTION",
                actions);
    }

    private static String modes(String command, List<SessionAction> actions) {
        StringJoiner modes = new StringJoiner(", ");
        for (SessionAction action : actions) {
            modes.add(mode(action));
        }
        return actions.isEmpty() ? command : command + " " + modes;
    }

    private static String mode(SessionAction action) {
        String name = action.name().replace(CHARACTERISTICS, "");
        String value = String.valueOf(action.value());
        if (name.equals(SessionAction.ISOLATION)) {
            return "ISOLATION LEVEL " + value.toUpperCase(Locale.ROOT);
        }
        if (name.equals(SessionAction.READ_ONLY)) {
            return value.equals("on") ? "READ ONLY" : "READ WRITE";
        }
        return name;
    }
}
