package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup.Identities;
import io.nextval.client.cluster.Backoff;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Exchange;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.client.writes.FirstAttempt;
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
 * <p>A single call retries by itself, in {@link #await}. A {@link KeyBatch} takes its calls through
 * the same steps together: {@link #prepare}, {@link #awaitAttempt} and {@link #conclude}.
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
 * <p>The argument does not cover an attempt that a node executes only after the call has ended and
 * the name has changed; that would require the id in the log command.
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
    private @Nullable GroupRoute routedTo;

    /** The definite response, between {@link #awaitAttempt} and {@link #conclude}. */
    private @Nullable Frame response;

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
        this.call = to(owner());
        deadline.count();
    }

    /**
     * Prepares an attempt, which the caller must send. If necessary, it first connects and looks up
     * the sequence's id. A retry must follow {@link #conclude}.
     *
     * @param owner the group to which the call goes
     * @param previous the call whose link this one must use, or null to choose a node
     */
    void prepare(@Nullable GroupRoute owner, @Nullable KeyCall previous) throws ClientException {
        pin();
        if (routedTo != owner) {
            movedInDoubt = isInDoubt();
            call = to(owner);
        }
        try {
            if (previous == null) {
                call.prepare(deadline);
            } else {
                call.follow(previous.call);
            }
        } catch (ClientException e) {
            throw withDoubt(e);
        }
    }

    /** Queues the request if that needs no waiting; returns null otherwise. */
    @Nullable Exchange offer() {
        if (!isPinned()) {
            pinnedId = sequence.recentId();
        }
        return isPinned() ? call.offer() : null;
    }

    /** As {@link #await}, for a call that may share a log entry with those of other callers. */
    Result awaitCombined() throws ClientException {
        return FirstAttempt.combine(
                owner(), prepared.program().slot(), this::offer, deadline, this::await);
    }

    /**
     * Retries until the key has its number, and returns the statement's row and warnings.
     *
     * @throws ClientException the server's error; NV001 at the deadline, or if the name has passed
     *     to another sequence. It has {@link Retry#UNKNOWN} if the key may have a number.
     */
    public Result await() throws ClientException {
        pin();
        return result(retry(), this::lookUp);
    }

    private Frame retry() throws ClientException {
        Backoff backoff = new Backoff();
        Frame reply = drive();
        while (isMoved(reply)) {
            movedInDoubt = isInDoubt();
            cluster.discovery().refresh(null, deadline);
            if (!backoff.pause(deadline)) {
                throw timedOut("redirected: " + RedirectReason.MOVED, movedInDoubt);
            }
            call = to(owner());
            reply = drive();
        }
        return reply;
    }

    private static boolean isMoved(@Nullable Frame reply) {
        return reply instanceof Redirect redirect && redirect.reason() == RedirectReason.MOVED;
    }

    /** Retries until there is a definite response, and keeps it for {@link #conclude}. */
    void retryAlone() throws ClientException {
        prepare(owner(), null);
        Exchange attempt = call.attempt();
        if (attempt != null) {
            attempt.link.start(attempt, deadline);
        }
        response = retry();
    }

    /** Waits until the current attempt has ended, and returns whether the slot has moved. */
    boolean awaitAttempt() throws ClientException {
        if (response != null || deadline.isOver()) {
            return false;
        }
        try {
            Frame reply = call.drive(deadline, false);
            response = isMoved(reply) ? null : reply;
            return isMoved(reply);
        } catch (ClientException e) {
            throw withDoubt(e);
        }
    }

    /** Returns whether {@link #conclude} needs the identity of {@link #name}. */
    boolean needsLookup() {
        return isInDoubt() && !(response instanceof Granted && key != null);
    }

    /**
     * Returns the result as {@link #await} does, or null if the call may make another attempt.
     * After the deadline, it uses a reply that has arrived.
     *
     * @param names must have been looked up after the attempt ended
     */
    @Nullable Result conclude(Identities names) throws ClientException {
        if (response != null) {
            return result(response, names);
        } else if (deadline.isOver()) {
            return result(lastReply(), names);
        }
        checkNameIfInDoubt(names);
        return null;
    }

    RetryingCall request() {
        return call;
    }

    SequenceRef name() {
        return prepared.program().sequences().get(0);
    }

    @Nullable GroupRoute owner() {
        return cluster.groupOf(prepared.program().slot());
    }

    /** Returns the error of a call that is not retried, because an earlier one has failed. */
    ClientException notRetried(ClientException earlier) {
        String outcome = isInDoubt() ? SAME_NUMBER : ClientException.NOTHING_DRAWN;
        return new ClientException(
                ClientException.NO_ANSWER,
                isInDoubt() ? Retry.UNKNOWN : Retry.SAFE,
                "the call was not retried, because an earlier one of its batch has failed; "
                        + outcome,
                earlier);
    }

    /**
     * As {@link #await} after the deadline: makes no attempt, but uses a reply that has arrived.
     */
    Result end() throws ClientException {
        return result(lastReply(), this::lookUp);
    }

    /** Stops waiting for the reply. The key may still get its number. */
    public void abandon() {
        Frame unused = call.giveUp();
    }

    private void pin() throws ClientException {
        if (isPinned()) {
            return;
        }
        pinnedId = sequence.recentId();
        if (pinnedId == SequenceIdentity.UNKNOWN) {
            pinnedId = idOf(identities.of(name(), deadline));
        }
    }

    private boolean isPinned() {
        return pinnedId != SequenceIdentity.UNKNOWN;
    }

    private SequenceIdentity lookUp(SequenceRef name) throws ClientException {
        return identities.shared(name, deadline);
    }

    private long idOf(SequenceIdentity now) {
        sequence.setRecentId(now.id());
        return now.id();
    }

    private boolean isInDoubt() {
        return movedInDoubt || call.earlierAttemptUnknown();
    }

    private ClientException withDoubt(ClientException e) {
        return isInDoubt() && e.retry() != Retry.UNKNOWN ? retryFailed(e) : e;
    }

    private Frame drive() throws ClientException {
        Frame reply;
        try {
            reply = call.drive(deadline);
        } catch (ClientException e) {
            throw withDoubt(e);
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

    private Result result(Frame reply, Identities names) throws ClientException {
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
        checkNameIfInDoubt(names);
        if (reply instanceof Result result) {
            return key == null
                    ? result
                    : new Result(prepared.columns(), result.rows(), -1, result.notices());
        }
        ClientException failure = ClientException.of(reply);
        boolean definite = DEFINITE_CLASSES.stream().anyMatch(failure.sqlState()::startsWith);
        throw isInDoubt() && !definite ? retryFailed(failure) : failure;
    }

    private void checkNameIfInDoubt(Identities names) throws ClientException {
        if (!isInDoubt()) {
            return;
        } else if (deadline.isOver()) {
            throw timedOut(call.reason(), true);
        }
        long id;
        try {
            id = idOf(names.of(name()));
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
        if (id != pinnedId || id == SequenceIdentity.MISSING) {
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
                ClientException.noAnswer(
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

    private RetryingCall to(@Nullable GroupRoute owner) {
        routedTo = owner;
        RetryingCall.Guard guard = () -> checkNameIfInDoubt(this::lookUp);
        if (key == null || owner == null) {
            return RetryingCall.ofKey(cluster, owner, text, guard);
        }
        SequenceRef name = name();
        NumberFor request = new NumberFor(owner.number(), name.schema(), name.name(), key);
        return RetryingCall.ofKey(cluster, owner, request, guard);
    }
}
