package io.nextval.server.threads;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

/** Makes the threads that serve Netty's channels; the caller shuts them down. */
public final class EventLoops {
    private EventLoops() {}

    /**
     * As many daemon threads, named after what they do. Netty 4.2 calls the class deprecated; it is
     * the one that 4.1 has as well, which applications with an embedded node may bring.
     */
    @SuppressWarnings("deprecation")
    public static EventLoopGroup of(String name, int threads) {
        return new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true));
    }
}
