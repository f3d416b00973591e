package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.connection.ConnectAttempt;
import io.nextval.client.connection.Handshake;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Race;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.tls.TlsException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Opens a link to one {@link Node} through another node, which forwards its bytes. It works in the
 * background, and has at most one {@link Race} at a time. Thread-safe.
 *
 * <p>A forwarded link has its own TLS session and login at the target, and the forwarding node
 * neither answers nor repeats a request. So the link differs from a direct one only in its speed,
 * and its loss is that of any link.
 */
final class Detour {
    /** Each attempt costs a login, so the pause between two races doubles within these bounds. */
    private static final long PAUSE_NANOS_MIN = 200_000_000L;

    private static final long PAUSE_NANOS_MAX = 1_000_000_000L;

    /** A rejected login that no call has reported by then may be outdated. */
    private static final long REJECTION_NANOS = 2_000_000_000L;

    private final Cluster cluster;
    private final Node target;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Race race;
    private long pauseNanos = PAUSE_NANOS_MIN;
    private long nextNanos = System.nanoTime();
    private volatile @Nullable Rejection rejection;
    private volatile String problem = "";

    private record Rejection(ClientException cause, long nanos) {}

    Detour(Cluster cluster, Node target) {
        this.cluster = cluster;
        this.target = target;
    }

    /**
     * Starts a race, unless one is running or has just run.
     *
     * @throws ClientException if a node has just rejected the client's credentials
     */
    void start() throws ClientException {
        long now = System.nanoTime();
        lock.lock();
        try {
            Rejection last = rejection;
            rejection = null;
            if (last != null && now - last.nanos() < REJECTION_NANOS) {
                throw new ClientException(last.cause());
            }
            if ((race != null && !race.isOver()) || now - nextNanos < 0) {
                return;
            }
            List<Endpoint> entries = cluster.entriesTo(target);
            if (!entries.isEmpty()) {
                nextNanos = now + pauseNanos;
                pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
                race = cluster.raceQuietly(entries, this::open, target::attach);
                race.ifUnreachable(reasons -> problem = reasons);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Cancels the race and forgets its failures, because the target has a link or is closed. */
    void stop() {
        lock.lock();
        try {
            if (race != null) {
                race.cancel("is no longer needed");
            }
            race = null;
            pauseNanos = PAUSE_NANOS_MIN;
            rejection = null;
            problem = "";
        } finally {
            lock.unlock();
        }
    }

    /** Returns why the last race failed at each endpoint; empty if none has failed. */
    String problem() {
        return problem;
    }

    private Link open(Endpoint entry, InetAddress address, ConnectAttempt attempt)
            throws IOException, ClientException {
        try {
            return openWithEitherName(entry, address, attempt);
        } catch (ClientException e) {
            rejection = new Rejection(e, System.nanoTime());
            throw e;
        }
    }

    /**
     * The target's certificate may name its advertised host, as a direct link requires, or the host
     * at which the client enters the cluster, as the certificates behind a load balancer do.
     */
    private Link openWithEitherName(Endpoint entry, InetAddress address, ConnectAttempt attempt)
            throws IOException, ClientException {
        Endpoint advertised = target.advertised();
        try {
            return openAs(advertised, entry, address, attempt);
        } catch (TlsException e) {
            if (advertised.host().equals(entry.host())) {
                throw e;
            }
            return openAs(entry, entry, address, attempt);
        }
    }

    private Link openAs(Endpoint name, Endpoint entry, InetAddress address, ConnectAttempt attempt)
            throws IOException, ClientException {
        Handshake.Target beyond = new Handshake.Target(target.id(), name);
        return cluster.open(entry, address, beyond, attempt, cluster.attemptDeadlineNanos());
    }
}
