package io.nextval.server.consensus.transport;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.nextval.client.connection.Dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Resolves the host names of peers without blocking. Netty's default resolver blocks the event
 * loop, which serves all peers and groups, so one slow DNS lookup for a dead node would delay them
 * all. Thread-safe.
 */
final class PeerNames extends AddressResolverGroup<InetSocketAddress> {
    static final PeerNames RESOLVER = new PeerNames();

    /** After this time the connection attempt fails. The lookup continues, for a later attempt. */
    private static final long WAIT_MILLIS_MAX = 3_000;

    private PeerNames() {}

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        return new InetNameResolver(loop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                lookUp(loop, host, promise, all -> all.get(0));
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                lookUp(loop, host, promise, all -> all);
            }
        }.asAddressResolver();
    }

    private static <T> void lookUp(
            EventExecutor loop,
            String host,
            Promise<T> promise,
            Function<List<InetAddress>, T> choice) {
        var unused =
                Dns.OF_THE_JVM
                        .find(host)
                        .thenApply(choice)
                        .orTimeout(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                        .whenCompleteAsync(
                                (found, failure) -> {
                                    if (failure == null) {
                                        promise.trySuccess(found);
                                    } else {
                                        promise.tryFailure(
                                                new UnknownHostException(
                                                        "host " + host + " cannot be resolved"));
                                    }
                                },
                                loop); // a terminated loop silently drops the callback
    }
}
