package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.KeyCall;
import io.nextval.wire.Result;

import java.util.ArrayList;
import java.util.List;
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
        List<PendingDraw> sent = new ArrayList<>(draws.size());
        List<KeyCall> calls = new ArrayList<>(draws.size());
        for (PendingDraw draw : draws) {
            try {
                KeyCall call =
                        draw.keyCall(Deadline.after(Math.max(timeoutNanosMin, draw.leftNanos())));
                call.enqueue();
                calls.add(call);
                sent.add(draw);
            } catch (ClientException e) {
                draw.fail(e);
            }
        }
        calls.forEach(KeyCall::flush);
        for (int i = 0; i < calls.size(); i++) {
            await(calls.get(i), sent.get(i));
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
                    (Long) Objects.requireNonNull(result.rows().get(0).get(0)), result.notices());
        } catch (ClientException e) {
            draw.fail(e);
        }
    }
}
