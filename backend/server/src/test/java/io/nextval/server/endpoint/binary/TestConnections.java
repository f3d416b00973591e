package io.nextval.server.endpoint.binary;

import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.ClientAddresses;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.security.auth.Scram;
import io.nextval.server.security.tls.ServerTls;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Fixtures for a connection without a cluster. There is one user, anna, with a password. */
final class TestConnections {
    static final String PASSWORD = "secret";
    static final ServerIdentity IDENTITY =
            new ServerIdentity(() -> new UUID(1, 2), "n1", "9.9", new UUID(3, 4));
    private static final LoginUser ANNA = new LoginUser(7, "anna", Scram.verifier(PASSWORD));

    private TestConnections() {}

    /** A fixed list of users. */
    record Users(List<LoginUser> known) implements LoginUsers {
        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return CompletableFuture.completedFuture(known);
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    /** A listener without authentication or users. */
    static ListenerContext trusting() {
        return of(new Authenticator(SecurityConfig.TRUST, new Users(List.of())));
    }

    /** A listener that requires a login. */
    static ListenerContext scram() {
        return of(scramAuthenticator());
    }

    static Authenticator scramAuthenticator() {
        return new Authenticator(
                new SecurityConfig(Auth.SCRAM, "nextval", null, false, TlsConfig.OFF),
                new Users(List.of(ANNA)));
    }

    private static ListenerContext of(Authenticator authenticator) {
        return new ListenerContext(
                authenticator,
                new Admission(),
                new LargeFrames(),
                new MemoryPool(HeapPlan.OF_JVM.statementBytes()),
                new UnreadReplies(),
                new RefusedLogins(),
                new Meters(),
                new Forwarder(ServerTls.OFF),
                false);
    }

    /** A connection without a socket, from this address. */
    static EmbeddedChannel channel(ListenerContext shared, InetSocketAddress from) {
        FrameDecoder decoder = new FrameDecoder(shared.large());
        RequestHandler handler = (request, requestId, replies) -> {};
        return new EmbeddedChannel(
                decoder,
                new ClientConnection(
                        IDENTITY,
                        handler,
                        shared,
                        decoder,
                        shared.admission().enter(ClientAddresses.network(from)))) {
            @Override
            protected SocketAddress remoteAddress0() {
                return from;
            }
        };
    }

    /** A connection without a socket. */
    static EmbeddedChannel channel(ListenerContext shared, RequestHandler handler) {
        return channel(IDENTITY, shared, handler);
    }

    /** A connection without a socket, to a server of this name. */
    static EmbeddedChannel channel(
            ServerIdentity identity, ListenerContext shared, RequestHandler handler) {
        FrameDecoder decoder = new FrameDecoder(shared.large());
        return new EmbeddedChannel(
                decoder,
                new ClientConnection(
                        identity, handler, shared, decoder, shared.admission().enter("embedded")));
    }
}
