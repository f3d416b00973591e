package io.nextval.server.endpoint.postgres;

import io.netty.channel.WriteBufferWaterMark;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.ListeningPort;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.monitoring.instruments.Meters;
import io.nextval.server.monitoring.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;

/**
 * The port of a node for clients of PostgreSQL. Each client has a socket of his own, so there is
 * more to read and to write than at the client port, and it has more event loops.
 */
public final class PostgresPort extends ListeningPort {
    private static final Kind KIND =
            new Kind(
                    "PostgreSQL protocol address",
                    "--postgres",
                    "postgres-io",
                    Math.min(4, Runtime.getRuntime().availableProcessors()),
                    new WriteBufferWaterMark(64 << 10, 256 << 10));

    /**
     * Binds the port and starts to serve.
     *
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    public PostgresPort(
            HostPort listen,
            Authenticator authenticator,
            Gateway gateway,
            ServerTls tls,
            Meters meters) {
        this(
                listen,
                new PortContext(
                        authenticator,
                        gateway,
                        tls,
                        meters,
                        new Admission(),
                        new LargeFrames(),
                        new MemoryPool(HeapPlan.OF_JVM.statementBytes()),
                        new MemoryPool(HeapPlan.OF_JVM.statementBytes()),
                        new MemoryPool(HeapPlan.OF_JVM.statementBytes()),
                        new UnreadReplies(),
                        new RefusedLogins(),
                        new RunningConversations()));
    }

    private PostgresPort(HostPort listen, PortContext shared) {
        super(
                listen,
                KIND,
                shared.admission(),
                (pipeline, place) -> {
                    FrontendDecoder decoder = new FrontendDecoder(shared.large());
                    pipeline.addLast(shared.tls().postgresHandler())
                            .addLast(decoder)
                            .addLast(new PostgresConnection(shared, decoder, place));
                });
    }
}
