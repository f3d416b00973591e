package io.nextval.client;

import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;

/**
 * One execution of a statement with an idempotency key. The key makes a retry safe, so the call has
 * no request id. Used by one thread.
 *
 * <p>A plain {@code number_for} is sent as a {@link NumberFor} frame, and follows its slot to
 * another group. Any other statement is sent as text, which the node routes.
 *
 * <p>To pipeline calls, {@link #enqueue} all of them, then {@link #flush} all, then {@link #await}
 * or {@link #abandon} each.
 */
public final class KeyCall {
    private static final String SAME_NUMBER =
            "the key may have been assigned a number; a retry with the same key returns that number";

    private final Cluster cluster;
    private final PreparedProgram prepared;
    private final Execute text;
    private final @Nullable String key;
    private final Deadline deadline;
    private RetryingCall call;

    KeyCall(Cluster cluster, PreparedProgram prepared, Execute text, Deadline deadline) {
        this.cluster = cluster;
        this.prepared = prepared;
        this.text = text;
        this.key = prepared.plainKey(text.parameters());
        this.deadline = deadline;
        this.call = toOwner();
    }

    /** Queues the request, connecting first if necessary. */
    public void enqueue() throws ClientException {
        deadline.count();
        call.enqueue(deadline);
    }

    /** Sends the queued request, together with the others that are queued for its node. */
    public void flush() {
        call.flush();
    }

    /**
     * Retries until the key has its number, and returns the statement's row and warnings.
     *
     * @throws ClientException the server's error, or NV001 at the deadline; a retry is safe
     */
    public Result await() throws ClientException {
        Backoff backoff = new Backoff();
        Frame reply = Client.answer(call, SAME_NUMBER, deadline);
        while (reply instanceof Redirect redirect && redirect.reason() == RedirectReason.MOVED) {
            cluster.discovery().refresh(null, deadline);
            if (!backoff.pause(deadline)) {
                throw Client.noAnswer(deadline, "redirected: " + redirect.reason(), SAME_NUMBER);
            }
            call = toOwner();
            reply = Client.answer(call, SAME_NUMBER, deadline);
        }
        if (reply instanceof Granted granted && key != null) {
            return new Result(
                    prepared.columns(),
                    List.of(Collections.singletonList(granted.first())),
                    -1,
                    List.of());
        } else if (reply instanceof Result result) {
            return key == null
                    ? result
                    : new Result(prepared.columns(), result.rows(), -1, result.notices());
        }
        throw RetryingCall.failure(reply);
    }

    /** Stops waiting for the reply. The key may still get its number. */
    public void abandon() {
        Frame unused = call.giveUp();
    }

    private RetryingCall toOwner() {
        GroupRoute owner = cluster.groupOf(prepared.program().slot());
        if (key == null || owner == null) {
            return new RetryingCall(cluster, owner, text, null);
        }
        SequenceRef sequence = prepared.program().sequences().get(0);
        NumberFor request = new NumberFor(owner.number(), sequence.schema(), sequence.name(), key);
        return RetryingCall.ofKey(cluster, owner, request, text);
    }
}
