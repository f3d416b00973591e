package io.nextval.client;

import io.nextval.client.connection.Exchange;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * One execution of a statement with an idempotency key. The key makes a retry safe, so the call has
 * no request id. Used by one thread.
 *
 * <p>A plain {@code number_for} is sent as a {@link NumberFor} frame, and follows its slot to
 * another group. Any other statement is sent as text, which the node routes.
 *
 * <p>To pipeline calls, {@link #enqueue} all of them, then {@link #flush} all, then {@link #await},
 * {@link #collect} or {@link #abandon} each.
 *
 * <p><b>A call draws from at most one sequence, or reports an unknown outcome.</b> A key
 * deduplicates retries only within one sequence, but the request contains a name, which a rename or
 * DROP and CREATE can give to another sequence between two attempts. The argument:
 *
 * <ol>
 *   <li>While every earlier attempt is known not to have been executed, only the current one can
 *       draw, and its response is the outcome. Otherwise the call is <em>in doubt</em>.
 *   <li>Before its first attempt, the call <em>pins</em> an id that the name has had. If the name
 *       has that id later, it referred to one sequence all the time ({@link SequenceIdentity}), so
 *       all attempts until then reached that sequence, where the key has one number. An outdated
 *       pin can only fail this comparison.
 *   <li>A call in doubt compares the ids before each retry, and does not retry if they differ.
 *   <li>The name can still change between that lookup and the retry. So a call in doubt accepts a
 *       response only if it contains the pinned id, or if another lookup after it finds that id.
 *   <li>A call in doubt reports an error as definite only if the error shows that the key has no
 *       number. "Permission denied", for example, says nothing about the earlier attempt.
 * </ol>
 *
 * <p>The argument has two limits. It does not cover an attempt that a node executes only after the
 * call has ended and the name has changed; that would require the id in the log command. And while
 * the cluster has nodes that cannot look up an id, the call retries by name, and compares only the
 * ids in {@link Granted} responses.
 */
public final class KeyCall {
    private static final String SAME_NUMBER =
            "outcome unknown: the key may have been assigned a number; a retry with the same key"
                    + " returns that number";

    /**
     * The SQLSTATE classes of errors that either do not depend on the sequence, or arise only after
     * the server has looked for the key.
     */
    private static final Set<String> DEFINITE_CLASSES = Set.of("0A", "22", "53", "54", "55");

    private final Cluster cluster;
    private final IdentityLookup identities;
    private final PreparedProgram prepared;
    private final SequenceHandle sequence;
    private final Execute text;
    private final @Nullable String key;
    private final Deadline deadline;
    private RetryingCall call;
    private boolean pinned;
    private long pinnedId = SequenceIdentity.UNKNOWN;

    /** Whether the call was in doubt when it left an earlier owner of the slot. */
    private boolean movedInDoubt;

    KeyCall(
            Cluster cluster,
            IdentityLookup identities,
            PreparedProgram prepared,
            Execute text,
            Deadline deadline) {
        this.cluster = cluster;
        this.identities = identities;
        this.prepared = prepared;
        this.sequence = prepared.sequences().get(0);
        this.text = text;
        this.key = prepared.plainKey(text.parameters());
        this.deadline = deadline;
        this.call = toOwner();
        deadline.count();
    }

    /** Queues the request. If necessary, it first connects and looks up the sequence's id. */
    public void enqueue() throws ClientException {
        pin();
        call.enqueue(deadline);
    }

    /** Queues the request if that needs no waiting; returns null otherwise. */
    @Nullable Exchange offer() {
        if (!pinned) {
            pinnedId = sequence.recentId();
            pinned = pinnedId != SequenceIdentity.UNKNOWN;
        }
        return pinned ? call.offer() : null;
    }

    /** As {@link #await}, for a call that may share a log entry with those of other callers. */
    Result awaitCombined() throws ClientException {
        pin();
        return FirstAttempt.combine(
                cluster.groupOf(prepared.program().slot()), this::offer, deadline, this::await);
    }

    /** Sends the queued request, together with the others that are queued for its node. */
    public void flush() {
        call.flush();
    }

    /**
     * Retries until the key has its number, and returns the statement's row and warnings.
     *
     * @throws ClientException the server's error; NV001 at the deadline, or if the name has passed
     *     to another sequence. It has {@link Retry#UNKNOWN} if the key may have a number.
     */
    public Result await() throws ClientException {
        pin();
        Backoff backoff = new Backoff();
        Frame reply = drive();
        while (reply instanceof Redirect redirect && redirect.reason() == RedirectReason.MOVED) {
            movedInDoubt = isInDoubt();
            cluster.discovery().refresh(null, deadline);
            if (!backoff.pause(deadline)) {
                throw timedOut("redirected: " + redirect.reason(), movedInDoubt);
            }
            call = toOwner();
            reply = drive();
        }
        return result(reply);
    }

    /** As {@link #await} after the deadline: uses a reply that has arrived, and does not retry. */
    Result collect() throws ClientException {
        return result(lastReply());
    }

    /** Stops waiting for the reply. The key may still get its number. */
    public void abandon() {
        Frame unused = call.giveUp();
    }

    private void pin() throws ClientException {
        if (pinned) {
            return;
        }
        pinnedId = sequence.recentId();
        if (pinnedId == SequenceIdentity.UNKNOWN) {
            pinnedId = lookUpId();
        }
        pinned = true;
    }

    private long lookUpId() throws ClientException {
        SequenceIdentity now = identities.of(prepared.program().sequences().get(0), deadline);
        if (now == null) {
            return SequenceIdentity.UNKNOWN;
        }
        sequence.setRecentId(now.id());
        return now.id();
    }

    private boolean isInDoubt() {
        return movedInDoubt || call.earlierAttemptUnknown();
    }

    private Frame drive() throws ClientException {
        Frame reply;
        try {
            reply = call.drive(deadline);
        } catch (ClientException e) {
            throw isInDoubt() && e.retry() != Retry.UNKNOWN ? retryFailed(e) : e;
        }
        return reply != null ? reply : lastReply();
    }

    private Frame lastReply() throws ClientException {
        boolean unknown = movedInDoubt || call.outcomeUnknown();
        Frame late = call.giveUp();
        if (late != null) {
            return late;
        }
        Failure refusal = call.refusal();
        throw refusal != null && !unknown
                ? new ClientException(refusal)
                : timedOut(call.reason(), unknown);
    }

    private Result result(Frame reply) throws ClientException {
        if (reply instanceof Granted granted && key != null) {
            sequence.setRecentId(granted.sequenceId());
            if (isInDoubt()) {
                checkId(granted.sequenceId());
            }
            return new Result(
                    prepared.columns(),
                    List.of(Collections.singletonList(granted.first())),
                    -1,
                    granted.increment() != 0
                                    && prepared.columns()
                                            .get(0)
                                            .label()
                                            .equals(Execute.NEW_KEY_LABEL)
                            ? List.of(Execute.NEW_KEY)
                            : List.of());
        }
        checkNameIfInDoubt();
        if (reply instanceof Result result) {
            return key == null
                    ? result
                    : new Result(prepared.columns(), result.rows(), -1, result.notices());
        }
        ClientException failure = RetryingCall.failure(reply);
        boolean definite = DEFINITE_CLASSES.stream().anyMatch(failure.sqlState()::startsWith);
        throw isInDoubt() && !definite ? retryFailed(failure) : failure;
    }

    private void checkNameIfInDoubt() throws ClientException {
        if (!isInDoubt() || pinnedId == SequenceIdentity.UNKNOWN) {
            return;
        } else if (deadline.isOver()) {
            throw timedOut(call.reason(), true);
        }
        long id;
        try {
            id = lookUpId();
        } catch (ClientException e) {
            throw deadline.isOver()
                    ? timedOut(
                            call.reason()
                                    + "; the lookup of the sequence then failed: "
                                    + e.problem(),
                            true)
                    : retryFailed(e);
        }
        checkId(id);
    }

    private void checkId(long id) throws ClientException {
        boolean comparable = id != SequenceIdentity.UNKNOWN && pinnedId != SequenceIdentity.UNKNOWN;
        if (comparable && (id != pinnedId || id == SequenceIdentity.MISSING)) {
            throw new ClientException(
                    new Failure(
                            ClientException.NO_ANSWER,
                            Retry.UNKNOWN,
                            "a reply was lost, and sequence "
                                    + sequence
                                    + " may have been renamed or dropped; "
                                    + ClientException.PERHAPS_DRAWN,
                            "",
                            "Repeat the call with the same key and the sequence's current name.",
                            0));
        }
    }

    private ClientException timedOut(String reason, boolean unknown) {
        ClientException e =
                Client.noAnswer(
                        deadline, reason, unknown ? SAME_NUMBER : ClientException.NOTHING_DRAWN);
        return unknown
                ? new ClientException(e.sqlState(), Retry.UNKNOWN, String.valueOf(e.getMessage()))
                : e;
    }

    private static ClientException retryFailed(ClientException cause) {
        return new ClientException(
                ClientException.NO_ANSWER,
                Retry.UNKNOWN,
                "a reply was lost, and the retry failed (" + cause.problem() + "); " + SAME_NUMBER,
                cause);
    }

    private RetryingCall toOwner() {
        GroupRoute owner = cluster.groupOf(prepared.program().slot());
        if (key == null || owner == null) {
            return RetryingCall.ofKey(cluster, owner, text, null, this::checkNameIfInDoubt);
        }
        SequenceRef name = prepared.program().sequences().get(0);
        NumberFor request = new NumberFor(owner.number(), name.schema(), name.name(), key);
        return RetryingCall.ofKey(cluster, owner, request, text, this::checkNameIfInDoubt);
    }
}
