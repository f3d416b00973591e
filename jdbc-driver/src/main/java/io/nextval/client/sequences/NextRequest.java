package io.nextval.client.sequences;

import io.nextval.client.ClientException;
import io.nextval.client.writes.WriteRequest;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Ticket;

/**
 * Requests values of a sequence: by id if the id is known, otherwise by name. If the server does
 * not know the id, the sequence was dropped, and the request is retried by name in case it was
 * recreated.
 */
final class NextRequest implements WriteRequest {
    private static final String UNDEFINED = "42P01";

    private final SequenceHandle sequence;
    private final boolean atomic;
    private final long count;
    private boolean byId;
    private boolean askedAgain;

    /** Unless it is {@code atomic}, a sequence with fewer values left grants those. */
    NextRequest(SequenceHandle sequence, long count, boolean atomic) {
        this.sequence = sequence;
        this.atomic = atomic;
        this.count = count;
    }

    @Override
    public int slot() {
        return sequence.slot();
    }

    @Override
    public Frame frame(int group, Ticket ticket) {

        long id = sequence.id();
        byId = id != SequenceHandle.UNKNOWN;
        return byId
                ? new Next(group, ticket, id, count, atomic)
                : new NextByName(group, ticket, sequence.schema(), sequence.name(), count, atomic);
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
