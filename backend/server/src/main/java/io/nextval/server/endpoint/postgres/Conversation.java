package io.nextval.server.endpoint.postgres;

import io.netty.channel.Channel;
import io.nextval.client.ClientException;
import io.nextval.client.calls.DrawListener;
import io.nextval.client.calls.PendingDraw;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.MalformedException;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.program.SessionAction;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Answers the messages of a logged-in client in order, on its event loop. {@link QueryFlow}
 * implements the messages about statements; this class orders them, and reports errors and the
 * transaction status.
 *
 * <p>A message that may have to wait takes the <em>turn</em>: {@code busy} is true, later messages
 * are queued, and only the work that holds the turn touches this state. When that work completes,
 * the turn returns to the event loop. So no lock is needed, and replies are sent in the order of
 * the requests.
 */
final class Conversation {
    private static final Logger LOG = LoggerFactory.getLogger(Conversation.class);

    /** Reading from the client pauses when more messages than this are queued. */
    private static final int WAITING_MAX = 256;

    /** After this many messages in a row, the other connections of the event loop are served. */
    private static final int STEPS_MAX = 512;

    /** A continuation on the event loop. An exception becomes the current message's error. */
    interface Step {
        void run() throws SQLException;
    }

    /** A step that takes a result. */
    interface Next<T> {
        void accept(T result) throws SQLException;
    }

    private final Channel channel;
    private final Gateway gateway;
    private final NextvalConnection connection;
    private final Session session;
    private final SessionUser user;
    private final Output output;
    private final StatementRun run;
    private final ReportedParameters reportedParameters;
    private final Deque<FrontendMessage> waiting = new ArrayDeque<>();
    private final SessionMemory memory;
    private final SessionObjects kept;
    private final QueryFlow flow;

    /** The memory charged for the current message. */
    private long answeredBytes;

    private boolean busy;

    /** Whether an error of the current message is followed by ReadyForQuery without a Sync. */
    private boolean simple;

    /** Where the current statement begins in the client's text, for the position of an error. */
    private int offset;

    /** After an error, all messages up to the next Sync are skipped. */
    private boolean skipping;

    /** Whether the client is waiting for the output. Each flush is a system call and a wake-up. */
    private boolean due;

    private boolean failedTransaction;
    private boolean settingsChanged;
    private boolean ended;

    /** Whether no message has been handled since the last ReadyForQuery. */
    private boolean idle;

    private @Nullable Runnable whenIdle;

    /** Runs after the last queued message, if no other can follow it. */
    private @Nullable Runnable whenAnswered;

    /** Runs as soon as the turn has returned, after {@link #abort}. */
    private @Nullable Runnable whenAborted;

    /** Whether the input has ended without Terminate, so that no further work may start. */
    private boolean abandoned;

    /** How often the turn has returned. */
    private long turns;

    /** Cancels the draw or call that holds the turn without a thread; null if there is none. */
    private volatile @Nullable Runnable pending;

    /** Whether a cancel has arrived during a shared draw, and applies to the statement after it. */
    private boolean cancelDeferred;

    Conversation(
            Channel channel,
            Gateway gateway,
            NextvalConnection connection,
            Output output,
            ClientInfo client,
            SessionMemory memory,
            Standby standby) {
        this.channel = channel;
        this.gateway = gateway;
        this.connection = connection;
        this.session = connection.session();
        this.user = client.sessionUser();
        this.output = output;
        this.run = new StatementRun(connection, output, client, memory, standby);
        this.memory = memory;
        this.kept = new SessionObjects(memory);
        this.reportedParameters = new ReportedParameters(session, standby);
        this.flow = new QueryFlow(this, connection, output, run, kept);
    }

    /** Sends the session's parameters and cancel key, then ReadyForQuery. */
    void begin(int processId, byte[] secret) {
        reportedParameters.all(output.buffer());
        BackendWriter.backendKeyData(output.buffer(), processId, secret);
        ready();
        output.flush();
    }

