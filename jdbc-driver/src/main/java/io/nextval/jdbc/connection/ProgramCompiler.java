package io.nextval.jdbc.connection;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.rows.Evaluation;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.wire.Result;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Turns a statement's SQL into programs, within its timeout. Used by the executing thread. */
final class ProgramCompiler {
    private final StatementBase statement;
    private final NextvalConnection connection;
    private final Deadline deadline;

    ProgramCompiler(StatementBase statement, NextvalConnection connection, Deadline deadline) {
        this.statement = statement;
        this.connection = connection;
        this.deadline = deadline;
    }

    /** Compiles on the search path, with these sequence names in place of their parameters. */
    PreparedProgram compile(String sql, List<NameArgument> names) throws SQLException {
        statement.checkOpen();
        if (sql == null) {
            throw Errors.missing("the SQL text");
        }
        List<String> path = connection.session().path();
        return path.size() == 1
                ? compile(path.get(0), sql, names)
                : new PathSearch(statement, path).compile(sql, names);
    }

    /** Compiles with the given schema for unqualified names. */
    PreparedProgram compile(String schema, String sql, List<NameArgument> names)
            throws SQLException {
        deadline.start(statement.timeoutNanos());
        try {
            PreparedProgram program = connection.client().compile(schema, sql, names, deadline);
            if (deadline.isOver()) {
                throw StatementBase.notExecuted();
            }
            return program;
        } catch (ClientException e) {
            throw statement.translated(NamePositions.placed(e, schema, sql, names));
        } finally {
            deadline.end();
        }
    }

    /** The cached program for a text, or null. A cached text is a single statement. */
    @Nullable PreparedProgram known(String sql) throws SQLException {
        statement.checkOpen();
        if (sql == null) {
            throw Errors.missing("the SQL text");
        }
        Session session = connection.session();
        return session.searches() ? null : connection.client().known(session.schema(), sql);
    }

    /** Whether the program is still valid for the session's search path. */
    boolean isCurrent(PreparedProgram program) {
        Session session = connection.session();
        return program.schema().equals(session.schema()) && !session.searches();
    }

    /** Whether the sequences of a SELECT exist; nothing is drawn. */
    boolean exists(PreparedProgram select) throws SQLException {
        deadline.start(statement.timeoutNanos());
        try {
            Result unused = statement.programs().ask(select, StatementBase.NO_PARAMETERS);
            return true;
        } catch (ClientException e) {
            if (e.sqlState().equals(Errors.UNDEFINED)) {
                return false;
            }
            throw statement.translated(e);
        } finally {
            deadline.end();
        }
    }

    /** The program with the names of sequences that its parameters give. */
    PreparedProgram named(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        List<NameArgument> names = names(program, parameters);
        return names.isEmpty() ? program : compile(program.sql(), names);
    }

    List<NameArgument> names(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        if (program.program().nameParameters().isEmpty()) {
            return List.of();
        }
        StatementBase.checkGiven(program, parameters);
        List<NameArgument> names = new ArrayList<>();
        for (int parameter : program.program().nameParameters()) {
            ColumnSource computed = program.program().computedName(parameter);
            Object value =
                    computed == null
                            ? parameters[parameter - 1]
                            : new Evaluation(
                                            connection.client(),
                                            connection.session(),
                                            program,
                                            parameters)
                                    .name(computed);
            if (value == null) {
                throw computed == null ? Errors.noName(parameter) : Errors.nullName();
            }
            names.add(new NameArgument(parameter, value.toString()));
        }
        return names;
    }
}
