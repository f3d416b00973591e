package io.nextval.server.consensus.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A caller that waits for the reply to one call. Called once, on the connection's event loop. */
public interface PeerReply {

    /** The reply's message; the bytes are only valid during the call. */
    void received(ByteBuffer message) throws IOException;

    /** There will be no reply. */
    void failed(IOException cause);
}