    /** Queues a message, until {@link #proceed} answers all those of one read together. */
    void receive(FrontendMessage message) {
        if (ended || whenAnswered != null) {
            return;
        } else if (!memory.messages().take(SessionMemory.bytesOf(message))) {
            throw new MalformedException(SessionMemory.SQL_STATE, SessionMemory.NO_ROOM);
        }
        waiting.add(message);
        if (waiting.size() > WAITING_MAX) {
            channel.config().setAutoRead(false);
        }
    }

    /** Handles queued messages while no work is running and the channel is writable. */
    void proceed() {
        int steps = 0;
        while (!busy && !ended && channel.isWritable() && !(idle && whenIdle != null)) {
            if (output.isLarge()) {
                output.flush(); // so that the answers to many short messages do not pile up
                continue;
            }
            if (abandoned && !(waiting.peek() instanceof FrontendMessage.Sync)) {
                waiting.clear();
            }
            if (++steps > STEPS_MAX) {
                proceedLater();
                break;
            }
            FrontendMessage next = waiting.poll();
            memory.messages().give(answeredBytes);
            answeredBytes = next == null ? 0 : SessionMemory.bytesOf(next);
            if (next == null) {
                break;
            }
            attempt(() -> answer(next));
        }
        if (!busy && due) {
            due = false;
            output.flush();
        }
        if (waiting.isEmpty() && !channel.config().isAutoRead()) {
            channel.config().setAutoRead(true);
        }
        if (whenIdle != null && idle && !ended) {
            finish(whenIdle);
        } else if (whenAnswered != null && !busy && waiting.isEmpty() && !ended) {
            finish(whenAnswered);
        }
    }

    /** Unlike a plain task, a scheduled one waits until the event loop has polled its sockets. */
    private void proceedLater() {
        var unused = channel.eventLoop().schedule(this::proceed, 0, TimeUnit.NANOSECONDS);
    }

    /** Sends the replies so far, and executes nothing more. No other thread may be writing. */
    private void finish(Runnable farewell) {
        ended = true;
        output.flush();
        farewell.run();
    }

    /** Answers the messages that have arrived, then calls {@code farewell}. */
    void endWhenAnswered(Runnable farewell) {
        if (ended && whenAborted == null) {
            farewell.run();
        } else if (whenAnswered == null) {
            whenAnswered = farewell;
            proceed();
        }
    }

    /**
     * Handles the end of the client's input. Unless the client has sent Terminate, it has probably
     * died, so only the current message is answered.
     */
    void endOfInput(Runnable farewell) {
        abandoned = !(waiting.peekLast() instanceof FrontendMessage.Terminate);
        endWhenAnswered(farewell);
    }

    /** Cancels the running work, sends the replies before it, and calls {@code farewell}. */
    void abort(Runnable farewell) {
        if (ended) {
            return;
        } else if (!busy || pending != null) {
            finish(farewell);
        } else {
            ended = true;
            whenAborted = farewell;
        }
        cancel();
    }

    /** Returns a number that grows whenever work completes. */
    long progress() {
        return turns;
    }

    /**
     * Answers up to the next ReadyForQuery, then calls {@code farewell} and executes nothing more.
     */
    void endWhenIdle(Runnable farewell) {
        whenIdle = farewell;
        proceed();
    }

