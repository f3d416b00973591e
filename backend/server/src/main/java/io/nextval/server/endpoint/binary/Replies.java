package io.nextval.server.endpoint.binary;

import io.nextval.server.instruments.EntryTimes;
import io.nextval.wire.Frame;

/**
 * Sends replies to one client. Thread-safe and non-blocking; discards them if the client has
 * disconnected.
 */
public interface Replies {

    /** Sends the answer to the request with this id. Answers leave in the order of these calls. */
    void reply(int requestId, Frame frame);

    /** Reports the times of the log entry that carried the request, if any, before the reply. */
    default void inEntry(EntryTimes entry) {}

    /** Reports, before the reply, that the request is a draw, although it may be SQL text. */
    default void countAsDraw() {}

    /** The client that the answers go to. */
    ClientInfo client();
}
