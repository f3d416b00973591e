package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.jdbc.connection.ConnectionOwner;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.connection.NextvalPreparedStatement;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.endpoint.postgres.protocol.ValueType;
import io.nextval.server.instruments.AuditLog;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Program;
import io.nextval.wire.ValueText;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The blocking operations of a client's session. They are called on a gateway thread, one at a
 * time; {@link #cancel} is thread-safe.
 */
final class StatementRun {

    private final NextvalConnection connection;
    private final Output output;
    private final ClientInfo client;
    private final SessionMemory memory;
    private final Standby standby;
    private volatile @Nullable NextvalPreparedStatement running;
    private volatile boolean cancelled;

    StatementRun(
            NextvalConnection connection,
            Output output,
            ClientInfo client,
            SessionMemory memory,
            Standby standby) {
        this.standby = standby;
        this.memory = memory;
        this.connection = connection;
        this.output = output;
        this.client = client;
    }

    /**
     * Compiles a statement as far as is needed to describe it; nothing is executed.
     *
     * @param failed whether the client's transaction has failed
     */
    PreparedProgram compile(SqlText text, boolean failed) throws SQLException {
        PreparedProgram program;
        try (NextvalPreparedStatement statement = prepare(text)) {
            program = program(statement, failed);
        }
        List<NameArgument> names = standIns(program);
        if (names.isEmpty()) {
            return program;
        }
        Deadline deadline = Deadline.after(StartupHandshake.STATEMENT_MILLIS * 1_000_000);
        try {
            return connection
                    .client()
                    .compile(connection.session().schema(), text.sql(), names, deadline);
        } catch (ClientException e) {
            throw Errors.of(e);
        } finally {
            deadline.end();
        }
    }

    /** Returns placeholders for sequence names and LIMIT; a plan needs values to have columns. */
    static List<NameArgument> standIns(PreparedProgram program) {
        List<NameArgument> names = new ArrayList<>();
        for (int parameter : program.program().nameParameters()) {
            boolean limit =
                    program.program().computedName(parameter) == null
                            && program.program().parameterTypes().get(parameter - 1).equals("int8");
            names.add(new NameArgument(parameter, limit ? "1" : "public.any" + parameter));
        }
        return names;
    }

    /** In a failed transaction, only a syntax error takes precedence over 25P02. */
    private static PreparedProgram program(NextvalPreparedStatement statement, boolean failed)
            throws SQLException {
        try {
            PreparedProgram program = statement.program();
            if (!failed || PreparedQuery.endsTransaction(program.program().tag())) {
                return program;
            }
        } catch (SQLException e) {
            if (!failed || SqlState.SYNTAX_ERROR.equals(e.getSQLState())) {
                throw e;
            }
        }
        throw ProtocolErrors.inFailedTransaction();
    }

    /** Computes the arguments of EXECUTE, as values of the statement's parameter types. */
    List<@Nullable Object> arguments(PreparedCommand.Execute execute, int[] types)
            throws SQLException {
        ZoneId zone = connection.session().zone();
        List<@Nullable Object> values = new ArrayList<>();
        for (PreparedCommand.Argument argument : execute.arguments()) {
            String literal = argument.literal();
            Object value =
                    literal == null
                            ? compute(argument.sql())
                            : ValueType.read(literal, argument.type(), zone);
            values.add(
                    value == null
                            ? null
                            : ValueType.read(
                                    ValueText.of(value, zone), types[values.size()], zone));
        }
        return values;
    }

    private @Nullable Object compute(String expression) throws SQLException {
        try (NextvalPreparedStatement statement =
                prepare(new SqlText("VALUES (" + expression + ")", 0, List.of()))) {
            running = statement;
            try {
                NextvalResultSet rows = (NextvalResultSet) statement.executeQuery();
                return rows.next() ? rows.cells().get(0) : null;
            } finally {
                sendWarnings(statement);
            }
        } catch (SQLException e) {
            SqlErrorDetail detail =
                    SqlErrorDetail.of(e); // its position is in a text that the client did not write
            throw ProtocolErrors.of(detail.sqlState(), detail.message(), detail.hint(), 0);
        } finally {
            running = null;
        }
    }

    private NextvalPreparedStatement prepare(SqlText text) throws SQLException {
        NextvalPreparedStatement statement =
                new NextvalPreparedStatement(connection, text.sql(), ConnectionOwner.NOBODY);
        return connection.opened(statement);
    }

    /**
     * Runs or resumes a portal, and writes its result.
     *
     * @param rowsMax 0 for all
     * @param describes whether the rows are described first
     * @param failed whether the client's transaction has failed
     * @return the plan that was run
     */
    PreparedProgram run(Portal portal, int rowsMax, boolean describes, boolean failed)
            throws SQLException {
        NextvalPreparedStatement statement = portal.open;
        if (statement == null) {
            statement = prepare(Objects.requireNonNull(portal.statement.text()));
            portal.open = statement;
        }
        cancelled = false;
        running = statement;
        boolean more = false;
        try {
            PreparedProgram program = program(statement, failed);
            String tag = program.program().tag();
            List<ResultColumn> columns = portal.statement.columns();
            if (columns == null) {
                columns =
                        program.program().computesNames()
                                ? compile(Objects.requireNonNull(portal.statement.text()), failed)
                                        .columns()
                                : program.columns();
            }
            if (describes && (portal.statement.columns() != null || program.givesRows())) {
                BackendWriter.rowDescription(output.buffer(), columns, portal.formats);
            }
            if (!portal.done) {
                start(portal, statement, program);
            }
            long count = 0;
            NextvalResultSet rows = portal.rows;
            if (rows != null) {

                count = write(portal, rows, columns, rowsMax);
                sendWarnings(statement); // of rows that drew or set numbers as they were read
                more = rowsMax > 0 && count == rowsMax;
            }
            if (more) {
                BackendWriter.plain(output.buffer(), 's');
            } else {
                BackendWriter.commandComplete(output.buffer(), complete(tag, failed, count));
                portal.completed = true;
            }
            return program;
        } finally {
            running = null;
            if (!more) {
                portal.end(memory);
            }
        }
    }

    /**
     * A timestamp at midnight of the session's zone is that date, as in PostgreSQL. So is one with
     * a zone at midnight in UTC, which is how many programs hold a date. One without a zone must
     * not pass for that.
     */
    private @Nullable Object parameter(Portal portal, int index, NextvalPreparedStatement statement)
            throws SQLException {
        Object value = portal.values.get(index);
        if (value instanceof Instant time
                && statement.getParameterMetaData().getParameterType(index + 1) == Types.DATE) {
            LocalDateTime local = LocalDateTime.ofInstant(time, connection.session().zone());
            if (local.toLocalTime().equals(LocalTime.MIDNIGHT)) {
                return local.toLocalDate();
            } else if (portal.typeOf(index) != ValueType.TIMESTAMPTZ.oid()
                    && !local.toLocalDate().equals(LocalDate.ofInstant(time, ZoneOffset.UTC))) {
                return local.toString();
            }
        }
        return value;
    }

    private void start(Portal portal, NextvalPreparedStatement statement, PreparedProgram program)
            throws SQLException {
        for (int i = 0; i < portal.values.size(); i++) {
            statement.setObject(i + 1, parameter(portal, i, statement));
        }
        portal.done = true;
        String outcome = AuditLog.OK;
        try {
            boolean unused = statement.execute();
        } catch (SQLException e) {
            outcome = String.valueOf(e.getSQLState());
            throw e;
        } finally {
            audit(program.program(), outcome);
            sendWarnings(statement);
        }
        NextvalResultSet rows = (NextvalResultSet) statement.getResultSet();
        if (rows != null && program.program().kind() == ProgramKind.QUERY) {
            portal.hold(rows, memory);
        }
        portal.rows = rows;
    }

    /** Audits the client's address. The executing node's own line has this node's address. */
    private void audit(Program program, String outcome) {
        String tag = program.tag();
        if (program.kind() == ProgramKind.COMMAND && !tag.equals("SELECT")) { // that is settle()
            AuditLog.Event event =
                    tag.startsWith("GRANT") || tag.startsWith("REVOKE")
                            ? AuditLog.Event.GRANT
                            : tag.endsWith("ROLE") ? AuditLog.Event.USER : AuditLog.Event.DDL;
            AuditLog.write(event, client.user(), client.address(), tag, outcome);
        }
    }

    static String complete(String tag, boolean failed, long count) {
        return switch (tag) {
            case "SELECT" -> "SELECT " + count;
            case "ROLLBACK TO" -> "ROLLBACK";
            case "COMMIT" -> failed ? "ROLLBACK" : tag;
            default -> tag;
        };
    }

    /** Sends the warnings that the statement has collected since the last call. */
    private void sendWarnings(NextvalPreparedStatement statement) throws SQLException {
        if (statement.isClosed()) {
            return;
        }
        for (SQLWarning next = statement.getWarnings();
                next != null;
                next = next.getNextWarning()) {
            BackendWriter.noticeResponse(
                    output.buffer(), String.valueOf(next.getSQLState()), next.getMessage());
        }
        statement.clearWarnings();
    }

    private long write(
            Portal portal, NextvalResultSet rows, List<ResultColumn> columns, int rowsMax)
            throws SQLException {
        ValueType[] types = new ValueType[columns.size()];
        for (int i = 0; i < types.length; i++) {
            types[i] = ValueType.of(columns.get(i).typeName());
        }
        ZoneId zone = connection.session().zone();
        List<@Nullable Object> role =
                standby.answer(Objects.requireNonNull(portal.statement.text()).sql());
        long count = 0;
        while (rowsMax == 0 || count < rowsMax) {
            List<@Nullable Object> cells = portal.next(rows);
            if (cells == null) {
                break;
            } else if (cancelled) {
                throw Errors.cancelled();
            }
            ByteBuf out = output.buffer();
            int start = BackendWriter.beginRow(out, types.length);
            for (int i = 0; i < types.length; i++) {
                boolean binary = BackendWriter.format(portal.formats, i) == 1;
                types[i].write(out, (role == null ? cells : role).get(i), binary, zone);
            }
            BackendWriter.endRow(out, start);
            count++;
            output.rowDone();
        }
        return count;
    }

    /** Cancels the running statement, if any. */
    void cancel() throws SQLException {
        NextvalPreparedStatement statement = running;
        if (statement != null) {
            cancelled = true;
            statement.cancel();
        }
    }
}
