package io.nextval.server.consensus.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The callback for one call. One method is called once, on the connection's event loop. */
public interface PeerReply {

    /** Handles the reply. The buffer is valid only until this method returns. */
    void received(ByteBuffer message) throws IOException;

    /** Reports that the call has failed, and that no reply will follow. */
    void failed(IOException cause);
}
