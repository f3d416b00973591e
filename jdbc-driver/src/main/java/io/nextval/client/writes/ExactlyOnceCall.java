package io.nextval.client.writes;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.Backoff;
import io.nextval.client.cluster.CallWindow;
import io.nextval.client.cluster.ClientSession;
import io.nextval.client.cluster.ClientSessionManager;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Peer;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.Set;

/**
 * Executes a {@link WriteRequest} exactly once, however often it is sent. The call takes a request
 * id ({@link Ticket}) for each group and client session that it tries, and sends the frame through
 * a {@link RetryingCall}. One thread drives it at a time; another thread may continue where the
 * last one stopped.
 *
 * <p>A new request id is safe after EXPIRED because a group expires a client session only after it
 * has been idle for longer than any call is retried. A call that finds its session expired was
 * therefore not executed in that session. A new request id is safe after MOVED because the slot's
 * former owner has rejected the request permanently.
 *
 * <p>A failure decides the unknown outcome of an earlier attempt only if it comes from the log,
 * which stores the first answer to a request id. A node can also refuse a retry before the log, for
 * example because the schema or the user was dropped in between. The outcome then stays unknown.
 *
 * <p>The retry time is measured by a monotonic clock, which stops while the client's machine is
 * suspended. For commands, which would do harm if they were executed twice, the wall clock is
 * checked as well.
 */
public final class ExactlyOnceCall {
    private static final String ALREADY_ACKNOWLEDGED = "NV003";

    /**
     * The SQLSTATEs that say nothing about an earlier attempt even without a node's mark: an
     * unknown user, an incomplete upgrade and an internal error.
     */
    private static final Set<String> INCONCLUSIVE = Set.of("28000", "NV007", "XX000");

    private final Cluster cluster;
    private final WriteRequest request;

    private final long begunMillis;
    private final Backoff backoff = new Backoff();
    private @Nullable ClientSession session;
    private @Nullable Ticket ticket;
    private @Nullable GroupRoute group;
    private @Nullable RetryingCall call;
    private @Nullable Peer answeredBy;
    private String reason = "";

    /** Creates a call that requests values. Executing it twice would only lose values. */
    public ExactlyOnceCall(Cluster cluster, WriteRequest request) {
        this(cluster, request, Long.MAX_VALUE);
    }

    /** Creates a call for a command that began at the wall-clock time {@code begunMillis}. */
    public ExactlyOnceCall(Cluster cluster, WriteRequest request, long begunMillis) {

        this.cluster = cluster;
        this.request = request;

        this.begunMillis = begunMillis;
    }

    /**
     * Queues the first attempt without blocking. Returns null unless the group, a link to its
     * leader and a request id are available.
     */
    public @Nullable Exchange offer() {
        GroupRoute owner = cluster.groupOf(request.slot());
        ClientSessionManager.Issued free = owner == null ? null : owner.sessions().tryTake();
        return owner == null || free == null ? null : begin(owner, free).offer();
    }

    /** As {@link #run}, once the call has a place in its group's {@link CallWindow}. */
    public @Nullable Frame runInTurn(Deadline deadline) throws ClientException {
        GroupRoute owner = cluster.groupOf(request.slot());
        CallWindow.Place place =
                owner == null ? null : owner.window().await(request.slot(), 1, deadline);
        try (place) {
            return run(deadline);
        }
    }

    /** As {@link #run}, for a draw that may share a log entry with those of other callers. */
    public @Nullable Frame runCombined(Deadline deadline) throws ClientException {
        return FirstAttempt.combine(
                        cluster.groupOf(request.slot()),
                        request.slot(),
                        this::offer,
                        deadline,
                        () -> Optional.ofNullable(run(deadline)))
                .orElse(null);
    }

    /**
     * Retries until there is a definite response other than a redirect. Returns null on timeout;
     * the caller may then call this method again, or {@link #giveUp}.
     */
    public @Nullable Frame run(Deadline deadline) throws ClientException {
        while (true) {
            RetryingCall current = call != null ? call : begin(deadline);
            if (current == null) {
                return null;
            }
            Frame reply = drive(current, deadline);
            if (reply == null) {
                return null;
            }
            acknowledge();
            answeredBy = current.answeredBy();
            call = null;
            if (reply instanceof Redirect redirect) {
                reason = "redirected: " + redirect.reason();
                if (redirect.reason() == RedirectReason.EXPIRED && current.outcomeUnknown()) {
                    checkAge();
                }
                moved(redirect, deadline);
                if (!backoff.pause(deadline)) {
                    return null;
                }
            } else if (isAcknowledgedByACopy(reply)) {
                requireNonNull(group).sessions().retire(requireNonNull(session));
                if (current.outcomeUnknown() && begunMillis != Long.MAX_VALUE) {
                    throw request.unknown("a copy of this JVM has used the same client session");
                }
            } else if (reply instanceof Failure refusal && leavesDoubt(current, refusal)) {
                throw request.unknown("a retry was refused: " + refusal.message())
                        .causedBy(refusal);
            } else if (!(reply instanceof Failure failure) || !request.shouldRetryAfter(failure)) {
                return reply;
            }
        }
    }

