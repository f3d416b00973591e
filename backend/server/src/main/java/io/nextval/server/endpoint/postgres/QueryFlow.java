package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.rows.Session;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.endpoint.postgres.protocol.ValueType;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;

/**
 * The simple and the extended query protocol: what Query, Parse, Bind, Describe, Execute and Close
 * do. The checks come in PostgreSQL's order, so that a message gets the same error. On the event
 * loop, with the {@link Conversation}'s turn.
 */
final class QueryFlow {
    /** A longer simple query is not cached. */
    private static final int LAST_TEXT_CHARS_MAX = 1_024;

    private static final short[] TEXT = {};

    private final Conversation conversation;
    private final NextvalConnection connection;
    private final Session session;
    private final Output output;
    private final StatementRun run;
    private final SessionObjects kept;
    private final Pipeline pipeline;

    /** The last simple query, which many clients send again and again. */
    private String lastText = "";

    private List<SqlText> lastStatements = List.of();

    QueryFlow(
            Conversation conversation,
            NextvalConnection connection,
            Output output,
            StatementRun run,
            SessionObjects kept) {
        this.conversation = conversation;
        this.connection = connection;
        this.session = connection.session();
        this.output = output;
        this.run = run;
        this.kept = kept;
        this.pipeline = new Pipeline(kept);
    }

    void query(String text) throws SQLException {
        kept.closeStatement("");
        List<SqlText> all = text.equals(lastText) ? lastStatements : SqlText.of(text);
        if (text.length() <= LAST_TEXT_CHARS_MAX) {
            lastStatements = all;
            lastText = text;
        }
        if (all.isEmpty()) {
            BackendWriter.plain(output.buffer(), 'I');
            conversation.ready();
        } else if (all.size() == 1 || allKnown(all)) {
            query(all, 0);
        } else {
            conversation.work(() -> checkSyntax(all), checked -> query(checked, 0));
        }
    }

    private boolean allKnown(List<SqlText> all) throws SQLException {
        for (SqlText text : all) {
            if (known(text, List.of()) == null) {
                return false;
            }
        }
        return true;
    }

    /** A text with a syntax error in any statement executes nothing. Not on the event loop. */
    private static List<SqlText> checkSyntax(List<SqlText> all) throws SQLException {
        for (SqlText text : all) {
            PreparedCommand command;
            try {
                command = PreparedCommandReader.read(text);
            } catch (SQLException e) {
                SqlErrorDetail error = ProtocolErrors.detail(e, text.start());
                throw ProtocolErrors.of(
                        error.sqlState(), error.message(), error.hint(), error.position());
            }
            if (command instanceof PreparedCommand.Prepare prepare) {
                checkSyntax(prepare.query());
            } else if (command == null) {
                checkSyntax(text);
            }
        }
        return all;
    }

    private static void checkSyntax(SqlText text) throws SQLException {
        try {
            var unused = Parser.parse(text.sql());
        } catch (SqlException e) {
            if (e.sqlState().equals(SqlState.SYNTAX_ERROR)) {
                throw ProtocolErrors.of(e, text.start());
            }
        }
    }

    /** Runs a query's statements in order, and stops at the first that fails. */
    private void query(List<SqlText> all, int index) throws SQLException {
        if (index == all.size()) {
            kept.closePortal("");
            conversation.ready();
            return;
        }
        SqlText text = all.get(index);
        conversation.at(text);
        PreparedCommand command = PreparedCommandReader.read(text);
        if (!text.parameters().isEmpty() && !(command instanceof PreparedCommand.Prepare)) {
            refuseInFailedTransaction();
            throw PreparedQuery.noParameter(text.parameters().get(0));
        }
        start(null, Portal.of(text, command), 0, () -> query(all, index + 1));
    }

