package io.nextval.server.endpoint.binary;

import io.netty.channel.WriteBufferWaterMark;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.ListeningPort;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.sockets.WrongProtocolHint;
import io.nextval.wire.NodeInfo;

import java.util.List;
import java.util.function.Supplier;

/** A node's client port. TLS handshakes are expensive, so they do not run on its event loops. */
public final class ClientListener extends ListeningPort {
    private static final Kind KIND =
            new Kind(
                    "client address",
                    "--listen",
                    "client-io",
                    Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2)),
                    new WriteBufferWaterMark(256 << 10, 1 << 20));

    private final Forwarder forwarder;

    /**
     * Binds the port and starts to serve.
     *
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    public ClientListener(
            HostPort listen,
            ServerIdentity identity,
            RequestHandler handler,
            Authenticator authenticator,
            ServerTls tls,
            Meters meters) {
        this(
                listen,
                identity,
                handler,
                tls,
                new ListenerContext(
                        authenticator,
                        new Admission(),
                        new LargeFrames(),
                        new MemoryPool(HeapPlan.OF_JVM.statementBytes()),
                        new UnreadReplies(),
                        new RefusedLogins(),
                        meters,
                        new Forwarder(tls),
                        tls != ServerTls.OFF));
    }

    private ClientListener(
            HostPort listen,
            ServerIdentity identity,
            RequestHandler handler,
            ServerTls tls,
            ListenerContext shared) {
        super(
                listen,
                KIND,
                shared.admission(),
                (pipeline, place) -> {
                    FrameDecoder decoder = new FrameDecoder(shared.large());
                    pipeline.addLast(new WrongProtocolHint(WrongProtocolHint.Port.JDBC))
                            .addLast(tls.clientHandler())
                            .addLast(decoder)
                            .addLast(
                                    new ClientConnection(
                                            identity, handler, shared, decoder, place));
                });
        forwarder = shared.forwarder();
    }

    /** Lets clients be forwarded to these nodes. The source is called on event loops. */
    public void forwardTo(Supplier<List<NodeInfo>> nodes) {
        forwarder.nodes(nodes);
    }
}
