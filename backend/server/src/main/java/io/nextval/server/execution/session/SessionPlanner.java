package io.nextval.server.execution.session;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.OtherSettings;
import io.nextval.sql.statement.Session;
import io.nextval.sql.statement.SetConfig;
import io.nextval.wire.Notice;
import io.nextval.wire.Program;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;
import io.nextval.wire.program.SessionAction;
import io.nextval.wire.program.SessionActionKind;
import io.nextval.wire.program.SessionVariable;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Compiles a session statement into validated actions, which the driver runs. Stateless. */
public final class SessionPlanner {
    private SessionPlanner() {}

    /**
     * Compiles SET, RESET, DISCARD and the transaction statements.
     *
     * @throws SqlException 42704 unknown parameter, 55P02 read-only parameter, 22023 invalid value
     */
    public static Program plan(Session session) throws SqlException {
        return program(tag(session.actions().get(0)), session.actions(), List.of());
    }

    /** Compiles {@code set_config}, a SET that returns the value. */
    public static Program plan(SetConfig set) throws SqlException {
        ColumnSource value = new ColumnSource.Constant(set.value());
        return program(
                "SELECT",
                List.of(set.action()),
                List.of(new ProgramColumn(set.label(), "text", value)));
    }

    private static Program program(
            String tag,
            List<io.nextval.sql.statement.SessionAction> said,
            List<ProgramColumn> columns)
            throws SqlException {
        List<SessionAction> actions = new ArrayList<>(said.size());
        List<Notice> notices = new ArrayList<>();
        for (io.nextval.sql.statement.SessionAction action : said) {
            if (isWithoutEffect(action)) {
                notices.add(
                        new Notice(
                                SqlState.SUCCESSFUL_COMPLETION,
                                "the setting " + action.name() + " has no effect"));
                actions.add(action(SessionActionKind.NONE, tag, null));
            } else {
                actions.add(checked(action));
                if (action.name().equals("client_encoding")
                        && SessionChecks.isOtherEncoding(action.value())) {
                    notices.add(
                            new Notice(
                                    SqlState.WARNING,
                                    "client_encoding stays UTF8; send and expect UTF-8"));
                }
            }
        }
        return new Program(
                ProgramKind.SESSION,
                tag,
                0,
                List.of(),
                List.of(),
                columns,
                List.of(),
                RowSource.SINGLE,
                actions,
                notices);
    }

    private static boolean isWithoutEffect(io.nextval.sql.statement.SessionAction action) {
        return (action.kind() == io.nextval.sql.statement.SessionAction.Kind.SET
                        || action.kind() == io.nextval.sql.statement.SessionAction.Kind.RESET)
                && SessionVariable.of(action.name()) == null
                && OtherSettings.contains(action.name());
    }

    private static SessionAction checked(io.nextval.sql.statement.SessionAction action)
            throws SqlException {
        String name = action.name();
        String value = action.value();
        return switch (action.kind()) {
            case BEGIN -> action(SessionActionKind.BEGIN, name, value);
            case COMMIT -> action(SessionActionKind.COMMIT, name, value);
            case ROLLBACK -> action(SessionActionKind.ROLLBACK, name, value);
            case SET_TRANSACTION ->
                    action(SessionActionKind.SET_TRANSACTION, name, ofTransaction(name, value));
            case SET -> {
                SessionVariable variable = SessionChecks.settable(name);
                yield action(
                        SessionActionKind.SET,
                        variable.variable(),
                        SessionChecks.value(variable, value));
            }
            case RESET ->
                    action(
                            SessionActionKind.RESET,
                            name.equals("all") ? name : SessionChecks.settable(name).variable(),
                            null);
            case DISCARD_SEQUENCES -> action(SessionActionKind.DISCARD_SEQUENCES, name, value);
            case DISCARD_ALL -> action(SessionActionKind.DISCARD_ALL, name, value);
            case NONE -> action(SessionActionKind.NONE, name, value);
        };
    }

    private static SessionAction action(
            SessionActionKind kind, String name, @Nullable String value) {
        return new SessionAction(kind, name, value);
    }

    private static @Nullable String ofTransaction(String name, @Nullable String value)
            throws SqlException {
        if (value == null) {
            return null;
        }
        return name.equals("isolation")
                ? SessionChecks.isolation(SessionVariable.TRANSACTION_ISOLATION.variable(), value)
                : SessionChecks.flag(SessionVariable.TRANSACTION_READ_ONLY.variable(), value);
    }

    private static String tag(io.nextval.sql.statement.SessionAction first) {
        return switch (first.kind()) {
            case BEGIN -> "BEGIN";
            case COMMIT -> "COMMIT";
            case ROLLBACK -> "ROLLBACK";
            case SET_TRANSACTION, SET -> "SET";
            case RESET -> "RESET";
            case DISCARD_SEQUENCES -> "DISCARD SEQUENCES";
            case DISCARD_ALL -> "DISCARD ALL";
            case NONE -> ofNothing(first.name());
        };
    }

    /** Of what is about an object, the command without it. */
    private static String ofNothing(String command) {
        for (String tag : List.of("ALTER SCHEMA", "COMMENT")) {
            if (command.startsWith(tag)) {
                return tag;
            }
        }
        return command.toUpperCase(Locale.ROOT);
    }
}