    private void answer(FrontendMessage message) throws SQLException {
        char invalid = message instanceof FrontendMessage.Invalid body ? body.type() : 0;
        skipping &= !(message instanceof FrontendMessage.Sync || invalid == 'S');
        simple =
                message instanceof FrontendMessage.Query
                        || message instanceof FrontendMessage.FunctionCall
                        || invalid == 'Q'
                        || invalid == 'S';
        offset = 0;
        idle = false;
        if (message instanceof FrontendMessage.Sync) {
            ready();
        } else if (message instanceof FrontendMessage.Terminate) {
            finish(() -> channel.pipeline().fireUserEventTriggered(message));
        } else if (skipping || message instanceof FrontendMessage.CopyData) {
            return;
        } else if (message instanceof FrontendMessage.Query query) {
            flow.query(query.text());
        } else if (message instanceof FrontendMessage.Parse parse) {
            flow.parse(parse);
        } else if (message instanceof FrontendMessage.Bind bind) {
            flow.bind(bind);
        } else if (message instanceof FrontendMessage.Describe describe) {
            flow.describe(describe);
        } else if (message instanceof FrontendMessage.Execute execute) {
            if (cancelDeferred) {
                throw Errors.cancelled();
            }
            flow.execute(execute);
        } else if (message instanceof FrontendMessage.Close close) {
            flow.close(close);
        } else if (message instanceof FrontendMessage.Flush) {
            due = true;
        } else if (message instanceof FrontendMessage.FunctionCall) {
            throw ProtocolErrors.of(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    "the function call message is not supported",
                    "call the function with SELECT",
                    0);
        } else if (message instanceof FrontendMessage.Invalid body) {
            throw ProtocolErrors.of(body.sqlState(), body.reason());
        } else {
            throw new MalformedException("unexpected authentication message after login");
        }
    }

    /** From here on, the position of an error counts from the start of this statement. */
    void at(SqlText statement) {
        offset = statement.start();
    }

    boolean inFailedTransaction() {
        return failedTransaction;
    }

    /** Gives the turn to work that may block, then continues with its result. */
    <T> void work(Callable<T> blocking, Next<T> next) {
        busy = true;
        var unused =
                gateway.run(StartupHandshake.STATEMENT_MILLIS, blocking)
                        .whenComplete(
                                (result, problem) ->
                                        resume(
                                                problem == null
                                                        ? () -> next.accept(result)
                                                        : () -> fail(problem)));
    }

    /** The messages that have arrived after the current one. */
    Iterable<FrontendMessage> waiting() {
        return waiting;
    }

    /** Removes the first of them, which the caller answers. */
    FrontendMessage takeWaiting() {
        FrontendMessage next = waiting.remove();
        answeredBytes += SessionMemory.bytesOf(next);
        due |= next instanceof FrontendMessage.Flush;
        return next;
    }

    /** Gives the turn to a draw of up to {@code count} numbers, which needs no thread. */
    void draw(PreparedProgram program, int count, Next<long[]> next) {
        DrawListener listener =
                new DrawListener() {
                    @Override
                    public void take(long sequenceId, long[] values, List<Notice> warnings) {
                        resume(
                                () -> {
                                    session.numbers()
                                            .drew(program, sequenceId, values[values.length - 1]);
                                    warn(warnings);
                                    next.accept(values);
                                });
                    }

                    @Override
                    public void fail(ClientException failure) {
                        // A quota that refuses the batch may still allow one number.
                        resume(
                                count > 1 && failure.retry() == Retry.NEVER
                                        ? () -> draw(program, 1, next)
                                        : () -> Conversation.this.fail(Errors.of(failure)));
                    }
                };
        PendingDraw draw =
                gateway.draw(program, count, StartupHandshake.STATEMENT_MILLIS, listener);
        busy = true;
        pending = count > 1 ? () -> cancelShared(draw) : draw::cancel;
        gateway.start(draw, user);
    }

    /**
     * Gives the turn to a call that a server answers with at most one value, which needs no thread.
     */
    void call(PreparedProgram program, List<@Nullable Object> parameters, Next<Result> next)
            throws SQLException {
        CompletableFuture<Result> call =
                gateway.call(
                        connection.client(),
                        program,
                        parameters,
                        session.zone(),
                        StartupHandshake.STATEMENT_MILLIS);
        busy = true;
        pending = () -> call.completeExceptionally(ClientException.cancelled());
        var unused =
                call.whenComplete(
                        (result, problem) ->
                                resume(
                                        () -> {
                                            if (problem != null) {
                                                throw Gateway.error(problem, program);
                                            }
                                            warn(result.notices());
                                            next.accept(result);
                                        }));
    }

