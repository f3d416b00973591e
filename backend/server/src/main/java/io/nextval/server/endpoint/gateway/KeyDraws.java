package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.KeyCall;
import io.nextval.client.SequenceIdentity;
import io.nextval.wire.Result;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Sends the {@code number_for} calls of several sessions in one write, from one thread. */
final class KeyDraws {
    /** A connection to a node has room for four times as many requests. */
    private static final int PIPELINED_MAX = ClientLimits.EXCHANGES_MAX / 4;

    private KeyDraws() {}

    /**
     * Completes or fails each draw on its own.
     *
     * @param timeoutNanosMin the time that a draw gets even if it has waited for too long
     */
    static void draw(List<PendingDraw> draws, long timeoutNanosMin) {
        for (int from = 0; from < draws.size(); from += PIPELINED_MAX) {
            pipeline(
                    draws.subList(from, Math.min(draws.size(), from + PIPELINED_MAX)),
                    timeoutNanosMin);
        }
    }

    private static void pipeline(List<PendingDraw> draws, long timeoutNanosMin) {
        // All deadlines start before the first call can wait, so that the waits do not add up.
        Map<PendingDraw, KeyCall> calls = new LinkedHashMap<>();
        for (PendingDraw draw : draws) {
            try {
                long nanos = Math.max(timeoutNanosMin, draw.leftNanos());
                calls.put(draw, draw.keyCall(Deadline.after(nanos)));
            } catch (ClientException e) {
                draw.fail(e);
            }
        }
        calls.forEach((draw, call) -> enqueue(call, draw));
        calls.values().forEach(KeyCall::flush);
        calls.forEach((draw, call) -> await(call, draw));
    }

    private static void enqueue(KeyCall call, PendingDraw draw) {
        try {
            call.enqueue();
        } catch (ClientException e) {
            draw.fail(e);
        }
    }

    private static void await(KeyCall call, PendingDraw draw) {
        if (draw.isOver()) {
            call.abandon();
            return;
        }
        try {
            Result result = call.await();
            draw.complete(
                    SequenceIdentity.UNKNOWN,
                    (Long) Objects.requireNonNull(result.rows().get(0).get(0)),
                    result.notices());
        } catch (ClientException e) {
            draw.fail(e);
        }
    }
}
