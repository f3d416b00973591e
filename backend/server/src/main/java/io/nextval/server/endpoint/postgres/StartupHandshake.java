package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.nextval.client.settings.Password;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.listener.ClientAddresses;
import io.nextval.server.endpoint.listener.LoginFlow;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendDecoder;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.FrontendReader;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes a connection from its first message to the end of its login: handles TLS and cancel
 * requests, checks the StartupMessage, then translates between authentication messages and a {@link
 * LoginFlow}. Confined to the connection's event loop.
 */
final class StartupHandshake {
    /** How long a statement is retried; the same as in the driver. */
    static final long STATEMENT_MILLIS = 60_000;

    private static final int NEWEST = FrontendReader.PROTOCOL_MAJOR << 16 | 2;
    private static final Set<String> DUMP_TOOLS = Set.of("pg_dump", "pg_dumpall");

    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;

    private final PortContext shared;
    private final FrontendDecoder decoder;
    private final Exit exit;

    /** True until the StartupMessage has arrived or the connection is closing. */
    private boolean expectsStartup = true;

    private @Nullable LoginFlow login;

    /** The connection's side of a handshake. */
    interface Exit {
        /** Opens the session of an authenticated client, and sends AuthenticationOk. */
        void enter(GatewayUser gatewayUser, LoginConnection from, int version, Startup startup);

        /** Rejects the client. */
        void refuse(String sqlState, String reason);
    }

    /** The application name and session parameters of the StartupMessage. */
    record Startup(String application, Map<String, String> parameters) {}

    StartupHandshake(PortContext shared, FrontendDecoder decoder, Exit exit) {
        this.shared = shared;
        this.decoder = decoder;
        this.exit = exit;
    }

    void receive(ChannelHandlerContext context, FrontendMessage message) {
        if (expectsStartup && message instanceof FrontendMessage.SslRequest) {
            startTls(context);
        } else if (expectsStartup && message instanceof FrontendMessage.GssencRequest) {
            send(context, Unpooled.wrappedBuffer(new byte[] {'N'}));
        } else if (expectsStartup && message instanceof FrontendMessage.CancelRequest cancel) {
            abandon();
            shared.running().cancel(cancel.processId(), cancel.secret());
            var unused = context.close();
        } else if (expectsStartup && message instanceof FrontendMessage.StartupMessage hello) {
            start(context, hello);
        } else if (login != null
                && login.expectsMechanism()
                && message instanceof FrontendMessage.PasswordMessage m) {
            receiveMechanism(login, m.data());
        } else if (login != null
                && login.expectsProof()
                && message instanceof FrontendMessage.PasswordMessage m) {
            login.receiveProof(FrontendReader.utf8(m.data()));
        } else if (message instanceof FrontendMessage.Terminate) {
            abandon();
            var unused = context.close();
        } else {
            refuse(SqlState.PROTOCOL_VIOLATION, "unexpected message during login");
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
        expectsStartup = false;
        int version = Math.min(hello.version(), NEWEST);
        Map<String, String> parameters = hello.parameters();
        String user = parameters.getOrDefault("user", "");
        String application = parameters.getOrDefault("application_name", "");
        LoginConnection from = ClientAddresses.connection(context.channel());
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
        if (shared.stopping().get()) {
            refuseForShutdown();
        } else if (shared.tls().required() && !from.tls()) {
            refuse(
                    SqlState.INVALID_AUTHORIZATION,
                    "this server requires TLS; connect with sslmode=require or stricter");
        } else if (user.isEmpty()) {
            refuse(SqlState.INVALID_AUTHORIZATION, "no user name in the startup message");
        } else if (!List.of("", "false", "off", "no", "0")
                .contains(parameters.getOrDefault("replication", ""))) {
            refuse(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    "replication connections are not supported");
        } else if (DUMP_TOOLS.contains(application)) {
            refuse(
                    SqlState.POSTGRES_FEATURE_NOT_SUPPORTED,
                    application
                            + " cannot back up Nextval; use nextval dump, which also saves keys and accounts");
        } else {
            login =
                    new LoginFlow(
                            new LoginFlow.Services(
                                    shared.authenticator(),
                                    shared.refused(),
                                    shared.meters(),
                                    "postgres "),
                            new LoginFlow.Client(from, user, application),
                            new LoginMessages(
                                    context, from, version, new Startup(application, parameters)),
                            context.executor());
            login.start();
        }
    }

    /**
     * Decodes a SASLInitialResponse: the mechanism's name, a length, and the first SCRAM message.
     */
    private void receiveMechanism(LoginFlow flow, byte[] data) {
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
        flow.receiveMechanism(mechanism, first);
    }

    /**
     * Refuses a login that is in progress. Before the StartupMessage, {@link #start} does that
     * later, because libpq does not read an error in reply to its SSLRequest.
     */
    void shutDown() {
        if (login != null) {
            refuseForShutdown();
        }
    }

    private void refuseForShutdown() {
        refuse(SqlState.CANNOT_CONNECT_NOW, "the node is shutting down; connect to another node");
    }

    private void refuse(String sqlState, String reason) {
        abandon();
        exit.refuse(sqlState, reason);
    }

    /** See {@link LoginFlow#nanosUntilRejection}. */
    long nanosUntilRejection(long nowNanos) {
        return login == null ? 0 : login.nanosUntilRejection(nowNanos);
    }

    /** Discards any pending step, because the connection is closing. */
    void abandon() {
        expectsStartup = false;
        if (login != null) {
            login.abandon();
        }
    }

    private final class LoginMessages implements LoginFlow.Protocol {
        private final ChannelHandlerContext context;
        private final LoginConnection from;
        private final int version;
        private final Startup startup;

        LoginMessages(
                ChannelHandlerContext context, LoginConnection from, int version, Startup startup) {
            this.context = context;
            this.from = from;
            this.version = version;
            this.startup = startup;
        }

        @Override
        public void sendMechanisms(List<String> mechanisms) {
            authentication(SASL, String.join("\0", mechanisms) + "\0\0");
        }

        @Override
        public void sendChallenge(String serverFirst) {
            authentication(SASL_CONTINUE, serverFirst);
        }

        @Override
        public void sendSignature(String serverFinal) {
            authentication(SASL_FINAL, serverFinal);
        }

        @Override
        public void accept(SessionUser user, Password password) {
            exit.enter(new GatewayUser(user, password), from, version, startup);
        }

        @Override
        public void reject(String sqlState, String message) {
            refuse(sqlState, message);
        }

        private void authentication(int code, String data) {
            ByteBuf out = context.alloc().buffer();
            BackendWriter.authentication(out, code, data.getBytes(StandardCharsets.UTF_8));
            send(context, out);
        }
    }
}
