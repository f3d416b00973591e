package io.nextval.server.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.nextval.client.ClientException;
import io.nextval.client.PreparedProgram;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.frontend.ClientInfo;
import io.nextval.server.gateway.Draw;
import io.nextval.server.gateway.Gateway;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.SessionAction;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Answers a client that has logged in, one message after the other. On its event loop.
 *
 * <p>A message that may have to wait takes the turn: {@code busy} is true, messages gather, and
 * nothing here is touched but by the work that has it. When that is done, the event loop gets the
 * turn back and goes on. So there is no lock, and answers leave in the order of the questions.
 */
final class Conversation {
    private static final Logger LOG = LoggerFactory.getLogger(Conversation.class);

    /** Beyond so many that wait nothing more is read from the client. */
    private static final int WAITING_MAX = 256;

    /** A longer simple query is not remembered. */
    private static final int LAST_TEXT_CHARS_MAX = 1_024;

    private static final String SYNTAX = "42601";

    private final Channel channel;
    private final Gateway gateway;
    private final NextvalConnection connection;
    private final Session session;
    private final Output output;
    private final StatementRun run;
    private final Reported reported;
    private final Deque<FrontendMessage> waiting = new ArrayDeque<>();
    private final SessionMemory memory;
    private final KeptObjects kept;

    /** What the message takes that is being answered. */
    private long answeredBytes;

    private boolean busy;

    /** After an error everything up to the next Sync is left out. */
    private boolean skipping;

    /** Whether the client waits for what was written: each flush is a system call, and wakes it. */
    private boolean due;

    private boolean failedTransaction;
    private boolean ended;
    private volatile @Nullable Draw drawing;

    /** The last simple query, which many clients send again and again. */
    private String lastText = "";

    private List<SqlText> lastStatements = List.of();

    Conversation(
            Channel channel,
            Gateway gateway,
            NextvalConnection connection,
            Output output,
            ClientInfo client,
            SessionMemory memory) {
        this.channel = channel;
        this.gateway = gateway;
        this.connection = connection;
        this.session = connection.session();
        this.output = output;
        this.run = new StatementRun(connection, output, client, memory);
        this.memory = memory;
        this.kept = new KeptObjects(memory);
        this.reported = new Reported(session);
    }

    /** Tells the client what it is connected to, and that it may begin. */
    void begin(int processId, byte[] secret) {
        reported.all(output.buffer());
        BackendWriter.backendKeyData(output.buffer(), processId, secret);
        ready();
        output.flush();
    }

    void receive(FrontendMessage message) {
        if (ended) {
            return;
        } else if (!memory.messages().take(SessionMemory.bytesOf(message))) {
            throw new MalformedException(SessionMemory.SQL_STATE, SessionMemory.NO_ROOM);
        }
        waiting.add(message);
        proceed();
        if (waiting.size() > WAITING_MAX) {
            channel.config().setAutoRead(false);
        }
    }

    /** Goes on if nothing runs and the client reads its answers. */
    void proceed() {
        while (!busy && !ended && channel.isWritable()) {
            FrontendMessage next = waiting.poll();
            memory.messages().give(answeredBytes);
            answeredBytes = next == null ? 0 : SessionMemory.bytesOf(next);
            if (next == null) {
                break;
            }
            try {
                answer(next);
            } catch (SQLException | RuntimeException e) {
                fail(e, 0, next instanceof FrontendMessage.Query);
            }
        }
        if (!busy && (due || output.isLarge())) {
            due = false;
            output.flush();
        }
        if (waiting.isEmpty() && !channel.config().isAutoRead()) {
            channel.config().setAutoRead(true);
        }
    }

    private void answer(FrontendMessage message) throws SQLException {
        if (message instanceof FrontendMessage.Sync) {
            skipping = false;
            ready();
        } else if (message instanceof FrontendMessage.Terminate) {
            ended = true;
            var unused = channel.close();
        } else if (skipping || message instanceof FrontendMessage.CopyData) {
            return;
        } else if (message instanceof FrontendMessage.Query query) {
            query(query.text());
        } else if (message instanceof FrontendMessage.Parse parse) {
            parse(parse);
        } else if (message instanceof FrontendMessage.Bind bind) {
            bind(bind);
        } else if (message instanceof FrontendMessage.Describe describe) {
            describe(describe);
        } else if (message instanceof FrontendMessage.Execute execute) {
            execute(execute);
        } else if (message instanceof FrontendMessage.Close close) {
            close(close);
        } else if (message instanceof FrontendMessage.Flush) {
            due = true;
        } else if (message instanceof FrontendMessage.FunctionCall) {
            throw Refusals.of("0A000", "functions are called by SELECT here");
        } else {
            throw new MalformedException("a message of the login came after it");
        }
    }

    private void query(String text) throws SQLException {
        kept.closePortal("");
        List<SqlText> all = text.equals(lastText) ? lastStatements : SqlText.of(text);
        if (text.length() <= LAST_TEXT_CHARS_MAX) {
            lastStatements = all;
            lastText = text;
        }
        if (all.isEmpty()) {
            BackendWriter.plain(output.buffer(), 'I');
            ready();
        } else if (all.size() > 1 || !draws(Portal.of(all.get(0)), true, this::ready)) {
            queryAll(all, 0);
        }
    }

