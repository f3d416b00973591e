package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.nextval.client.settings.Password;
import io.nextval.server.config.Auth;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.listener.ClientAddresses;
import io.nextval.server.monitoring.instruments.AuditLog;
import io.nextval.server.security.auth.Login;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.security.auth.LoginException;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The way of one connection from its first message to the end of its login, by the rules of the
 * client port. On the connection's event loop.
 */
final class StartupHandshake {
    /** How long a statement is tried, as the driver does. */
    static final long STATEMENT_MILLIS = 60_000;

    private static final int NEWEST = FrontendReader.PROTOCOL_MAJOR << 16 | 2;
    private static final Set<String> DUMP_TOOLS = Set.of("pg_dump", "pg_dumpall");
    private static final int OK = 0;
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;

    private final PortContext shared;
    private final FrontendDecoder decoder;
    private final Exit exit;
    private State state = State.FIRST;
    private int version;
    private String user = "";
    private String application = "";
    private Map<String, String> parameters = Map.of();
    private @Nullable LoginConnection from;
    private @Nullable Login login;
    private long toldNanos;
    private boolean telling;

    private enum State {
        /** The StartupMessage is awaited, or a request before it. */
        FIRST,
        /** The client must wait. */
        BUSY,
        /** Its choice of a mechanism is awaited. */
        CHOICE,
        /** Its proof is awaited. */
        PROOF,
        OVER
    }

    /** What becomes of the connection. */
    interface Exit {
        /** The client is in. */
        void enter(GatewayUser gatewayUser, LoginConnection from, int version, Startup startup);

        /** The client is not let in. */
        void refuse(String sqlState, String reason);
    }

    /** What the client says of itself. */
    record Startup(String application, Map<String, String> parameters) {}

    StartupHandshake(PortContext shared, FrontendDecoder decoder, Exit exit) {
        this.shared = shared;
        this.decoder = decoder;
        this.exit = exit;
    }

    void receive(ChannelHandlerContext context, FrontendMessage message) {
        if (state == State.FIRST && message instanceof FrontendMessage.SslRequest) {
            startTls(context);
        } else if (state == State.FIRST && message instanceof FrontendMessage.GssencRequest) {
            send(context, Unpooled.wrappedBuffer(new byte[] {'N'}));
        } else if (state == State.FIRST && message instanceof FrontendMessage.CancelRequest stop) {
            state = State.OVER;
            shared.running().cancel(stop.processId(), stop.secret());
            var unused = context.close();
        } else if (state == State.FIRST
                && message instanceof FrontendMessage.StartupMessage hello) {
            start(context, hello);
        } else if (state == State.CHOICE && message instanceof FrontendMessage.PasswordMessage m) {
            choose(context, m.data());
        } else if (state == State.PROOF && message instanceof FrontendMessage.PasswordMessage m) {
            prove(context, FrontendReader.utf8(m.data()));
        } else if (message instanceof FrontendMessage.Terminate) {
            state = State.OVER;
            var unused = context.close();
        } else {
            refuse(SqlState.PROTOCOL_VIOLATION, "the login has no such message here");
        }
    }

    private static void send(ChannelHandlerContext context, ByteBuf bytes) {
        var unused = context.writeAndFlush(bytes);
    }

    private void startTls(ChannelHandlerContext context) {
        SslHandler tls =
                context.pipeline().get(SslHandler.class) == null
                        ? shared.tls().postgres(context.channel())
                        : null;
        if (tls != null && decoder.hasMore()) {
            refuse(SqlState.PROTOCOL_VIOLATION, "received unencrypted data after SSL request");
            return;
        }
        send(context, Unpooled.wrappedBuffer(new byte[] {(byte) (tls == null ? 'N' : 'S')}));
        if (tls != null) {
            context.pipeline().addFirst(tls);
        }
    }

    private void start(ChannelHandlerContext context, FrontendMessage.StartupMessage hello) {
        if (hello.version() >>> 16 != FrontendReader.PROTOCOL_MAJOR) {
            refuse(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    "unsupported frontend protocol "
                            + (hello.version() >>> 16)
                            + "."
                            + (hello.version() & 0xffff)
                            + ": this port speaks PostgreSQL's protocol 3");
            return;
        }
        decoder.started();
        version = Math.min(hello.version(), NEWEST);
        parameters = hello.parameters();
        user = parameters.getOrDefault("user", "");
        application = parameters.getOrDefault("application_name", "");
        LoginConnection client = ClientAddresses.connection(context.channel());
        from = client;
        List<String> unknown = new ArrayList<>();
        for (String name : parameters.keySet()) {
            if (name.startsWith("_pq_.")) {
                unknown.add(name);
            }
        }
        if (hello.version() > NEWEST || !unknown.isEmpty()) {
            ByteBuf out = context.alloc().buffer();
            BackendWriter.negotiateProtocolVersion(out, version, unknown);
            send(context, out);
        }
        if (shared.tls().required() && !client.tls()) {
            refuse(
                    SqlState.INVALID_AUTHORIZATION,
                    "this server demands TLS: connect with sslmode=require or more");
        } else if (user.isEmpty()) {
            refuse(SqlState.INVALID_AUTHORIZATION, "no user name in the startup message");
        } else if (!List.of("", "false", "off", "no", "0")
                .contains(parameters.getOrDefault("replication", ""))) {
            refuse(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    "there is no replication by this protocol");
        } else if (DUMP_TOOLS.contains(application)) {
            refuse(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    application
                            + " cannot back up Nextval; use nextval dump, which also saves keys and accounts");
        } else if (shared.authenticator().auth() == Auth.SCRAM) {
            begin(context, client);
        } else {
            await(
                    context,
                    shared.authenticator().identify(client, user),
                    found -> enter(context, found, Password.NONE));
        }
    }

