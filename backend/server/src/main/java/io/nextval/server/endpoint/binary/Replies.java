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

    /** Called before the answer, if the request was in an entry of a log: when that passed what. */
    default void inEntry(EntryTimes entry) {}

    /** The client that the answers go to. */
    ClientInfo client();
}