    void parse(FrontendMessage.Parse parse) throws SQLException {
        if (parse.name().isEmpty()) {
            kept.closeStatement("");
        }
        List<SqlText> all = SqlText.of(parse.text());
        if (all.size() > 1) {
            throw ProtocolErrors.of(
                    SqlState.SYNTAX_ERROR,
                    "cannot insert multiple commands into a prepared statement");
        }
        Conversation.Next<PreparedQuery> keep =
                statement -> {
                    kept.keep(parse.name(), statement);
                    pipeline.parsed(parse, statement);
                    BackendWriter.plain(output.buffer(), '1');
                };
        if (all.isEmpty()) {
            keep.accept(PreparedQuery.uncompiled(null, parse.types(), null));
            return;
        }
        SqlText text = all.get(0);
        conversation.at(text);
        PreparedCommand command = PreparedCommandReader.read(text);
        if (command == null) {
            compile(text, parse.types(), keep);
            return;
        }
        refuseInFailedTransaction();
        if (command instanceof PreparedCommand.Execute && !text.parameters().isEmpty()) {
            throw PreparedQuery.noParameter(text.parameters().get(0));
        }
        keep.accept(PreparedQuery.uncompiled(text, parse.types(), command));
    }

    private void compile(SqlText text, int[] types, Conversation.Next<PreparedQuery> next)
            throws SQLException {
        boolean failed = conversation.inFailedTransaction();
        PreparedProgram known = failed ? null : known(text, List.of());
        if (known != null && !known.program().nameParameters().isEmpty()) {
            known = known(text, StatementRun.standIns(known));
        }
        if (known != null) {
            next.accept(PreparedQuery.of(text, types, known));
        } else {
            conversation.work(() -> PreparedQuery.of(text, types, run.compile(text, failed)), next);
        }
    }

    void bind(FrontendMessage.Bind bind) throws SQLException {
        PreparedQuery statement = kept.statement(bind.statement());
        Portal.checkCounts(statement, bind);
        if (!PreparedQuery.endsTransaction(statement.tag()) || !bind.parameters().isEmpty()) {
            refuseInFailedTransaction();
        }
        if (!bind.portal().isEmpty() && kept.hasPortal(bind.portal())) {
            throw ProtocolErrors.of(
                    SqlState.DUPLICATE_PORTAL, "portal \"" + bind.portal() + "\" already exists");
        }
        List<@Nullable Object> parameters = Portal.parameters(statement, bind, session.zone());
        List<ResultColumn> columns = columns(statement);
        int formats = bind.resultFormats().length;
        if (columns != null && formats > 1 && formats != columns.size()) {
            throw ProtocolErrors.of(
                    SqlState.PROTOCOL_VIOLATION,
                    "bind message has "
                            + formats
                            + " result formats but query has "
                            + columns.size()
                            + " columns");
        }
        Portal portal = Portal.of(statement, parameters, bind.resultFormats());
        portal.boundAfterFailure = conversation.inFailedTransaction();
        kept.keep(bind.portal(), portal);
        BackendWriter.plain(output.buffer(), '2');
    }

    void describe(FrontendMessage.Describe describe) throws SQLException {
        Portal portal = describe.kind() == 'P' ? kept.portal(describe.name()) : null;
        PreparedQuery statement =
                portal == null ? kept.statement(describe.name()) : portal.statement;
        List<ResultColumn> columns = columns(statement);
        if (columns != null) {
            refuseInFailedTransaction();
        }
        if (portal == null) {
            BackendWriter.parameterDescription(output.buffer(), statement.types());
        }
        if (columns == null) {
            BackendWriter.plain(output.buffer(), 'n');
        } else {
            BackendWriter.rowDescription(
                    output.buffer(), columns, portal == null ? TEXT : portal.formats);
        }
    }

    /** EXECUTE has the columns of the statement that it names. */
    private @Nullable List<ResultColumn> columns(PreparedQuery statement) {
        PreparedQuery described =
                statement.command() instanceof PreparedCommand.Execute execute
                        ? kept.findStatement(execute.name())
                        : statement;
        return described == null ? null : described.columns();
    }

