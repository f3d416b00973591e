package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.wire.Granted;

/** Reserves or draws a sequence's values on a server. Thread-safe; calls block. */
public interface BlockSource {
    /** Reserves up to {@code count} values, exactly once. */
    Reservation reserve(long count, Deadline deadline) throws ClientException;

    /** Draws the next value directly. */
    long draw(Deadline deadline) throws ClientException;

    /** Draws the next {@code count} values directly, all or none. */
    Granted draw(long count, Deadline deadline) throws ClientException;

    /** Returns whether this client may issue values that another client reserved on this server. */
    boolean trusts(BlockServer server);

    /** Returns the error for a caller that timed out before it got a value. */
    ClientException noValue(Deadline deadline, String reason);
}
