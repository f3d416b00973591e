package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the large replies that are queued, being built or being sent. A download holds its place
 * until its connection closes, and is not built if its client has left by then. Thread-safe.
 */
final class Downloads {
    private static final int RUNNING_MAX = 4;

    private final Set<String> paths = ConcurrentHashMap.newKeySet();
    private final Semaphore places = new Semaphore(RUNNING_MAX);

    void add(String path) {
        paths.add(path);
    }

    /** Runs the page, unless it is a download and too many are running. */
    CompletableFuture<HttpReply> limit(
            String path, Channel channel, Supplier<CompletableFuture<HttpReply>> page) {
        if (!paths.contains(path)) {
            return page.get();
        }
        HttpReply busy =
                HttpReply.text(
                                503,
                                RUNNING_MAX
                                        + " downloads are running; try again, or run nextval audit")
                        .with("Retry-After", "5");
        if (!places.tryAcquire()) {
            return busy.now();
        }
        var unused = channel.closeFuture().addListener(closed -> places.release());
        CompletableFuture<HttpReply> reply = page.get();
        unused = channel.closeFuture().addListener(closed -> reply.complete(busy));
        return reply.thenApply(built -> built.with("Connection", "close"));
    }
}
