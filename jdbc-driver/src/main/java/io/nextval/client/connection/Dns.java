package io.nextval.client.connection;

import io.nextval.client.ClientLimits;
import io.nextval.client.Threads;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The JVM's resolver. It is queried for each connection, and caches its results as the JVM's
 * setting {@code networkaddress.cache.ttl} specifies. A lookup cannot be cancelled, so it runs on
 * its own thread, and concurrent callers for the same name share it. An unresponsive name server
 * thus costs one thread per name.
 */
public final class Dns implements Resolver {
    public static final Dns OF_THE_JVM = new Dns();

    private final Map<String, CompletableFuture<List<InetAddress>>> lookups =
            new ConcurrentHashMap<>();

    private Dns() {}

    @Override
    public List<InetAddress> addresses(String host, long deadlineNanos) throws IOException {
        try {
            long left = Math.max(0, deadlineNanos - System.nanoTime());
            return find(host).get(left, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the lookup of host " + host + " timed out", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? "" : e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the lookup of host " + host + " was interrupted", e);
        }
    }

    /** Looks up a host without blocking. Callers share the future and must not complete it. */
    public CompletableFuture<List<InetAddress>> find(String host) {
        CompletableFuture<List<InetAddress>> fresh = new CompletableFuture<>();
        if (isLiteral(host)) {
            run(host, fresh);
            return fresh;
        }
        CompletableFuture<List<InetAddress>> running = lookups.putIfAbsent(host, fresh);
        if (running != null) {
            return running;
        }
        // Pooled, because starting a thread blocks the caller, which may be a node's event loop.
        Threads.execute("nextval-lookup", () -> run(host, fresh));
        return fresh;
    }

    private void run(String host, CompletableFuture<List<InetAddress>> lookup) {
        try {
            lookup.complete(lookUp(host));
        } catch (IOException | RuntimeException | Error e) {
            lookup.completeExceptionally(e);
        } finally {
            lookups.remove(host, lookup);
        }
    }

    private static List<InetAddress> lookUp(String host) throws IOException {
        try {
            InetAddress[] found = InetAddress.getAllByName(host);
            int count = Math.min(found.length, ClientLimits.ADDRESSES_MAX);
            return List.copyOf(Arrays.asList(found).subList(0, count));
        } catch (UnknownHostException e) {
            throw new IOException("unknown host " + host, e);
        }
    }

    /** Returns whether the host is an IP address, which is parsed without a lookup. */
    private static boolean isLiteral(String host) {
        return host.indexOf(':') >= 0
                || host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
    }
}
