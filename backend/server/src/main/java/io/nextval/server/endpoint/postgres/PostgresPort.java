package io.nextval.server.endpoint.postgres;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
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
import io.nextval.server.endpoint.postgres.protocol.FrontendDecoder;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.sockets.WrongProtocolHint;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * A node's port for PostgreSQL clients. Each client has its own socket, so this port does more I/O
 * than the client port and has more event loops.
 */
public final class PostgresPort extends ListeningPort {
    private static final Kind KIND =
            new Kind(
                    "PostgreSQL protocol address",
                    "--postgres",
                    "postgres-io",
                    Math.min(4, Runtime.getRuntime().availableProcessors()),
                    new WriteBufferWaterMark(64 << 10, 256 << 10));

    /** Time for a client that has just logged in, such as {@code psql -c}, to finish its work. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Further time for the statements that are running. */
    private static final long STATEMENTS_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Time for the last error to reach the clients. */
    private static final long FAREWELL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AtomicBoolean stopping;
    private final Standby standby;
    private volatile long shutdownNanos;

    /**
     * Binds the port and starts to serve.
     *
     * @param anyLeader whether this node has lately heard from the leader of any group
     * @throws StartupException with exit code 4 if the address cannot be bound
     */
    public PostgresPort(
            HostPort listen,
            Authenticator authenticator,
            Gateway gateway,
            ServerTls tls,
            Meters meters,
            BooleanSupplier anyLeader) {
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
                        new RunningConversations(),
                        new Standby(anyLeader),
                        new AtomicBoolean()));
    }

    private PostgresPort(HostPort listen, PortContext shared) {
        super(
                listen,
                KIND,
                shared.admission(),
                (pipeline, place) -> {
                    // One read for each turn, so that a long pipeline does not delay other clients.
                    pipeline.channel()
                            .config()
                            .setRecvByteBufAllocator(
                                    new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1));
                    FrontendDecoder decoder = new FrontendDecoder(shared.large());
                    pipeline.addLast(new WrongProtocolHint(WrongProtocolHint.Port.POSTGRES))
                            .addLast(shared.tls().postgresHandler())
                            .addLast(decoder)
                            .addLast(new PostgresConnection(shared, decoder, place));
                });
        this.stopping = shared.stopping();
        this.standby = shared.standby();
        standby.start();
    }

    /** Sends new clients to their next host. Existing sessions continue. */
    public void beginShutdown() {
        if (stopping.compareAndSet(false, true)) {
            shutdownNanos = System.nanoTime();
            stopAccepting();
            fireEvent(Shutdown.REFUSE_LOGINS);
        }
    }

    /**
     * Ends each session between two statements, so that its client loses no number. Returns at most
     * three seconds after {@link #beginShutdown}.
     */
    public void awaitSessions() {
        awaitDisconnection(shutdownNanos + GRACE_NANOS);
        fireEvent(Shutdown.END_IDLE_SESSIONS);
        awaitDisconnection(shutdownNanos + GRACE_NANOS + STATEMENTS_NANOS);
    }

    @Override
    public void close() {
        beginShutdown();
        fireEvent(Shutdown.END_ALL_SESSIONS);
        awaitDisconnection(System.nanoTime() + FAREWELL_NANOS);
        standby.close();
        super.close();
    }
}
