package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.connection.FairLock;
import io.nextval.wire.Frame;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Issues the request ids for one group. It registers a {@link ClientSession} on first use, and
 * another one whenever all have expired or have no free request id. Thread-safe.
 *
 * <p>Many callers get several sessions, and not one with a wider window, because a group limits the
 * bytes of the responses that it records for each session. The oldest session is preferred, so the
 * others expire after a burst.
 */
public final class ClientSessionManager {
    /** A request id, and the session in which it must be acknowledged. */
    public record Issued(ClientSession session, Ticket ticket) {}

    private final Cluster cluster;
    private final GroupRoute group;
    private final FairLock registering = new FairLock();
    private final List<ClientSession> sessions = new CopyOnWriteArrayList<>();
    private volatile String reason = "";

    ClientSessionManager(Cluster cluster, GroupRoute group) {
        this.cluster = cluster;
        this.group = group;
    }

    /** Returns a request id if one is free. Does not block. */
    public @Nullable Issued tryTake() {
        for (ClientSession session : sessions) {
            Ticket ticket = session.tryTake();
            if (ticket != null) {
                if (ClientSession.isUsedUp(ticket)) {
                    retire(session);
                }
                return new Issued(session, ticket);
            }
        }
        return null;
    }

    /** Returns why the last call of {@link #take} timed out. */
    public String reason() {
        return reason;
    }

    /** Returns a request id, registering a session if necessary; null on timeout. */
    public @Nullable Issued take(Deadline deadline) throws ClientException {
        while (true) {
            // Copied first: a session that is added later must not be taken for a full one.
            List<ClientSession> full = List.copyOf(sessions);
            Issued issued = tryTake();
            if (issued != null) {
                return issued;
            }
            if (full.size() < ClientLimits.SESSIONS_MAX) {
                if (!addSession(full, deadline)) {
                    return null;
                }
                continue;
            }
            ClientSession session = full.get(ThreadLocalRandom.current().nextInt(full.size()));
            Ticket ticket = session.take(deadline);
            if (ticket != null) {
                return new Issued(session, ticket);
            } else if (deadline.isOver()) {
                reason = "too many earlier requests are still in flight";
                return null;
            }
            retire(session);
        }
    }

    /** Registers a session, unless another thread has just done so. False on timeout. */
    private boolean addSession(List<ClientSession> full, Deadline deadline) throws ClientException {
        if (!registering.lock(deadline)) {
            return false;
        }
        try {
            return !full.containsAll(sessions) || register(deadline);
        } finally {
            registering.unlock();
        }
    }

    /** Stops using the session for new calls. Outstanding calls keep it. */
    public void retire(ClientSession session) {
        sessions.remove(session);
    }

    private boolean register(Deadline deadline) throws ClientException {
        UUID random = UUID.randomUUID(); // copies of a JVM may share the generator's state
        UUID id =
                new UUID(
                        random.getMostSignificantBits(),
                        random.getLeastSignificantBits() ^ System.nanoTime());
        Register request = new Register(group.number(), id);
        RetryingCall call = new RetryingCall(cluster, group, request);
        Frame reply = call.drive(deadline);
        if (reply == null) {
            Frame late = call.giveUp();
            reason = call.reason();
            if (!(late instanceof Registered)) {
                return false;
            }
            reply = late;
        }
        if (reply instanceof Registered registered) {
            sessions.add(new ClientSession(registered.registration()));
            return true;
        }
        throw ClientException.of(reply);
    }
}
