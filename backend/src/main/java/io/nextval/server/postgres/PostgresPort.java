package io.nextval.server.postgres;

import io.netty.channel.WriteBufferWaterMark;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.frontend.Admission;
import io.nextval.server.frontend.LargeFrames;
import io.nextval.server.frontend.ListeningPort;
import io.nextval.server.frontend.MemoryPool;
import io.nextval.server.frontend.UnreadReplies;
import io.nextval.server.gateway.Gateway;
import io.nextval.server.observe.Meters;
import io.nextval.server.observe.RefusedLogins;
import io.nextval.server.session.Authenticator;
import io.nextval.server.tls.ServerTls;

/**
 * The port of a node for clients of PostgreSQL. Each client has a socket of his own, so there is
 * more to read and to write than at the client port, and it has more event loops.
 */
public final class PostgresPort extends ListeningPort {
    private static final Kind KIND =
            new Kind(
                    "address for PostgreSQL's protocol",
                    "--postgres",
                    "postgres-io",
                    Math.min(4, Runtime.getRuntime().availableProcessors()),
                    new WriteBufferWaterMark(64 << 10, 256 << 10));

    /**
     * Binds the port and starts to serve.
     *
     * @throws StartupException with exit code 4 if the address can not be bound
     */
    public PostgresPort(
            HostPort listen,
            Authenticator authenticator,
            Gateway gateway,
            ServerTls tls,
            Meters meters) {
        this(
                listen,
                new SharedByPostgres(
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

    private PostgresPort(HostPort listen, SharedByPostgres shared) {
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
