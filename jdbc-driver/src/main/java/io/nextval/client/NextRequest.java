package io.nextval.client;

import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

/**
 * Requests values of a sequence: by id if the id is known, otherwise by name. If the server does
 * not know the id, the sequence was dropped, and the request is retried by name in case it was
 * recreated.
 */
final class NextRequest implements WriteRequest {
    private static final String UNDEFINED = "42P01";

    private final SequenceHandle sequence;
    private final @Nullable CombinedBatch batch;
    private final long count;
    private boolean byId;
    private boolean askedAgain;

    /** Creates a request for one value for each caller that the batch has when it is sent. */
    NextRequest(SequenceHandle sequence, CombinedBatch batch) {
        this.sequence = sequence;
        this.batch = batch;
        this.count = 0;
    }

    /** Creates an all-or-nothing request for {@code count} values. */
    NextRequest(SequenceHandle sequence, long count) {
        this.sequence = sequence;
        this.batch = null;
        this.count = count;
    }

    @Override
    public int slot() {
        return sequence.slot();
    }

    @Override
    public Frame frame(int group, Ticket ticket) {
        long wanted = batch == null ? count : batch.size();
        boolean atomic = batch == null;
        long id = sequence.id();
        byId = id != SequenceHandle.UNKNOWN;
        return byId
                ? new Next(group, ticket, id, wanted, atomic)
                : new NextByName(group, ticket, sequence.schema(), sequence.name(), wanted, atomic);
    }

    @Override
    public boolean shouldRetryAfter(Failure failure) {
        if (!byId || askedAgain || !failure.sqlState().equals(UNDEFINED)) {
            return false;
        }
        askedAgain = true;
        sequence.forget();
        return true;
    }

    @Override
    public ClientException unknown(String reason) {
        return sequence.unknown(reason);
    }
}
