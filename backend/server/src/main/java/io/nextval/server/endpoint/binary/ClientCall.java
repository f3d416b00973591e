package io.nextval.server.endpoint.binary;

import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.instruments.Meters;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Redirect;
import io.nextval.wire.Refused;
import io.nextval.wire.Register;
import io.nextval.wire.Reserve;
import io.nextval.wire.Retry;
import io.nextval.wire.SetValue;

import org.jspecify.annotations.Nullable;

/**
 * One request on the client port, from the decoded frame to the written reply. Created on the
 * connection's event loop and answered once, from any thread.
 *
 * <p>Reading the clock is a significant part of a call's cost, so calls that are read together,
 * written together or batched in one log entry share a timestamp.
 */
final class ClientCall implements Replies {
    private static final byte[] NONE = {};
    private static final String INSUFFICIENT_RESOURCES = "53";

    /** A parsed statement takes about this many times the size of its text. */
    private static final int PARSED_FACTOR = 32;

    private static final int STATEMENT_BYTES = 512;

    private final Outbox outbox;
    private final Frame request;
    private final CallKind kind;
    private final long readNanos;
    private final int largeFrameBytes;
    private int statementBytes;
    private boolean draw;
    private @Nullable EntryTimes entry;
    private CallOutcome outcome = CallOutcome.OK;
    private long answeredNanos;
    private byte[] reply = NONE;

    /**
     * @param readNanos {@link System#nanoTime} at which the request was read
     * @param largeFrameBytes bytes of {@link LargeFrames} to release with the reply
     */
    ClientCall(Outbox outbox, Frame request, long readNanos, int largeFrameBytes) {
        this.outbox = outbox;
        this.request = request;
        this.kind = kind(request);
        this.readNanos = readNanos;
        this.largeFrameBytes = largeFrameBytes;
    }

    @Override
    public void inEntry(EntryTimes times) {
        entry = times;
    }

    @Override
    public void countAsDraw() {
        draw = true;
    }

    @Override
    public void reply(int requestId, Frame frame) {
        outcome = outcome(frame);
        EntryTimes times = entry;
        // Numbers are ready when their entry is applied; other calls may have waited longer.
        answeredNanos =
                times != null
                                && outcome == CallOutcome.OK
                                && (kind == CallKind.NEXT || kind == CallKind.RESERVE)
                        ? times.applied()
                        : System.nanoTime();
        outbox.reply(this, requestId, times == null ? marked(frame) : frame);
    }

    /** Marks the final failure of a request with a ticket, which has not been in a log entry. */
    private Frame marked(Frame frame) {
        return frame instanceof Failure failure
                        && failure.retry() == Retry.NEVER
                        && outbox.marksRefusals()
                        && hasTicket()
                ? new Refused(failure)
                : frame;
    }

    private boolean hasTicket() {
        return kind == CallKind.NEXT
                || kind == CallKind.RESERVE
                || kind == CallKind.SETVAL
                || (request instanceof Execute execute && execute.ticket() != null);
    }

    @Override
    public ClientInfo client() {
        return outbox.client();
    }

    /**
     * Reserves memory for a statement until its reply; returns false if the pool is exhausted.
     * Other requests are small and limited by count.
     */
    boolean takeMemory(MemoryPool statements, int frameBytes) {
        if (kind != CallKind.SQL) {
            return true;
        }
        int bytes = STATEMENT_BYTES + PARSED_FACTOR * Math.min(frameBytes, LargeFrames.LARGE_BYTES);
        statementBytes = statements.take(bytes) ? bytes : 0;
        return statementBytes != 0;
    }

    int statementBytes() {
        return statementBytes;
    }

    int largeFrameBytes() {
        return largeFrameBytes;
    }

    /** Called by the outbox before it passes the call to the event loop, which reads the reply. */
    void setReply(byte[] encoded) {
        reply = encoded;
    }

    byte[] reply() {
        return reply;
    }

    /** Records the call's metrics, once the reply is written or the client has disconnected. */
    void end(Meters meters, long nowNanos) {
        long elapsedNanos = nowNanos - readNanos;
        meters.answered(draw ? CallKind.NEXT : kind, outcome, elapsedNanos);
        if (meters.slowCalls().isSlow(elapsedNanos)) {
            SlowCall slow =
                    new SlowCall(
                            request,
                            kind,
                            outcome,
                            client(),
                            readNanos,
                            entry,
                            answeredNanos,
                            nowNanos);
            if (meters.slowCalls().isSlow(slow.nanos())) {
                meters.slowCalls().tell(slow::text);
            }
        }
    }

    private static CallKind kind(Frame request) {
        if (request instanceof Next || request instanceof NextByName) {
            return CallKind.NEXT;
        } else if (request instanceof Reserve) {
            return CallKind.RESERVE;
        } else if (request instanceof SetValue) {
            return CallKind.SETVAL;
        } else if (request instanceof Compile
                || request instanceof Execute
                || request instanceof NumberFor) {
            return CallKind.SQL;
        }
        return request instanceof Register ? CallKind.REGISTER : CallKind.OTHER;
    }

    private static CallOutcome outcome(Frame reply) {
        if (reply instanceof Failure failure) {
            return switch (failure.retry()) {
                case NEVER -> CallOutcome.REFUSED;
                case UNKNOWN -> CallOutcome.UNKNOWN;
                case SAFE ->
                        failure.sqlState().startsWith(INSUFFICIENT_RESOURCES)
                                ? CallOutcome.OVERLOADED
                                : CallOutcome.UNAVAILABLE;
            };
        }
        return reply instanceof Redirect ? CallOutcome.REDIRECTED : CallOutcome.OK;
    }
}
