package io.nextval.jdbc.connection;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.IdWait;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.GuardedChanges;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.jdbc.rows.Evaluation;
import io.nextval.jdbc.rows.GrantedRows;
import io.nextval.jdbc.rows.ListedRows;
import io.nextval.jdbc.rows.OneValue;
import io.nextval.jdbc.rows.Rows;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.rows.SessionActions;
import io.nextval.jdbc.rows.SessionRename;
import io.nextval.jdbc.rows.SteppedRows;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.text.SequenceCommand;
import io.nextval.routing.text.SqlText;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.SessionAction;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Runs programs for a statement, which gets their results. */
final class ProgramRunner {
    private static final String DROP_SCHEMA = "DROP SCHEMA";

    private final StatementBase statement;
    private final NextvalConnection connection;
    private final Deadline deadline;

    ProgramRunner(StatementBase statement, NextvalConnection connection, Deadline deadline) {
        this.statement = statement;
        this.connection = connection;
        this.deadline = deadline;
    }

    void run(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        if (IdWait.isUnderWay()) {
            IdWait.needs(groupOf(program));
        }
        if (program.shape() == PreparedProgram.Shape.ONE_VALUE) {
            runOneValue(program);
            return;
        }
        switch (program.program().kind()) {
            case ROWS -> runRows(program, parameters);
            case SESSION -> runActions(program, parameters);
            case COMMAND -> {
                Client client = connection.client();
                try {
                    if (program.isDrawnByServer()) {
                        runQuery(program, parameters);
                    } else {
                        runCommand(program, parameters);
                    }
                } finally {
                    if (program.mayChangeSequences() && GeneratorDraw.current() == null) {
                        client.changed(program.program().slot());
                        program.sequences().forEach(each -> client.changed(each.slot()));
                    }
                }
            }
            case QUERY -> runQuery(program, parameters);
        }
    }

    /**
     * Returns the group that must answer the program, or the cluster if any node can answer; null
     * if the group is not known.
     */
    private @Nullable Object groupOf(PreparedProgram program) throws SQLException {
        Cluster cluster = connection.client().cluster();
        if (!program.sequences().isEmpty()) {
            return cluster.groupOf(program.sequences().get(0).slot());
        }
        return program.program().kind() == ProgramKind.COMMAND
                ? cluster.groupOf(program.program().slot())
                : cluster;
    }

    private void runOneValue(PreparedProgram program) throws SQLException, ClientException {
        Client client = connection.client();
        Session session = connection.session();
        checkMayWrite(session, program);
        SequenceHandle sequence = program.sequences().get(0);
        GeneratorDraw generator = GeneratorDraw.current();
        Granted drawn =
                generator == null
                        ? session.draw(client, sequence, 1, deadline)
                        : generator.take(
                                client, sequence, connection.settings().reserve(), deadline);
        long value = drawn.first();
        session.numbers().drew(program, drawn.sequenceId(), value);
        statement.warn(drawn.notices());
        statement.result = new NextvalResultSet(statement, program.columns(), new OneValue(value));
    }

    private void runRows(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        Session session = connection.session();
        boolean granted =
                program.shape() == PreparedProgram.Shape.GRANTS
                        && (program.aggregates()
                                || !session.usesReserve(connection.client(), program));
        // Copy the parameters, so that later setters do not affect rows that are not yet read.
        @Nullable Object[] values = granted ? parameters : parameters.clone();
        Evaluation rows = new Evaluation(connection.client(), session, program, values);
        checkMayWrite(session, program);
        try {
            if (granted) {
                Rows drawn = GrantedRows.draw(rows, statement.maxRows(), deadline);
                statement.result = new NextvalResultSet(statement, rows.columns(), drawn);
            } else {
                SteppedRows steps = new SteppedRows(rows, statement.maxRows());
                steps.load(statement.fetchSize(), deadline);
                statement.result = new NextvalResultSet(statement, rows.columns(), steps);
            }
        } finally {
            statement.warn(rows.takeNotices()); // an error does not undo the draws before it
        }
    }