    /** Runs the statements of a text in turn; the first that fails is the last. */
    private void queryAll(List<SqlText> all, int at) {
        if (at == all.size()) {
            ready();
            return;
        }
        SqlText text = all.get(at);
        if (forgets(text)) {
            queryAll(all, at + 1);
            return;
        }
        work(
                () -> run.run(Portal.of(text), 0, true, failedTransaction),
                program -> {
                    follow(program);
                    queryAll(all, at + 1);
                },
                problem -> fail(problem, text.start(), true));
    }

    private void parse(FrontendMessage.Parse parse) throws SQLException {
        if (!parse.name().isEmpty() && kept.hasStatement(parse.name())) {
            throw Refusals.of(
                    "42P05", "prepared statement \"" + parse.name() + "\" already exists");
        }
        List<SqlText> all = SqlText.of(parse.text());
        if (all.size() > 1) {
            throw Refusals.of(SYNTAX, "cannot insert multiple commands into a prepared statement");
        } else if (all.isEmpty() || Deallocation.of(all.get(0).sql()) != null) {
            keep(
                    parse.name(),
                    all.isEmpty() ? Prepared.EMPTY : new Prepared(all.get(0), parse.types()));
            return;
        }
        SqlText text = all.get(0);
        PreparedProgram known = known(text, List.of());
        if (known != null) {
            keep(parse.name(), Prepared.of(text, parse.types(), known));
            return;
        }
        work(
                () -> run.meaning(text),
                program -> keep(parse.name(), Prepared.of(text, parse.types(), program)),
                problem -> fail(problem, text.start(), false));
    }

    private void keep(String name, Prepared statement) {
        try {
            kept.keep(name, statement);
            BackendWriter.plain(output.buffer(), '1');
        } catch (SQLException e) {
            fail(e, 0, false);
        }
    }

    private void bind(FrontendMessage.Bind bind) throws SQLException {
        kept.keep(bind.portal(), Portal.of(kept.statement(bind.statement()), bind, session.zone()));
        BackendWriter.plain(output.buffer(), '2');
    }

    private void describe(FrontendMessage.Describe describe) throws SQLException {
        boolean ofPortal = describe.kind() == 'P';
        Portal portal = ofPortal ? kept.portal(describe.name()) : null;
        Prepared statement = portal == null ? kept.statement(describe.name()) : portal.statement;
        if (!ofPortal) {
            BackendWriter.parameterDescription(output.buffer(), statement.types());
        }
        SqlText text = statement.text();
        short[] formats = portal == null ? new short[0] : portal.formats;
        if (text == null || Deallocation.of(text.sql()) != null) {
            BackendWriter.plain(output.buffer(), 'n');
            return;
        }
        PreparedProgram known = known(text, List.of());
        if (known != null && !known.program().nameParameters().isEmpty()) {
            known = known(text, names(known, portal));
        }
        if (known != null) {
            describe(known, formats);
            return;
        }
        work(
                () -> {
                    PreparedProgram program = run.meaning(text);
                    return run.meaning(text, names(program, portal));
                },
                program -> describe(program, formats),
                problem -> fail(problem, text.start(), false));
    }

    /** Any name does for a statement whose parameters are not given yet. */
    private static List<NameArgument> names(PreparedProgram program, @Nullable Portal portal)
            throws SQLException {
        List<Integer> parameters = program.program().nameParameters();
        if (portal != null) {
            return portal.names(parameters);
        }
        List<NameArgument> names = new ArrayList<>();
        for (int parameter : parameters) {
            names.add(new NameArgument(parameter, "any"));
        }
        return names;
    }

    private void describe(PreparedProgram program, short[] formats) {
        if (program.givesRows()) {
            BackendWriter.rowDescription(output.buffer(), program.columns(), formats);
        } else {
            BackendWriter.plain(output.buffer(), 'n');
        }
    }

    private void execute(FrontendMessage.Execute execute) throws SQLException {
        Portal portal = kept.portal(execute.portal());
        SqlText text = portal.statement.text();
        if (text == null) {
            BackendWriter.plain(output.buffer(), 'I');
        } else if (portal.done && portal.rows == null) {
            throw Refusals.of("55000", "portal \"" + execute.portal() + "\" cannot be run");
        } else if (!forgets(text) && (portal.done || !draws(portal, false, () -> {}))) {
            work(
                    () -> run.run(portal, execute.rowsMax(), false, failedTransaction),
                    this::follow,
                    problem -> fail(problem, text.start(), false));
        }
    }

    private void close(FrontendMessage.Close close) {
        if (close.kind() == 'S') {
            kept.closeStatement(close.name());
        } else {
            kept.closePortal(close.name());
        }
        BackendWriter.plain(output.buffer(), '3');
    }

    /** What the text means here and now, if that is known without asking a server. */
    private @Nullable PreparedProgram known(SqlText text, List<NameArgument> names)
            throws SQLException {
        return session.searches()
                ? null
                : connection.client().known(session.schema(), text.sql(), names);
    }

