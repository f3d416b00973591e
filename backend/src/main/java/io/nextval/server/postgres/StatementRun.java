package io.nextval.server.postgres;

import io.netty.buffer.ByteBuf;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.PreparedProgram;
import io.nextval.jdbc.connection.ConnectionOwner;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.connection.NextvalPreparedStatement;
import io.nextval.jdbc.connection.NextvalResultSet;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.frontend.ClientInfo;
import io.nextval.server.observe.AuditLog;
import io.nextval.wire.Program;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * What may block of a client's session: each method is called on a thread of the gateway, one at a
 * time; {@link #cancel} comes from any.
 */
final class StatementRun {
    /** What a transaction that failed still takes. */
    private static final Set<String> ENDS = Set.of("COMMIT", "ROLLBACK", "ROLLBACK TO");

    private final NextvalConnection connection;
    private final Output output;
    private final ClientInfo client;
    private final SessionMemory memory;
    private volatile @Nullable NextvalPreparedStatement running;
    private volatile boolean cancelled;

    StatementRun(
            NextvalConnection connection, Output output, ClientInfo client, SessionMemory memory) {
        this.memory = memory;
        this.connection = connection;
        this.output = output;
        this.client = client;
    }

    /** What the text means; nothing is executed. */
    PreparedProgram meaning(SqlText text) throws SQLException {
        try (NextvalPreparedStatement statement = prepare(text)) {
            return statement.program();
        }
    }

    /** The same with these names of sequences, whether they exist or not. */
    PreparedProgram meaning(SqlText text, List<NameArgument> names) throws SQLException {
        if (names.isEmpty()) {
            return meaning(text);
        }
        Deadline deadline = Deadline.after(Opening.STATEMENT_MILLIS * 1_000_000);
        try {
            String schema = connection.session().schema();
            return connection.client().compile(schema, text.sql(), names, deadline);
        } catch (ClientException e) {
            throw Errors.of(e);
        } finally {
            deadline.end();
        }
    }

    private NextvalPreparedStatement prepare(SqlText text) throws SQLException {
        NextvalPreparedStatement statement =
                new NextvalPreparedStatement(connection, text.sql(), ConnectionOwner.NOBODY);
        return connection.opened(statement);
    }

    /**
     * Runs a portal, or goes on with it, and writes what comes of it.
     *
     * @param rowsMax 0 for all
     * @param describes whether the rows are described first
     * @param failed whether the client's transaction has failed
     * @return what was run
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
            PreparedProgram program = statement.program();
            String tag = program.program().tag();
            if (failed && !ENDS.contains(tag)) {
                throw inFailedTransaction();
            }
            if (!portal.done) {
                start(portal, statement, program);
            }
            long count = 0;
            NextvalResultSet rows = portal.rows;
            if (rows != null) {
                if (describes) {
                    BackendWriter.rowDescription(output.buffer(), rows.columns(), portal.formats);
                }
                count = write(portal, rows, rowsMax);
                more = rowsMax > 0 && count == rowsMax;
            }
            if (more) {
                BackendWriter.plain(output.buffer(), 's');
            } else {
                BackendWriter.commandComplete(output.buffer(), complete(tag, failed, count));
            }
            return program;
        } finally {
            running = null;
            if (!more) {
                portal.end(memory);
            }
        }
    }

    private void start(Portal portal, NextvalPreparedStatement statement, PreparedProgram program)
            throws SQLException {
        for (int i = 0; i < portal.values.size(); i++) {
            statement.setObject(i + 1, portal.values.get(i));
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
        }
        warn(statement.getWarnings());
        NextvalResultSet rows = (NextvalResultSet) statement.getResultSet();
        if (rows != null && program.program().kind() == ProgramKind.QUERY) {
            portal.hold(rows, memory);
        }
        portal.rows = rows;
    }

    /** The node that executes it has a line too, in which the address is that of this node. */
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

    static SQLException inFailedTransaction() {
        return Refusals.of(
                "25P02",
                "current transaction is aborted, commands ignored until end of transaction block");
    }

    private static String complete(String tag, boolean failed, long count) {
        return switch (tag) {
            case "SELECT" -> "SELECT " + count;
            case "ROLLBACK TO" -> "ROLLBACK";
            case "COMMIT" -> failed ? "ROLLBACK" : tag;
            default -> tag;
        };
    }

    private void warn(@Nullable SQLWarning first) {
        for (SQLWarning next = first; next != null; next = next.getNextWarning()) {
            BackendWriter.noticeResponse(
                    output.buffer(), String.valueOf(next.getSQLState()), next.getMessage());
        }
    }

    private long write(Portal portal, NextvalResultSet rows, int rowsMax) throws SQLException {
        List<ResultColumn> columns = rows.columns();
        ValueType[] types = new ValueType[columns.size()];
        for (int i = 0; i < types.length; i++) {
            types[i] = ValueType.of(columns.get(i).typeName());
        }
        ZoneId zone = connection.session().zone();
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
                types[i].write(out, cells.get(i), binary, zone);
            }
            BackendWriter.endRow(out, start);
            count++;
            output.rowDone();
        }
        return count;
    }

    /** Stops what runs, if something does. */
    void cancel() throws SQLException {
        NextvalPreparedStatement statement = running;
        if (statement != null) {
            cancelled = true;
            statement.cancel();
        }
    }
}
