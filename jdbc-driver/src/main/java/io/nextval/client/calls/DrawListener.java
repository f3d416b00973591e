package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.wire.Notice;

import java.util.List;

/** Receives the outcome of a {@link PendingDraw} exactly once, on any thread. It must not block. */
public interface DrawListener {

    /**
     * Receives at least one value, and fewer than requested if the sequence has no more or serves
     * them from a block.
     */
    void take(long sequenceId, long[] values, List<Notice> warnings);

    /** Reports that the draw failed, or that its outcome is unknown. */
    void fail(ClientException failure);
}
