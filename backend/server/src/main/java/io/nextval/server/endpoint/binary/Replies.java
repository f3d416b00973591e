package io.nextval.server.endpoint.binary;

import io.nextval.server.monitoring.instruments.EntryTimes;
import io.nextval.wire.Frame;

/** The way back to one client. Any thread; never blocks; silent if the client is gone. */
public interface Replies {

    /** Sends the answer to the request with this id. Answers leave in the order of these calls. */
    void reply(int requestId, Frame frame);

    /** Called before the answer, if the request was in an entry of a log: when that passed what. */
    default void inEntry(EntryTimes entry) {}

    /** The client that the answers go to. */
    ClientInfo client();
}
