package io.nextval.client.writes;

import io.nextval.client.ClientException;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Retry;
import io.nextval.wire.Ticket;

/**
 * A request that changes the state of the group that owns a slot. It builds the frames that an
 * {@link ExactlyOnceCall} sends, and is used by the thread that drives that call.
 */
public interface WriteRequest {
    int slot();

    Frame frame(int group, Ticket ticket);

    /** Returns whether to retry with a new request id after this failure; true at most once. */
    boolean shouldRetryAfter(Failure failure);

    /**
     * Returns the error for a request that may have been executed; {@code reason} says why the
     * outcome is unknown.
     */
    default ClientException unknown(String reason) {
        return new ClientException(
                ClientException.MAYBE_DONE,
                Retry.UNKNOWN,
                "no answer (" + reason + "); " + ClientException.PERHAPS_EXECUTED);
    }
}
