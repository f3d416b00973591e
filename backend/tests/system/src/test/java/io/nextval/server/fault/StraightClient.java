package io.nextval.server.fault;

import io.nextval.testkit.GroupClient;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.WireClient;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.wire.Envelope;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.NextByName;
import io.nextval.wire.Ticket;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Sends requests directly to one node, leader or not, without waiting for replies. Later it reads
 * the replies, and retries the unanswered requests at the group with the same request ids.
 */
final class StraightClient implements AutoCloseable {
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(10);

    private final GroupClient group;
    private final String sequence;
    private final HistoryRecorder recorder;
    private final WireClient wire;
    private final long registration;
    private final Map<Integer, Pending> pending = new LinkedHashMap<>();
    private long lastCall;

    private record Pending(NextByName request, HistoryRecorder.Call call) {}

    StraightClient(GroupClient group, NodeProcess node, String sequence, HistoryRecorder recorder)
            throws IOException {
        this.group = group;
        this.sequence = sequence;
        this.recorder = recorder;
        this.wire = WireClient.connect(node.address(), REPLY_LIMIT);
        this.registration = group.register();
    }

    /** Sends this many requests for one value each. */
    void send(int requests) throws IOException {
        for (int i = 0; i < requests; i++) {
            Ticket ticket = new Ticket(registration, ++lastCall, 1);
            NextByName request =
                    new NextByName(group.group(), ticket, group.schema(), sequence, 1, false);
            HistoryRecorder.Call call = recorder.invoke(sequence, 1, name(ticket));
            pending.put(wire.send(request), new Pending(request, call));
        }
    }

    /**
     * Reads all replies and retries the requests with an unknown outcome; returns how many were
     * grants.
     *
     * @throws IOException if the node leaves a request without an answer
     */
    int settle() throws IOException {
        int grants = 0;
        Map<Integer, Pending> open = new HashMap<>(pending);
        try {
            while (!open.isEmpty()) {
                Envelope reply = wire.receive();
                Pending answered = open.remove(reply.requestId());
                if (answered != null && record(answered.call(), reply.frame())) {
                    grants++;
                }
            }
        } catch (EOFException | SocketException e) {
            // the node has closed the connection, as it may after a long pause
            open.values().forEach(each -> each.call().unknown());
        }
        for (Pending each : pending.values()) {
            HistoryRecorder.Call again =
                    recorder.invoke(sequence, 1, name(each.request().ticket()));
            Frame reply = group.ask(each.request());
            if (!record(again, reply)) {
                throw new IllegalStateException("expected Granted, got " + reply);
            }
        }
        pending.clear();
        return grants;
    }

    private static boolean record(HistoryRecorder.Call call, Frame reply) {
        if (reply instanceof Granted granted) {
            call.granted(new Range(granted.first(), granted.count(), granted.increment()));
            return true;
        }
        call.unknown();
        return false;
    }

    @Override
    public void close() {
        wire.close();
    }

    private static String name(Ticket ticket) {
        return ticket.registration() + "#" + ticket.call();
    }
}
