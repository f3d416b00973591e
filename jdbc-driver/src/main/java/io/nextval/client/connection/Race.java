package io.nextval.client.connection;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.Threads;
import io.nextval.client.settings.Endpoint;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Tries several endpoints, and all addresses of each, until one yields a link. Each attempt starts
 * shortly after the previous one, or as soon as that one has failed (as in RFC 8305, "Happy
 * Eyeballs"). The first usable link wins, and the other attempts are cancelled. Each attempt runs
 * on its own short-lived thread, so that no caller's interrupt or deadline ends it. Any thread may
 * wait for the outcome.
 *
 * <p>If a server rejects the credentials, the race ends, because every node would reject them. An
 * attempt that was {@linkplain Handshake.TooSlow too slow} is repeated once.
 */
public final class Race {
    /** Opens a usable link to one address. If the link is unusable, it throws instead. */
    public interface Way {
        Link open(Endpoint endpoint, InetAddress address, ConnectAttempt attempt)
                throws IOException, ClientException;
    }

    /** An endpoint to try. If the address is null, the host is resolved first. */
    private record Target(Endpoint endpoint, @Nullable InetAddress address, boolean repeated) {}

    private final Resolver resolver;
    private final Way way;
    private final Consumer<Link> winner;
    private final long staggerNanos;
    private final long limitNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Target> waiting = new ArrayDeque<>();
    private final Map<ConnectAttempt, Endpoint> running = new LinkedHashMap<>();
    private final Map<Endpoint, String> reasons = new LinkedHashMap<>();
    private final CompletableFuture<Link> outcome = new CompletableFuture<>();
    private final Set<Thread> waiters = ConcurrentHashMap.newKeySet();
    private boolean mismatch = true;
    private boolean over;
    private int started;

    private Race(
            Resolver resolver, Way way, Consumer<Link> winner, long staggerNanos, long limitNanos) {
        this.resolver = resolver;
        this.way = way;
        this.winner = winner;
        this.staggerNanos = staggerNanos;
        this.limitNanos = limitNanos;
    }

    /**
     * Starts a race, which ends at {@code limitNanos} at the latest. {@code winner} is called
     * before any waiting thread gets the link.
     *
     * @param staggerNanos the delay between the starts of two attempts
     */
    public static Race start(
            List<Endpoint> endpoints,
            Resolver resolver,
            Way way,
            Consumer<Link> winner,
            long staggerNanos,
            long limitNanos) {
        Race race = new Race(resolver, way, winner, staggerNanos, limitNanos);
        for (Endpoint endpoint : endpoints) {
            race.waiting.add(new Target(endpoint, null, false));
        }
        Checkpoints.RACES.add(race);
        var unused =
                race.outcome.whenComplete(
                        (link, cause) -> {
                            Checkpoints.RACES.remove(race);
                            race.waiters.forEach(LockSupport::unpark);
                        });
        race.startNext();
        race.later(
                limitNanos - System.nanoTime(), () -> race.end("has not answered in time", null));
        return race;
    }

    public boolean isOver() {
        return outcome.isDone();
    }

    public boolean hasFailed() {
        return outcome.isCompletedExceptionally();
    }

    /** Registers a listener that gets the reason for each endpoint if all of them fail. */
    public void ifUnreachable(Consumer<String> told) {
        var unused =
                outcome.whenComplete(
                        (link, cause) -> {
                            if (cause instanceof Unreachable all) {
                                told.accept(String.valueOf(all.getMessage()));
                            }
                        });
    }

    /** Returns the link, or null if the race is still running at {@code untilNanos}. */
    public @Nullable Link await(long untilNanos) throws IOException, ClientException {
        return await(untilNanos, Deadline.after(untilNanos - System.nanoTime()));
    }

    /** As {@link #await(long)}, but also returns null when the caller's deadline is over. */
    public @Nullable Link await(long untilNanos, Deadline deadline)
            throws IOException, ClientException {
        waiters.add(Thread.currentThread());
        boolean ended = deadline.await(this, outcome::isDone, untilNanos);
        waiters.remove(Thread.currentThread());
        try {
            return ended ? outcome.join() : null;
        } catch (CompletionException e) {
            throw failure(e);
        }
    }

    public void cancel(String reason) {
        end(reason, null);
    }

    private static IOException failure(CompletionException e) throws ClientException {
        if (e.getCause() instanceof ClientException refused) {
            throw new ClientException(refused);
        }
        return e.getCause() instanceof Unreachable all
                ? new Unreachable(String.valueOf(all.getMessage()), all.isMismatch())
                : new IOException(e.getCause());
    }

    private void startNext() {
        ConnectAttempt attempt = new ConnectAttempt();
        Target target;
        lock.lock();
        try {
            target = over ? null : waiting.poll();
            if (target == null) {
                return;
            }
            running.put(attempt, target.endpoint());
            started++;
            startNextLater();
        } finally {
            lock.unlock();
        }
        try {
            Threads.start("nextval-connect", () -> run(target, attempt));
        } catch (Error e) {
            failed(
                    attempt,
                    target.endpoint(),
                    new IOException(
                            "cannot be contacted: failed to start a thread: " + e.getMessage(), e));
        }
    }

    /** Schedules the next attempt, which is skipped if another starts first. Requires the lock. */
    private void startNextLater() {
        int now = started;
        later(
                staggerNanos,
                () -> {
                    if (isLatest(now)) {
                        startNext();
                    }
                });
    }

    private boolean isLatest(int number) {
        lock.lock();
        try {
            return number == started;
        } finally {
            lock.unlock();
        }
    }

    private void run(Target target, ConnectAttempt attempt) {
        Endpoint endpoint = target.endpoint();
        InetAddress address = target.address();
        try {
            if (address == null) {
                List<InetAddress> all = resolver.addresses(endpoint.host(), limitNanos);
                address = all.get(0);
                add(endpoint, all.subList(1, all.size()));
            }
            opened(attempt, way.open(endpoint, address, attempt));
        } catch (IOException e) {
            if (e instanceof Handshake.TooSlow && !target.repeated()) {
                repeat(new Target(endpoint, address, true));
            }
            failed(attempt, endpoint, e);
        } catch (ClientException e) {
            end("", e);
        } catch (RuntimeException | Error e) {
            failed(
                    attempt,
                    endpoint,
                    new IOException("cannot be contacted: internal driver error: " + e, e));
        }
    }

    /** Queues a host's other addresses after the first addresses of the other hosts. */
    private void add(Endpoint endpoint, List<InetAddress> others) {
        lock.lock();
        try {
            others.forEach(address -> waiting.add(new Target(endpoint, address, false)));
            startNextLater();
        } finally {
            lock.unlock();
        }
    }

    private void repeat(Target target) {
        lock.lock();
        try {
            waiting.add(target);
        } finally {
            lock.unlock();
        }
    }

    private void opened(ConnectAttempt attempt, Link link) {
        boolean won;
        lock.lock();
        try {
            running.remove(attempt);
            won = !over;
            over = true;
        } finally {
            lock.unlock();
        }
        if (!won) {
            link.close(new IOException("another attempt was faster"));
            return;
        }
        giveUpOthers();
        try {
            winner.accept(link);
        } finally {
            outcome.complete(link);
        }
    }

    private void failed(ConnectAttempt attempt, Endpoint endpoint, IOException cause) {
        boolean last;
        lock.lock();
        try {
            running.remove(attempt);
            String reason = String.valueOf(cause.getMessage());
            reasons.merge(endpoint, reason, (a, b) -> a.contains(b) ? a : a + ", " + b);
            mismatch &= cause instanceof Handshake.Mismatch;
            last = running.isEmpty() && waiting.isEmpty();
        } finally {
            lock.unlock();
        }
        if (last) {
            end("", null);
        } else {
            startNext();
        }
    }

    /**
     * Ends the race without a winner. {@code rest} is the reason for endpoints that have none yet.
     */
    private void end(String rest, @Nullable ClientException refused) {
        Exception cause;
        lock.lock();
        try {
            if (over) {
                return;
            }
            over = true;
            boolean complete = running.isEmpty() && waiting.isEmpty();
            running.values().forEach(endpoint -> reasons.putIfAbsent(endpoint, rest));
            waiting.forEach(target -> reasons.putIfAbsent(target.endpoint(), rest));
            StringBuilder all = new StringBuilder();
            reasons.forEach(
                    (endpoint, reason) ->
                            all.append(all.isEmpty() ? "" : "; ")
                                    .append(endpoint)
                                    .append(' ')
                                    .append(reason));
            cause =
                    refused != null
                            ? refused
                            : new Unreachable(all.toString(), mismatch && complete);
        } finally {
            lock.unlock();
        }
        giveUpOthers();
        outcome.completeExceptionally(cause);
    }

    private void giveUpOthers() {
        List<ConnectAttempt> others;
        lock.lock();
        try {
            others = List.copyOf(running.keySet());
            waiting.clear();
        } finally {
            lock.unlock();
        }
        others.forEach(ConnectAttempt::giveUp);
    }

    /** Runs a short task after a delay, unless the race ends first. */
    private void later(long nanos, Runnable task) {
        Future<?> timer = Threads.later(nanos, TimeUnit.NANOSECONDS, task);
        var unused = outcome.whenComplete((link, cause) -> timer.cancel(false));
    }
}
