package io.nextval.server.threads;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

/** Makes the threads that serve Netty's channels; the caller shuts them down. */
public final class EventLoops {
    private static final ThreadLocal<EventLoop> OF_THREAD = new ThreadLocal<>();

    private EventLoops() {}

    /** As {@link #of}, for a port that serves clients. Its threads know their {@link #current}. */
    public static EventLoopGroup ofPort(String name, int threads) {
        EventLoopGroup loops = of(name, threads);
        loops.forEach(loop -> loop.execute(() -> OF_THREAD.set((EventLoop) loop)));
        return loops;
    }

    /** The event loop of a port that runs on this thread; null on any other thread. */
    public static @Nullable EventLoop current() {
        return OF_THREAD.get();
    }

    /**
     * As many daemon threads, named after what they do. Netty 4.2 calls the class deprecated; it is
     * the one that 4.1 has as well, which applications with an embedded node may bring.
     */
    @SuppressWarnings("deprecation")
    public static EventLoopGroup of(String name, int threads) {
        return new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true));
    }
}