    private static boolean leavesDoubt(RetryingCall call, Failure failure) {
        return call.earlierAttemptUnknown()
                && (call.wasRefusedBeforeTheLog() || INCONCLUSIVE.contains(failure.sqlState()));
    }

    /** This client has not acknowledged the call, so another has: see {@link ClientSession}. */
    private static boolean isAcknowledgedByACopy(Frame reply) {
        return reply instanceof Failure failure && failure.sqlState().equals(ALREADY_ACKNOWLEDGED);
    }

    /**
     * Drives one call. Retries stop once a node has rejected the client's credentials, the client
     * has been closed or a circuit breaker is open, but an earlier attempt may have been executed.
     */
    private @Nullable Frame drive(RetryingCall current, Deadline deadline) throws ClientException {
        try {
            return current.drive(deadline);
        } catch (ClientException refused) {
            acknowledge();
            if (!current.outcomeUnknown()) {
                throw refused;
            }
            ClientException unknown = request.unknown(refused.problem());
            unknown.initCause(refused);
            throw unknown;
        }
    }

    /** Releases the request id, because its response is known or no longer needed. */
    public void acknowledge() {
        ClientSession issuer = session;
        Ticket issued = ticket;
        if (issuer != null && issued != null) {
            issuer.acknowledge(issued.call());
        }
    }

    /** Declares that no thread reads its reply until one runs the call again. */
    public void leave() {
        RetryingCall current = call;
        if (current != null) {
            current.leave();
        }
    }

    /** Abandons the call. Returns a response that arrived at the last moment, or null. */
    public @Nullable Frame giveUp() {
        RetryingCall current = call;
        Frame late = current == null ? null : current.giveUp();
        answeredBy = current == null ? null : current.answeredBy();
        acknowledge();
        return current != null && late instanceof Failure failure && leavesDoubt(current, failure)
                ? null
                : late;
    }

    /** Returns the node whose response {@link #run} or {@link #giveUp} returned. */
    public Peer answeredBy() {
        return requireNonNull(answeredBy);
    }

    /** Returns whether a server may have executed the request, or may still execute it. */
    public boolean outcomeUnknown() {
        RetryingCall current = call;
        return current != null && current.outcomeUnknown();
    }

    /** Returns why there is no response yet. */
    public String reason() {
        RetryingCall current = call;
        return current == null || current.reason().isEmpty() ? reason : current.reason();
    }

    /** Returns the last retryable failure, if that is why there is no response. */
    public @Nullable ClientException refusal() {
        Failure refusal = call == null ? null : call.refusal();
        return refusal == null ? null : new ClientException(refusal);
    }

    /** Throws if the call is so old that EXPIRED no longer proves that it was not executed. */
    private void checkAge() throws ClientException {
        long millis = System.currentTimeMillis() - begunMillis;
        if (millis > ClientLimits.RETRY_TIMEOUT_MILLIS_MAX) {
            throw request.unknown(
                    "first sent "
                            + millis / 1_000
                            + " s ago, too long ago to determine the outcome");
        }
    }

    private void moved(Redirect redirect, Deadline deadline) {
        ClientSession issuer = session;
        GroupRoute owner = group;
        if (redirect.reason() == RedirectReason.EXPIRED && owner != null && issuer != null) {
            owner.sessions().retire(issuer);
        } else {
            cluster.discovery().refresh(null, deadline);
        }
    }

    private @Nullable RetryingCall begin(Deadline deadline) throws ClientException {
        GroupRoute owner = cluster.groupOf(request.slot());
        while (owner == null) {
            reason = "no node knows which group owns slot " + request.slot();
            cluster.discovery().refresh(null, deadline);
            owner = cluster.groupOf(request.slot());
            if (owner == null && !backoff.pause(deadline)) {
                return null;
            }
        }
        ClientSessionManager.Issued taken = owner.sessions().take(deadline);
        if (taken == null) {
            reason = owner.sessions().reason();
            return null;
        }
        return begin(owner, taken);
    }

    private RetryingCall begin(GroupRoute owner, ClientSessionManager.Issued taken) {
        group = owner;
        session = taken.session();
        ticket = taken.ticket();
        RetryingCall begun =
                new RetryingCall(cluster, owner, request.frame(owner.number(), taken.ticket()));
        begun.belongsTo(taken.session());
        call = begun;
        return begun;
    }
}
