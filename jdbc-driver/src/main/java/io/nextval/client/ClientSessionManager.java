package io.nextval.client;

import io.nextval.client.connection.Locks;
import io.nextval.wire.Frame;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;

import org.jspecify.annotations.Nullable;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds the current {@link ClientSession} with one group. It registers a session on first use, and
 * a new one when the session has expired or has no free request ids. Outstanding calls keep their
 * old session. Thread-safe.
 */
final class ClientSessionManager {
    private final Cluster cluster;
    private final GroupRoute group;
    private final ReentrantLock registering = new ReentrantLock();
    private final AtomicReference<@Nullable ClientSession> current = new AtomicReference<>();
    private volatile String reason = "";

    ClientSessionManager(Cluster cluster, GroupRoute group) {
        this.cluster = cluster;
        this.group = group;
    }

    @Nullable ClientSession current() {
        return current.get();
    }

    /** Returns why the last attempt to register a session got no response. */
    String reason() {
        return reason;
    }

    /** Returns the current session, registering one if necessary; null on timeout. */
    @Nullable ClientSession get(Deadline deadline) throws ClientException {
        ClientSession known = current.get();
        if (known != null) {
            return known;
        }
        if (!Locks.tryLock(registering, deadline)) {
            return null;
        }
        try {
            known = current.get();
            return known != null ? known : register(deadline);
        } finally {
            registering.unlock();
        }
    }

    /** Stops using the session for new calls. */
    void retire(ClientSession session) {
        current.compareAndSet(session, null);
    }

    private @Nullable ClientSession register(Deadline deadline) throws ClientException {
        Register request = new Register(group.number(), UUID.randomUUID());
        RetryingCall call = new RetryingCall(cluster, group, request, null);
        Frame reply = call.drive(deadline);
        if (reply == null) {
            Frame late = call.giveUp();
            reason = call.reason();
            if (!(late instanceof Registered)) {
                return null;
            }
            reply = late;
        }
        if (reply instanceof Registered registered) {
            ClientSession fresh = new ClientSession(registered.registration());
            current.set(fresh);
            return fresh;
        }
        throw RetryingCall.failure(reply);
    }
}