    private void warn(List<Notice> warnings) {
        for (Notice warning : warnings) {
            BackendWriter.noticeResponse(output.buffer(), warning.sqlState(), warning.message());
        }
    }

    /** Continues in a later event loop task, so that a long query does not overflow the stack. */
    void later(Step next) {
        busy = true;
        resume(next);
    }

    /** Returns the turn to the event loop. Thread-safe. */
    private void resume(Step next) {
        onEventLoop(
                () -> {
                    busy = false;
                    pending = null;
                    turns++;
                    if (ended) {
                        if (whenAborted != null) {
                            finish(whenAborted);
                        }
                        release();
                        return;
                    }
                    attempt(next);
                    proceed();
                });
    }

    /** Runs a step and reports any failure, even a bug, because the client is waiting. */
    private void attempt(Step step) {
        try {
            step.run();
        } catch (SQLException | RuntimeException e) {
            fail(e);
        }
    }

    /** Applies a statement's session actions to this connection's state. */
    void follow(PreparedProgram program) {
        for (SessionAction action : program.program().actions()) {
            failedTransaction = false;
            settingsChanged = true;
            switch (action.kind()) {
                case DISCARD_ALL -> {
                    kept.closeNamedStatements();
                    kept.closePortals();
                }
                case COMMIT, ROLLBACK -> kept.closePortals();
                case SET -> reportedParameters.wasSet(action.name());
                default -> {}
            }
        }
    }

    /** The error is sent at once: some clients send Sync only after they have read it. */
    private void fail(Throwable problem) {
        if (problem instanceof MalformedException malformed
                && !malformed.sqlState().equals(MalformedException.BAD_TEXT)) {
            finish(() -> channel.pipeline().fireExceptionCaught(malformed));
            return;
        }
        if (!(problem instanceof SQLException || problem instanceof MalformedException)) {
            LOG.error("a statement from {} failed", channel.remoteAddress(), problem);
        }
        failedTransaction |= session.inBlock();
        BackendWriter.errorResponse(
                output.buffer(), "ERROR", ProtocolErrors.detail(problem, offset));
        due = true;
        if (simple) {
            ready();
        } else {
            skipping = true;
        }
    }

    /** Outside a transaction block this ends the implicit transaction, and with it all portals. */
    void ready() {
        cancelDeferred = false;
        if (!session.inBlock()) {
            kept.closePortals();
        }
        if (settingsChanged) {
            settingsChanged = false;
            reportedParameters.changes(output.buffer());
        }
        reportedParameters.role(output.buffer());
        char status = failedTransaction ? 'E' : session.inBlock() ? 'T' : 'I';
        BackendWriter.readyForQuery(output.buffer(), status);
        idle = true;
        due = true;
    }

    /** Cancels the running statement, if any. Thread-safe. */
    void cancel() {
        Runnable cancel = pending;
        if (cancel != null) {
            onEventLoop(
                    () -> {
                        if (cancel.equals(pending)) {
                            cancel.run();
                        }
                    });
        }
        try {
            run.cancel();
        } catch (SQLException e) {
            // the connection has ended, and the statement with it
        }
    }

    /**
     * The numbers of a shared draw that is in flight would be a gap, so only a second cancel
     * abandons them.
     */
    private void cancelShared(PendingDraw draw) {
        if (!cancelDeferred && !ended) {
            cancelDeferred = !draw.withdraw();
        } else {
            draw.cancel();
        }
    }

    private void onEventLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            // The node is closing, and so is the channel.
        }
    }

    /** Resumes after the client has read the pending output. */
    void read() {
        output.read();
        proceed();
    }

    /** Cleans up after the client has disconnected. */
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