    void execute(FrontendMessage.Execute execute) throws SQLException {
        Portal portal = kept.portal(execute.portal());
        PreparedQuery statement = portal.statement;
        SqlText text = statement.text();
        if (text == null) {
            BackendWriter.plain(output.buffer(), 'I');
            return;
        }
        conversation.at(text);
        if (!portal.boundAfterFailure) {
            refuseInFailedTransaction();
        }
        if (!portal.done || portal.rows != null) {
            start(execute.portal(), portal, execute.rowsMax(), () -> {});
        } else if (portal.completed && statement.columns() != null) {
            BackendWriter.commandComplete(
                    output.buffer(), StatementRun.complete(statement.tag(), false, 0));
        } else {
            throw ProtocolErrors.of(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                    "portal \"" + execute.portal() + "\" cannot be run");
        }
    }

    void close(FrontendMessage.Close close) {
        if (close.kind() == 'S') {
            kept.closeStatement(close.name());
        } else {
            kept.closePortal(close.name());
        }
        BackendWriter.plain(output.buffer(), '3');
    }

    /**
     * Runs a portal, or resumes it.
     *
     * @param name null in a simple query, which always describes its rows
     */
    private void start(@Nullable String name, Portal portal, int rowsMax, Conversation.Step next)
            throws SQLException {
        PreparedCommand command = portal.statement.command();
        if (command != null) {
            refuseInFailedTransaction();
            portal.done = true;
            if (command instanceof PreparedCommand.Execute execute) {
                executePrepared(name, execute, portal.formats, rowsMax, next);
            } else {
                change(command, next);
            }
            return;
        }
        List<ResultColumn> columns = portal.statement.columns();
        for (int i = 0; columns != null && i < columns.size(); i++) {
            boolean unused = Portal.isBinary(portal.formats, i); // before a number is drawn
        }
        PreparedProgram single = portal.done ? null : singleValue(portal);
        List<@Nullable Object> values =
                single == null ? null : portal.plainValues(single.program());
        if (single != null && values != null) {
            portal.done = true;
            if (name == null) {
                BackendWriter.rowDescription(output.buffer(), single.columns(), TEXT);
            }
            if (single.isServerCall()) {
                call(single, portal, values, rowsMax, next);
            } else {
                draw(single, portal, rowsMax, "".equals(name), next);
            }
            return;
        }
        boolean failed = conversation.inFailedTransaction();
        conversation.work(
                () -> run.run(portal, rowsMax, name == null, failed),
                program -> {
                    conversation.follow(program);
                    next.run();
                });
    }

    private void call(
            PreparedProgram program,
            Portal portal,
            List<@Nullable Object> values,
            int rowsMax,
            Conversation.Step next)
            throws SQLException {
        conversation.call(
                program,
                values,
                result -> {
                    if (result.rows().isEmpty()) {
                        portal.completed = true;
                        BackendWriter.commandComplete(output.buffer(), "SELECT 0");
                    } else {
                        writeRow(portal, program.columns().get(0), result.rows().get(0).get(0));
                        completeOne(portal, rowsMax);
                    }
                    next.run();
                });
    }

    private void writeRow(Portal portal, ResultColumn column, @Nullable Object value)
            throws SQLException {
        ByteBuf out = output.buffer();
        boolean binary = Portal.isBinary(portal.formats, 0);
        int start = BackendWriter.beginRow(out, 1);
        ValueType.of(column.typeName()).write(out, value, binary, session.zone());
        BackendWriter.endRow(out, start);
    }

    /** The messages that have arrived may repeat the unnamed portal, and then share its draw. */
    private void draw(
            PreparedProgram program,
            Portal portal,
            int rowsMax,
            boolean unnamed,
            Conversation.Step next) {
        int repetitions =
                unnamed && !program.sequences().get(0).hasCache()
                        ? pipeline.repetitions(
                                conversation.waiting(), portal, rowsMax, session.zone())
                        : 0;
        conversation.draw(
                program,
                1 + repetitions,
                values -> {
                    for (int i = 0; i < values.length; i++) {
                        if (i > 0) {
                            Pipeline.answerUpToExecute(
                                    conversation::takeWaiting, portal, output.buffer());
                        }
                        BackendWriter.dataRow(
                                output.buffer(), values[i], Portal.isBinary(portal.formats, 0));
                        completeOne(portal, rowsMax);
                    }
                    next.run();
                });
    }