    private void begin(ChannelHandlerContext context, LoginConnection client) {
        try {
            Login begun = shared.authenticator().login(client, user);
            login = begun;
            state = State.CHOICE;
            ByteArrayOutputStream mechanisms = new ByteArrayOutputStream();
            for (String mechanism : begun.mechanisms()) {
                mechanisms.writeBytes(mechanism.getBytes(StandardCharsets.US_ASCII));
                mechanisms.write(0);
            }
            mechanisms.write(0);
            authentication(context, SASL, mechanisms.toByteArray());
        } catch (LoginException e) {
            fail(e);
        }
    }

    private static void authentication(ChannelHandlerContext context, int code, byte[] data) {
        ByteBuf out = context.alloc().buffer();
        BackendWriter.authentication(out, code, data);
        send(context, out);
    }

    /** The mechanism's name, and the client's first message behind its length. */
    private void choose(ChannelHandlerContext context, byte[] data) {
        int end = 0;
        while (end < data.length && data[end] != 0) {
            end++;
        }
        int start = end + 1 + Integer.BYTES;
        if (start > data.length) {
            refuse(
                    SqlState.PROTOCOL_VIOLATION,
                    "the client's first message of the login is malformed");
            return;
        }
        String mechanism = new String(data, 0, end, StandardCharsets.US_ASCII);
        String first = new String(data, start, data.length - start, StandardCharsets.UTF_8);
        await(
                context,
                Objects.requireNonNull(login).choose(mechanism, first),
                challenge -> {
                    state = State.PROOF;
                    authentication(
                            context, SASL_CONTINUE, challenge.getBytes(StandardCharsets.UTF_8));
                });
    }

    private void prove(ChannelHandlerContext context, String proof) {
        Login running = Objects.requireNonNull(login);
        long now = System.nanoTime();
        try {
            Login.Success success = running.prove(proof, now);
            authentication(context, SASL_FINAL, success.data().getBytes(StandardCharsets.UTF_8));
            enter(context, success.sessionUser(), success.password());
        } catch (LoginException e) {
            if (e.wrongPassword()) {
                failLater(context, e, running.delayMillis(now), now);
            } else {
                fail(e);
            }
        }
    }

    private void enter(ChannelHandlerContext context, SessionUser found, Password password) {
        state = State.OVER;
        if (found.loggedIn()) {
            audit(found.userName(), AuditLog.OK);
        }
        authentication(context, OK, new byte[0]);
        exit.enter(
                new GatewayUser(found, password),
                Objects.requireNonNull(from),
                version,
                new Startup(application, parameters));
    }

    /** The later, the more logins failed before; the place stays taken so long. */
    private void failLater(
            ChannelHandlerContext context, LoginException e, long delayMillis, long nowNanos) {
        state = State.BUSY;
        toldNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        telling = true;
        audit(user, e.sqlState() + " " + e.reason());
        var unused =
                context.executor()
                        .schedule(
                                () -> {
                                    if (state != State.OVER) {
                                        refuse(e.sqlState(), e.text());
                                    }
                                },
                                delayMillis,
                                TimeUnit.MILLISECONDS);
    }

    /** Nanoseconds until the client would have been told that it failed. */
    long nanosUntilTold(long nowNanos) {
        return telling ? Math.max(0, toldNanos - nowNanos) : 0;
    }

    private <T> void await(
            ChannelHandlerContext context, CompletableFuture<T> future, Consumer<T> next) {
        state = State.BUSY;
        var unused =
                future.whenCompleteAsync(
                        (result, problem) -> {
                            if (state == State.OVER) {
                                return;
                            }
                            if (problem == null) {
                                next.accept(result);
                                return;
                            }
                            Throwable cause =
                                    problem instanceof CompletionException
                                            ? problem.getCause()
                                            : problem;
                            if (cause instanceof LoginException e) {
                                fail(e);
                            } else {
                                refuse(SqlState.INTERNAL_ERROR, "internal error: " + cause);
                            }
                        },
                        context.executor());
    }

    /** Of an application that waits for its cluster the audit log has no line for each try. */
    private void fail(LoginException e) {
        if (!e.undecided()) {
            audit(user, e.sqlState() + " " + e.reason());
        }
        refuse(e.sqlState(), e.text());
    }

    private void refuse(String sqlState, String reason) {
        state = State.OVER;
        exit.refuse(sqlState, reason);
    }

    /** The connection ends: what is still under way is forgotten. */
    void abandon() {
        state = State.OVER;
    }

    private void audit(String name, String outcome) {
        LoginConnection client = Objects.requireNonNull(from);
        shared.meters().login(outcome.equals(AuditLog.OK));
        if (outcome.equals(AuditLog.OK) || shared.refused().admit(client.network())) {
            String way = shared.authenticator().auth().name().toLowerCase(Locale.ROOT);
            AuditLog.login(
                    name,
                    client.address(),
                    application,
                    "postgres " + way + (client.tls() ? " over tls" : ""),
                    outcome);
        }
    }
}
