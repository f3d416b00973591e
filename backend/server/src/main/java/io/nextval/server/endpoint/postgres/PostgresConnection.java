package io.nextval.server.endpoint.postgres;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.nextval.client.ClientException;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendDecoder;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.FrontendReader;
import io.nextval.server.endpoint.postgres.protocol.MalformedException;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.sockets.GracefulClose;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One client's connection: the {@link StartupHandshake}, then the {@link Conversation}. A protocol
 * violation closes only this connection, with an error. Confined to its event loop.
 */
final class PostgresConnection extends SimpleChannelInboundHandler<FrontendMessage>
        implements StartupHandshake.Exit {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresConnection.class);

    /** How long one statement may still run after the client's input has ended. */
    private static final long ABANDONED_MILLIS = 2_000;

    /** How long a closing connection waits for a cancelled statement to return. */
    private static final long CANCEL_MILLIS = 250;

    private static final int AUTHENTICATION_OK = 0;
    private static final int SECRET_BYTES = 4;
    private static final int LONG_SECRET_BYTES = 32;
    private static final int LONG_SECRETS_SINCE = FrontendReader.PROTOCOL_MAJOR << 16 | 2;

    private final PortContext shared;
    private final FrontendDecoder decoder;
    private final Admission.Place place;
    private final StartupHandshake startupHandshake;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Future<?> loginDeadline;
    private @Nullable Conversation conversation;
    private ClientActivity.@Nullable Counts activity;
    private int number;
    private boolean closing;

    PostgresConnection(PortContext shared, FrontendDecoder decoder, Admission.Place place) {
        this.shared = shared;
        this.decoder = decoder;
        this.place = place;
        this.startupHandshake = new StartupHandshake(shared, decoder, this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        loginDeadline =
                active.executor()
                        .schedule(
                                () ->
                                        refuse(
                                                SqlState.PROTOCOL_VIOLATION,
                                                "the login did not complete within "
                                                        + ServerLimits.HANDSHAKE_MILLIS.value()
                                                        + " ms"),
                                ServerLimits.HANDSHAKE_MILLIS.value(),
                                TimeUnit.MILLISECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext reading, FrontendMessage message) {
        if (closing) {
            return;
        }
        Conversation talk = conversation;
        String refusal = place.refusal();
        if (talk != null) {
            if (message instanceof FrontendMessage.Query
                    || message instanceof FrontendMessage.Execute) {
                requireNonNull(activity).call();
            }
            talk.receive(message);
        } else if (refusal != null && message instanceof FrontendMessage.StartupMessage) {
            refuse(SqlState.TOO_MANY_CONNECTIONS, refusal);
        } else {
            startupHandshake.receive(reading, message);
        }
    }

    /** One flush for all messages of a read; a flush for each would occupy the event loop. */
    @Override
    public void channelReadComplete(ChannelHandlerContext reading) {
        Conversation talk = conversation;
        if (talk != null) {
            talk.proceed();
        }
        reading.fireChannelReadComplete();
    }

    @Override
    public void enter(
            GatewayUser gatewayUser,
            LoginConnection from,
            int version,
            StartupHandshake.Startup startup) {
        ChannelHandlerContext on = context();
        cancelDeadline();
        place.loggedIn();
        ClientInfo client =
                new ClientInfo(version, gatewayUser.user(), startup.application(), from.address());
        var unused =
                shared.gateway()
                        .run(
                                ServerLimits.HANDSHAKE_MILLIS.value(),
                                () -> SessionStart.open(shared.gateway(), gatewayUser, startup))
                        .whenCompleteAsync(
                                (opened, problem) -> {
                                    if (closing && opened != null) {
                                        opened.close();
                                    } else if (opened != null) {
                                        begin(opened, client);
                                    } else {
                                        refuseSession(ProtocolErrors.detail(problem, 0));
                                    }
                                },
                                on.executor());
    }

    /**
     * libpq tries its next host only after 57P03, and only before AuthenticationOk. So that message
     * waits until the session is open. Other errors, such as a bad setting, follow it as in
     * PostgreSQL.
     */
    private void refuseSession(SqlErrorDetail reason) {
        String state = reason.sqlState();
        if (state.startsWith("08")
                || state.equals(SqlState.CANNOT_CONNECT_NOW)
                || state.equals(ClientException.NO_ANSWER)) {
            refuse(
                    SqlState.CANNOT_CONNECT_NOW,
                    "this node cannot open a session now: " + reason.message());
        } else if (!closing) {
            sendAuthenticationOk();
            refuse(reason);
        }
    }

    private void sendAuthenticationOk() {
        ByteBuf out = context().alloc().buffer();
        BackendWriter.authentication(out, AUTHENTICATION_OK, new byte[0]);
        var unused = context().write(out);
    }

    private void begin(NextvalConnection opened, ClientInfo client) {
        ChannelHandlerContext on = context();
        Conversation talk =
                new Conversation(
                        on.channel(),
                        shared.gateway(),
                        opened,
                        new Output(on.channel(), shared.unread()),
                        client,
                        new SessionMemory(shared.messages(), shared.sessions(), shared.results()),
                        shared.standby());
        byte[] secret =
                shared.running()
                        .secret(
                                client.version() >= LONG_SECRETS_SINCE
                                        ? LONG_SECRET_BYTES
                                        : SECRET_BYTES);
        number = shared.running().add(talk, secret);
        decoder.loggedIn();
        conversation = talk;
        on.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        activity =
                shared.meters()
                        .clients()
                        .connect(
                                "postgres",
                                client.user(),
                                client.applicationName(),
                                client.address());
        sendAuthenticationOk();
        talk.begin(number, secret);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext notified, Object event) {
        Conversation talk = conversation;
        if (event instanceof FrontendMessage.Terminate) {
            end();
        } else if (event instanceof ChannelInputShutdownEvent && talk != null) {
            talk.endOfInput(this::end);
            watchAbandoned(talk);
        } else if (!(event instanceof Shutdown phase)) {
            notified.fireUserEventTriggered(event);
        } else if (talk == null) {
            startupHandshake.shutDown();
        } else if (phase == Shutdown.END_IDLE_SESSIONS) {
            talk.endWhenIdle(() -> endSession("No statement was running."));
        } else if (phase == Shutdown.END_ALL_SESSIONS) {
            abort(talk, () -> endSession("The outcome of a running statement is unknown."));
        }
    }

    /** The farewell runs even if the statement ignores the cancel, so it may run twice. */
    private void abort(Conversation talk, Runnable farewell) {
        talk.abort(farewell);
        var unused = context().executor().schedule(farewell, CANCEL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * A client that has ended its output may still read, or it may be gone. So its statement may
     * finish, but is cancelled if it has to wait.
     */
    private void watchAbandoned(Conversation talk) {
        if (closing) {
            return;
        }
        long progress = talk.progress();
        Runnable check =
                () -> {
                    if (talk.progress() != progress) {
                        watchAbandoned(talk);
                    } else if (!closing) {
                        abort(talk, this::end);
                    }
                };
        var unused = context().executor().schedule(check, ABANDONED_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void endSession(String detail) {
        refuse(
                new SqlErrorDetail(
                        SqlState.ADMIN_SHUTDOWN,
                        "terminating connection because the node is shutting down",
                        detail,
                        "Connect to another node.",
                        0));
    }

    @Override
    public void refuse(String sqlState, String reason) {
        refuse(new SqlErrorDetail(sqlState, reason, "", "", 0));
    }

    /** Sends the error, then closes. */
    private void refuse(SqlErrorDetail reason) {
        ChannelHandlerContext on = context();
        if (closing) {
            return;
        }
        LOG.debug("closing {}: {}", on.channel().remoteAddress(), reason.message());
        ByteBuf out = on.alloc().buffer();
        BackendWriter.errorResponse(out, "FATAL", reason);
        var unused = on.write(out);
        end();
    }

    /** Closes once the client has all that was written. */
    private void end() {
        if (!closing) {
            closing = true;
            startupHandshake.abandon();
            decoder.discard();
            GracefulClose.begin(context().channel());
        }
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context, "not in a pipeline");
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }

    private void cancelDeadline() {
        if (loginDeadline != null) {
            loginDeadline.cancel(false);
            loginDeadline = null;
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext changed) {
        Conversation talk = conversation;
        if (talk != null && changed.channel().isWritable()) {
            talk.read();
        }
        changed.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext inactive) {
        closing = true;
        startupHandshake.abandon();
        cancelDeadline();
        Conversation talk = conversation;
        if (talk != null) {
            shared.running().remove(number);
            requireNonNull(activity).disconnect();
            talk.end();
        }
        long delayNanos = startupHandshake.nanosUntilRejection(System.nanoTime());
        if (delayNanos > 0) {
            var unused =
                    inactive.executor().schedule(place::leave, delayNanos, TimeUnit.NANOSECONDS);
        } else {
            place.leave();
        }
        inactive.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext failing, Throwable cause) {
        Throwable reason = cause instanceof DecoderException ? cause.getCause() : cause;
        if (reason instanceof MalformedException malformed && !closing) {
            Runnable farewell =
                    () -> refuse(malformed.sqlState(), String.valueOf(malformed.getMessage()));
            if (conversation == null) {
                farewell.run();
            } else {
                decoder.discard();
                conversation.endWhenAnswered(farewell);
            }
        } else if (reason instanceof MalformedException) {
            LOG.debug("ignoring malformed input of a closing connection", reason);
        } else if (closing || reason instanceof IOException) {
            close(failing);
        } else {
            LOG.error("closing {} after an error", failing.channel().remoteAddress(), cause);
            close(failing);
        }
    }
}
