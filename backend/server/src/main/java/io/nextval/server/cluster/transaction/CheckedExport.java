package io.nextval.server.cluster.transaction;

import io.nextval.server.command.value.TransferSize;
import io.nextval.server.consensus.raft.ExportDigests;
import io.nextval.server.state.view.TransferExport;

/**
 * An export that withholds its last chunk until its group has confirmed all its bytes.
 *
 * <p>A check just before the decision would be too late. A target keeps a complete copy, and
 * reports it to any later attempt, which would then commit bytes that it has never seen.
 *
 * @param entry the number of entries that the exported state had applied
 */
record CheckedExport(TransferExport unchecked, int group, long entry, ExportCheck check)
        implements TransferExport {

    @Override
    public TransferSize size() {
        return unchecked.size();
    }

    @Override
    public <E extends Exception> void writeTo(int chunkBytes, Sink<E> sink) throws E {
        ExportDigests.Digest digest = new ExportDigests.Digest();
        unchecked.<E>writeTo(
                chunkBytes,
                (chunk, last) -> {
                    digest.add(chunk);
                    if (last) {
                        check.confirm(group, entry, digest.text());
                    }
                    sink.take(chunk, last);
                });
    }

    @Override
    public void close() {
        unchecked.close();
    }
}
