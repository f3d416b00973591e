package io.nextval.server.endpoint.binary;

import io.netty.channel.ChannelHandlerContext;
import io.nextval.client.settings.Password;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.endpoint.listener.ClientAddresses;
import io.nextval.server.endpoint.listener.LoginFlow;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Frame;
import io.nextval.wire.Hello;
import io.nextval.wire.SaslContinue;
import io.nextval.wire.SaslFinal;
import io.nextval.wire.SaslInitial;
import io.nextval.wire.SaslResponse;
import io.nextval.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * Takes a connection from Hello to Welcome: negotiates the protocol version, then translates
 * between frames and a {@link LoginFlow}. A frame that arrives out of order closes the connection.
 * Confined to the connection's event loop.
 */
final class Handshake {
    private final LoginFlow.Services services;
    private final Exit exit;

    private int requestId;

    /** Null until the Hello has been accepted. */
    private @Nullable LoginFlow login;

    private Map<String, String> properties = Map.of();

    /** The connection's side of a handshake. */
    interface Exit {
        /** Sends a login frame. */
        void send(int requestId, Frame frame);

        /** Admits the client. */
        void welcome(int requestId, ClientInfo client);

        /** Rejects the client. The handshake receives no further frames. */
        void goodbye(String sqlState, String reason);
    }

    Handshake(ListenerContext shared, Exit exit) {
        this.services =
                new LoginFlow.Services(
                        shared.authenticator(), shared.refused(), shared.meters(), "");
        this.exit = exit;
    }

    void receive(ChannelHandlerContext context, int frameRequestId, Frame frame) {
        if (login == null) {
            if (frame instanceof Hello hello) {
                requestId = frameRequestId;
                hello(context, hello);
            } else {
                protocolViolation("the first frame must be Hello");
            }
        } else if (frameRequestId != requestId) {
            protocolViolation("a frame of the login has another request id than its Hello");
        } else if (login.expectsMechanism() && frame instanceof SaslInitial initial) {
            login.receiveMechanism(initial.mechanism(), initial.data());
        } else if (login.expectsProof() && frame instanceof SaslResponse response) {
            login.receiveProof(response.data());
        } else {
            protocolViolation("the login has no frame of type " + frame.type() + " here");
        }
    }

    private void hello(ChannelHandlerContext context, Hello hello) {
        if (hello.versionMin() > WireLimits.VERSION_MAX
                || hello.versionMax() < WireLimits.VERSION_MIN) {
            protocolViolation(
                    "the client speaks protocol versions %d to %d, and this node of release %s needs version %d; %s"
                            .formatted(
                                    hello.versionMin(),
                                    hello.versionMax(),
                                    ServerVersion.current(),
                                    WireLimits.VERSION_MAX,
                                    hello.versionMax() < WireLimits.VERSION_MIN
                                            ? "upgrade the driver or the nextval command to that release"
                                            : "upgrade the cluster, or use the driver of its release"));
            return;
        }
        properties = hello.properties();
        int version = Math.min(hello.versionMax(), WireLimits.VERSION_MAX);
        LoginFlow.Client client =
                new LoginFlow.Client(
                        ClientAddresses.connection(context.channel()),
                        hello.properties().getOrDefault("user", ""),
                        hello.properties().getOrDefault("applicationName", ""));
        login =
                new LoginFlow(
                        services, client, new LoginFrames(version, client), context.executor());
        login.start();
    }

    /** During a SCRAM exchange, a violation counts as a failed login. */
    private void protocolViolation(String reason) {
        if (login != null && login.exchangeStarted()) {
            login.fail(SqlState.PROTOCOL_VIOLATION, reason, reason);
        } else {
            abandon();
            exit.goodbye(SqlState.PROTOCOL_VIOLATION, reason);
        }
    }

    /** See {@link LoginFlow#nanosUntilRejection}. */
    long nanosUntilRejection(long nowNanos) {
        return login == null ? 0 : login.nanosUntilRejection(nowNanos);
    }

    /** Discards any pending step, because the connection is closing. */
    void abandon() {
        if (login != null) {
            login.abandon();
        }
    }

    private final class LoginFrames implements LoginFlow.Protocol {
        private final int version;
        private final LoginFlow.Client client;

        LoginFrames(int version, LoginFlow.Client client) {
            this.version = version;
            this.client = client;
        }

        @Override
        public void sendMechanisms(List<String> mechanisms) {
            exit.send(requestId, new Authenticate(mechanisms));
        }

        @Override
        public void sendChallenge(String serverFirst) {
            exit.send(requestId, new SaslContinue(serverFirst));
        }

        @Override
        public void sendSignature(String serverFinal) {
            exit.send(requestId, new SaslFinal(serverFinal));
        }

        @Override
        public void accept(SessionUser user, Password password) {
            exit.welcome(
                    requestId,
                    new ClientInfo(
                            version, user, client.application(), client.connection().address()));
        }

        @Override
        public void reject(String sqlState, String message) {
            exit.goodbye(sqlState, message);
        }
    }

    /** Whether the client says that it is the gateway of a node. */
    boolean isGateway() {
        return properties.containsKey("gateway");
    }

    /** Returns the id of the node that the client asks for, or null if any node will do. */
    @Nullable String wantedNode() {
        return properties.get(Hello.FORWARD_TO);
    }

    /** Whether the client understands {@link io.nextval.wire.Refused}. */
    boolean wantsRefusalsMarked() {
        return properties.containsKey(Hello.MARK_REFUSALS);
    }
}