    private void executePrepared(
            @Nullable String name,
            PreparedCommand.Execute execute,
            short[] formats,
            int rowsMax,
            Conversation.Step next)
            throws SQLException {
        PreparedQuery target = kept.statement(execute.name());
        if (target.text() == null || target.command() != null) {
            throw ProtocolErrors.of(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    "EXECUTE cannot run an empty statement, PREPARE, EXECUTE or DEALLOCATE");
        } else if (execute.arguments().size() != target.types().length) {
            throw ProtocolErrors.of(
                    SqlState.SYNTAX_ERROR,
                    "wrong number of parameters for prepared statement \"" + execute.name() + '"',
                    "it has "
                            + target.types().length
                            + ", and EXECUTE gives "
                            + execute.arguments().size(),
                    0);
        }
        conversation.work(
                () -> run.arguments(execute, target.types()),
                arguments -> {
                    Portal portal = Portal.of(target, arguments, formats);
                    if (name != null) {
                        kept.keep(name, portal);
                    }
                    start(name, portal, rowsMax, next);
                });
    }

    /** Carries out PREPARE or DEALLOCATE. */
    private void change(PreparedCommand command, Conversation.Step next) throws SQLException {
        if (command instanceof PreparedCommand.Prepare prepare) {
            int[] types = prepare.types().stream().mapToInt(Integer::intValue).toArray();
            conversation.at(prepare.query());
            compile(
                    prepare.query(),
                    types,
                    statement -> {
                        kept.keep(prepare.name(), statement);
                        completed("PREPARE", next);
                    });
            return;
        }
        String name = ((PreparedCommand.Deallocate) command).name();
        if (name == null) {
            kept.closeNamedStatements();
        } else {
            var unused = kept.statement(name);
            kept.closeStatement(name);
        }
        completed(name == null ? "DEALLOCATE ALL" : "DEALLOCATE", next);
    }

    private void completed(String tag, Conversation.Step next) {
        BackendWriter.commandComplete(output.buffer(), tag);
        conversation.later(next);
    }

    /**
     * The portal's program if it returns at most one value, as nearly all do, and needs no checks.
     */
    private @Nullable PreparedProgram singleValue(Portal portal) throws SQLException {
        SqlText text = portal.statement.text();
        if (text == null
                || conversation.inFailedTransaction()
                || session.readOnly()
                || session.statementTimeoutNanos() > 0) {
            return null;
        }
        PreparedProgram program = known(text, List.of());
        if (program != null && program.program().computesNames()) {
            return null;
        } else if (program != null && !program.program().nameParameters().isEmpty()) {
            program = known(text, portal.names(program.program().nameParameters()));
        }
        return program != null
                        && (program.shape() == PreparedProgram.Shape.ONE_VALUE
                                || program.isServerCall())
                        && program.program().notices().isEmpty()
                ? program
                : null;
    }

    /** At its row limit a portal is suspended, even if no row is left. */
    private void completeOne(Portal portal, int rowsMax) {
        portal.completed = true;
        ByteBuf out = output.buffer();
        if (rowsMax == 1) {
            BackendWriter.plain(out, 's');
        } else {
            BackendWriter.selectedOne(out);
        }
    }

    /** Returns the cached plan for the text in this session, or null. Never blocks. */
    private @Nullable PreparedProgram known(SqlText text, List<NameArgument> names)
            throws SQLException {
        return session.searches()
                ? null
                : connection.client().known(session.schema(), text.sql(), names);
    }

    private void refuseInFailedTransaction() throws SQLException {
        if (conversation.inFailedTransaction()) {
            throw ProtocolErrors.inFailedTransaction();
        }
    }
}
