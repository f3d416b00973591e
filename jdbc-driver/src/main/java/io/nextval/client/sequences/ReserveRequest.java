package io.nextval.client.sequences;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.blocks.BlockServer;
import io.nextval.client.blocks.Reservation;
import io.nextval.client.blocks.Restores;
import io.nextval.client.writes.ExactlyOnceCall;
import io.nextval.client.writes.WriteRequest;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Reserve;
import io.nextval.wire.Reserved;
import io.nextval.wire.Ticket;

/**
 * Requests a block of a sequence from the leader of the group that owns it. It is executed once,
 * however often it is sent.
 */
public record ReserveRequest(SequenceHandle sequence, long count) implements WriteRequest {
    /**
     * Reserves a block. The lease starts here: the clocks are read before the first attempt, even
     * if a later attempt has a new request id.
     *
     * @throws ClientException NV001 if there is no answer in time, or the server's error
     */
    public static Reservation reserve(SequenceHandle sequence, long count, Deadline deadline)
            throws ClientException {
        long begunNanos = System.nanoTime();
        long begunMillis = System.currentTimeMillis();
        long restores = Restores.OF_THE_JVM.count();
        ExactlyOnceCall call =
                new ExactlyOnceCall(sequence.cluster(), new ReserveRequest(sequence, count));
        Frame reply = call.runInTurn(deadline);
        if (reply == null) {
            boolean unknown = call.outcomeUnknown();
            reply = call.giveUp();
            if (reply == null) {
                throw sequence.noAnswer(deadline.timeoutNanos(), call, unknown);
            }
        }
        if (reply instanceof Reserved reserved && reserved.count() <= count) {
            sequence.learn(reserved.sequenceId());
            BlockServer server = sequence.cluster().server(call.answeredBy());
            return new Reservation(reserved, begunNanos, begunMillis, restores, server);
        }
        throw ClientException.of(reply);
    }

    @Override
    public int slot() {
        return sequence.slot();
    }

    @Override
    public Frame frame(int group, Ticket ticket) {
        return new Reserve(group, ticket, sequence.schema(), sequence.name(), count);
    }

    @Override
    public boolean shouldRetryAfter(Failure failure) {
        return false;
    }

    @Override
    public ClientException unknown(String reason) {
        return sequence.unknown(reason);
    }
}