    private void runActions(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        connection.client();
        Session session = connection.session();
        List<SessionAction> actions = program.program().actions();
        statement.warn(SessionActions.run(session, actions, connection.getAutoCommit()));
        PathSearch.follow(session, actions, program.sql());
        if (program.givesRows()) {
            runRows(program, parameters);
        } else {
            statement.updateCount = 0;
        }
    }

    private void runQuery(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        if (program.isDrawnByServer()) {
            checkMayWrite(connection.session(), program);
        }
        take(ask(program, parameters));
    }

    private void runCommand(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        Session session = connection.session();
        String tag = program.program().tag();
        if (session.readOnly()) {
            throw Errors.readOnly(tag);
        }
        SessionRename rename =
                program.isRename()
                        ? new SessionRename(
                                session.numbers(),
                                program,
                                connection.client().identities(),
                                deadline)
                        : null;
        GuardedChanges guard = session.guard();
        Result answer =
                guard == null
                        ? ask(program, parameters)
                        : guard.execute(
                                program,
                                changedBy(program, session),
                                Arrays.asList(parameters),
                                session.zone(),
                                deadline);
        List<SequenceRef> sequences = program.program().sequences();
        if (rename == null) {
            sequences.forEach(session.numbers()::forget);
        } else if (answer.notices().isEmpty()) {
            rename.committed();
        } else {
            session.numbers().forget(sequences.get(0)); // IF EXISTS found no sequence
        }
        if (tag.equals(DROP_SCHEMA)) {
            session.numbers().doubtAll();
        }
        if (!program.givesRows()) {
            warnInBlock(tag, 1);
        }
        take(answer);
    }

    /** Returns the sequences of a command. The plan of CREATE and ALTER has only their slot. */
    private static List<SequenceRef> changedBy(PreparedProgram command, Session session) {
        List<SequenceRef> planned = command.program().sequences();
        SqlText.Name name = planned.isEmpty() ? SequenceCommand.subject(command.sql()) : null;
        if (name == null) {
            return planned;
        }
        String schema = Objects.requireNonNullElse(name.qualifier(), session.schema());
        return List.of(new SequenceRef(schema, name.name(), command.program().slot()));
    }

    private void warnInBlock(String tag, int statements) {
        if (connection.session().inBlock()) {
            String text = tag + " takes effect at once and is not undone by ROLLBACK";
            statement.warn(Collections.nCopies(statements, new Notice("01000", text)));
        }
    }

    /** Whether CREATE SEQUENCE needs nothing of the session but its schema. */
    boolean mayCreateEach() {
        Session session = connection.session();
        return !session.readOnly() && !session.searches() && session.guard() == null;
    }

    /** Executes CREATE SEQUENCE statements, see {@link Client#createEach}. */
    int createEach(List<@Nullable Object> statements) throws SQLException, ClientException {
        String schema = connection.session().schema();
        int count = connection.client().createEach(schema, statements, deadline);
        warnInBlock("CREATE SEQUENCE", count);
        return count;
    }

    /** Has a server execute the program. */
    Result ask(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException, ClientException {
        return connection
                .client()
                .execute(program, Arrays.asList(parameters), connection.session().zone(), deadline);
    }

    static void checkMayWrite(Session session, PreparedProgram program) throws SQLException {
        String write = program.firstWrite();
        if (write != null && session.readOnly()) {
            throw Errors.readOnly(write);
        }
    }

    private void take(Result answer) {
        if (answer.updateCount() >= 0) {
            statement.updateCount = answer.updateCount();
        } else {
            List<List<@Nullable Object>> rows = answer.rows();
            if (statement.maxRows() > 0 && rows.size() > statement.maxRows()) {
                rows = rows.subList(0, (int) statement.maxRows());
            }
            statement.result =
                    new NextvalResultSet(statement, answer.columns(), new ListedRows(rows));
        }
        statement.warn(answer.notices());
    }
}