    /**
     * Asks for the number if the statement is one that wants just one, as nearly all are.
     *
     * @return false if it is another, or one that must be looked at closely
     */
    private boolean draws(Portal portal, boolean describes, Runnable next) throws SQLException {
        SqlText text = portal.statement.text();
        if (text == null) {
            return false;
        }
        PreparedProgram program = known(text, List.of());
        if (program != null && !program.program().nameParameters().isEmpty()) {
            program = known(text, portal.names(program.program().nameParameters()));
        }
        if (program == null
                || program.shape() != PreparedProgram.Shape.ONE_VALUE
                || !program.program().notices().isEmpty()
                || failedTransaction
                || session.readOnly()
                || session.statementTimeoutNanos() > 0) {
            return false;
        }
        PreparedProgram wanted = program;
        boolean binary = BackendWriter.format(portal.formats, 0) == 1;
        Draw draw =
                new Draw(
                        program.sequences().get(0),
                        Opening.STATEMENT_MILLIS,
                        new Draw.Taker() {
                            @Override
                            public void take(long value) {
                                later(
                                        () -> {
                                            session.numbers().drew(wanted, value);
                                            ByteBuf out = output.buffer();
                                            if (describes) {
                                                describe(wanted, portal.formats);
                                            }
                                            BackendWriter.dataRow(out, value, binary);
                                            BackendWriter.selectedOne(out);
                                            next.run();
                                        });
                            }

                            @Override
                            public void fail(ClientException failure) {
                                later(
                                        () ->
                                                Conversation.this.fail(
                                                        Errors.of(failure),
                                                        text.start(),
                                                        describes));
                            }
                        });
        portal.done = true;
        busy = true;
        drawing = draw;
        gateway.draw(draw);
        return true;
    }

    /** Gives the turn to work that may block, and goes on with what comes of it. */
    private <T> void work(Callable<T> blocking, Consumer<T> next, Consumer<Throwable> failed) {
        busy = true;
        var unused =
                gateway.run(Opening.STATEMENT_MILLIS, blocking)
                        .whenComplete(
                                (result, problem) ->
                                        later(
                                                () -> {
                                                    if (problem == null) {
                                                        next.accept(result);
                                                    } else {
                                                        failed.accept(problem);
                                                    }
                                                }));
    }

    /** The turn comes back to the event loop. */
    private void later(Runnable next) {
        channel.eventLoop()
                .execute(
                        () -> {
                            busy = false;
                            drawing = null;
                            if (ended) {
                                release();
                                return;
                            }
                            next.run();
                            proceed();
                        });
    }

    /** What a statement that was run means for what is kept here. */
    private void follow(PreparedProgram program) {
        List<SessionAction> actions = program.program().actions();
        if (actions.isEmpty()) {
            return;
        }
        failedTransaction = false;
        for (SessionAction action : actions) {
            switch (action.kind()) {
                case DISCARD_ALL -> forgetAll();
                case COMMIT, ROLLBACK -> kept.closePortals();
                default -> {}
            }
        }
        reported.changes(output.buffer());
    }

    private void forgetAll() {
        kept.closeStatements();
        kept.closePortals();
    }

    /** Carries out DEALLOCATE, which is about what is kept here; false for any other statement. */
    private boolean forgets(SqlText text) {
        String name = Deallocation.of(text.sql());
        if (name == null) {
            return false;
        }
        if (name.isEmpty()) {
            kept.closeStatements();
        } else {
            kept.closeStatement(name);
        }
        BackendWriter.commandComplete(
                output.buffer(), name.isEmpty() ? "DEALLOCATE ALL" : "DEALLOCATE");
        return true;
    }

    private void fail(Throwable problem, int offset, boolean simple) {
        if (problem instanceof MalformedException malformed
                && !malformed.sqlState().equals(MalformedException.BAD_TEXT)) {
            channel.pipeline().fireExceptionCaught(malformed);
            return;
        }
        if (!(problem instanceof SQLException)) {
            LOG.error("a statement of {} failed", channel.remoteAddress(), problem);
        }
        failedTransaction |= session.inBlock();
        BackendWriter.errorResponse(output.buffer(), "ERROR", Refusals.detail(problem, offset));
        if (simple) {
            ready();
        } else {
            skipping = true;
        }
    }

    private void ready() {
        char status = failedTransaction ? 'E' : session.inBlock() ? 'T' : 'I';
        BackendWriter.readyForQuery(output.buffer(), status);
        due = true;
    }

    /** Stops the statement that runs, if one does. Any thread. */
    void cancel() {
        Draw draw = drawing;
        if (draw != null) {
            draw.cancel();
        }
        try {
            run.cancel();
        } catch (SQLException e) {
            // the connection has ended, and the statement with it
        }
    }

    /** The client has read what was sent. */
    void read() {
        output.read();
        proceed();
    }

    /** The client is gone. */
    void end() {
        ended = true;
        cancel();
        connection.close();
        output.read();
        if (!busy) {
            release();
        }
    }

    private void release() {
        waiting.clear();
        memory.close();
        output.release();
    }
}
