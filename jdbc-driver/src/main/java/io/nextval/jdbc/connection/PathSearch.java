package io.nextval.jdbc.connection;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Token;
import io.nextval.routing.text.Vendor;
import io.nextval.rules.SearchPath;
import io.nextval.rules.SqlQuotes;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.SessionAction;
import io.nextval.wire.program.SessionActionKind;
import io.nextval.wire.program.SessionVariable;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves the unqualified names of a statement to the first schema on the search path that has all
 * of them. A server compiles a statement against a single schema.
 *
 * <p>The absence of a sequence is never cached, since another client may create it and so hide the
 * one used so far. Its presence is cached from a successful draw until a draw fails. So no number
 * comes from a hidden sequence.
 */
final class PathSearch {
    private static final String NO_SCHEMA = "3F000";

    private final StatementBase statement;
    private final List<String> path;

    PathSearch(StatementBase statement, List<String> path) {
        this.statement = statement;
        this.path = path;
    }

    /** If no schema has all names, the error is that of the first schema that exists. */
    PreparedProgram compile(String sql, List<NameArgument> names) throws SQLException {
        PreparedProgram first = null;
        SQLException missing = null;
        for (String schema : path) {
            try {
                PreparedProgram program = statement.compiler().compile(schema, sql, names);
                if (hasAll(program)) {
                    return program;
                }
                first = first == null ? program : first;
            } catch (SQLException e) {
                if (!isMissing(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
                missing = missing == null ? e : missing;
            }
        }
        if (first == null) {
            throw requireNonNull(missing);
        }
        return first;
    }

    /**
     * The same text in the next schema, if what it names does not exist in this one any more and so
     * nothing was done; null if there is none.
     */
    static @Nullable PreparedProgram next(
            StatementBase statement, PreparedProgram program, ClientException failure)
            throws SQLException {
        List<String> path = statement.connection().session().path();
        int next = path.indexOf(program.schema()) + 1;
        boolean nothingDone =
                program.program().kind() != ProgramKind.ROWS || program.sequences().size() == 1;
        return next > 0 && next < path.size() && nothingDone && isMissing(failure.sqlState())
                ? new PathSearch(statement, path.subList(next, path.size()))
                        .compile(program.sql(), program.names())
                : null;
    }

    /** Takes the whole path from a SET search_path, of which servers tell the first schema. */
    static void follow(Session session, List<SessionAction> actions, String sql) {
        for (SessionAction action : actions) {
            if (action.kind() == SessionActionKind.SET
                    && action.value() != null
                    && SessionVariable.of(action.name()) == SessionVariable.SEARCH_PATH) {
                List<String> names = schemasOfSet(sql);
                if (names.size() > 1 && names.get(0).equals(action.value())) {
                    session.path(names);
                }
            }
        }
    }

    private boolean hasAll(PreparedProgram program) throws SQLException {
        List<SequenceRef> sequences = program.program().sequences();
        int existing = program.isRename() ? 1 : sequences.size();
        for (int i = 0; i < existing; i++) {
            SequenceRef sequence = sequences.get(i);
            if (sequence.schema().equals(program.schema())
                    && !program.sequences().get(i).isKnown()
                    && !exists(sequence)) {
                return false;
            }
        }
        return true;
    }

    private boolean exists(SequenceRef sequence) throws SQLException {
        String name =
                SqlQuotes.identifier(sequence.schema())
                        + '.'
                        + SqlQuotes.identifier(sequence.name());
        String sql = "SELECT nextval(" + SqlQuotes.literal(name) + ")";
        return statement
                .compiler()
                .exists(statement.compiler().compile(sequence.schema(), sql, List.of()));
    }

    private static boolean isMissing(String state) {
        return state.equals(Errors.UNDEFINED) || state.equals(NO_SCHEMA);
    }

    /** Returns the schemas in a statement that sets {@code search_path}; empty if it has none. */
    private static List<String> schemasOfSet(String sql) {
        SqlText text = new SqlText(sql, Vendor.NEXTVAL);
        int at = 0;
        while (at < text.size() && !text.isWord(at, "search_path")) {
            at++;
        }
        List<String> names = new ArrayList<>();
        do {
            at++;
            String name = text.isIdentifier(at + 1) ? text.identifier(at + 1) : null;
            if (name == null && text.is(at + 1, Token.Kind.STRING)) {
                name = text.literal(at + 1).value();
            }
            if (name == null) {
                return List.of();
            }
            names.add(name);
            at++;
        } while (text.isSymbol(at + 1, ","));
        return SearchPath.withoutUser(names);
    }
}
