package io.nextval.server.state.view;

import io.nextval.server.command.value.TransferSize;

/**
 * Frozen slots, or a frozen sequence, as they were at one log entry. Used once, by any one thread.
 */
public interface TransferExport extends AutoCloseable {
    /** Takes the chunks of an export. */
    interface Sink<E extends Exception> {
        void take(byte[] chunk, boolean last) throws E;
    }

    /** The capacity that the target needs. */
    TransferSize size();

    /** Writes the export in chunks of at most {@code chunkBytes}. */
    <E extends Exception> void writeTo(int chunkBytes, Sink<E> sink) throws E;

    @Override
    void close();
}
