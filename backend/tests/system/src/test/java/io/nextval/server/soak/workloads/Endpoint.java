package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Position;
import io.nextval.testkit.history.Range;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * A client without the driver. As the manual advises, it repeats a keyed call at the next node when
 * one fails or does not answer. One thread.
 */
abstract class Endpoint {
    /** How long the client waits for one node. */
    static final int TIMEOUT_SECONDS = 2;

    /** The driver's default for {@code retryTimeout}. */
    private static final Duration RETRY_LIMIT = Duration.ofSeconds(60);

    private static final int CALLS_PER_NODE = 50;
    private static final long BACKOFF_MILLIS = 25;

    private final List<Integer> ports;
    private int node;

    Endpoint(List<Integer> ports) {
        this.ports = ports;
    }

    /** One attempt; empty if the outcome is unknown, or the node says to try again. */
    abstract Optional<Long> ask(int port, String sequence, String key)
            throws IOException, SQLException;

    /**
     * One attempt to draw without a key. It is recorded unless it has certainly drawn nothing.
     * Returns whether it got its values.
     */
    abstract boolean next(int port, String sequence, int count, HistoryRecorder history)
            throws IOException, SQLException;

    /** One attempt to read {@code last_value}; empty if the node does not answer it now. */
    abstract OptionalLong lastValue(int port, String sequence) throws IOException, SQLException;

    abstract void disconnect();

    /** Draws without a key. A failed call is not repeated, and the next goes to another node. */
    final void drawOnce(String sequence, int count, HistoryRecorder history)
            throws IOException, SQLException {
        if (!next(ports.get(node), sequence, count, history)) {
            moveOn();
        }
    }

    /** Records {@code last_value} if the node answers, and turns to the next node. */
    final void read(String sequence, HistoryRecorder history) throws IOException, SQLException {
        long begin = System.nanoTime();
        lastValue(ports.get(node), sequence)
                .ifPresent(
                        value ->
                                history.add(
                                        new Position.Read(
                                                sequence, begin, System.nanoTime(), value)));
        moveOn();
    }

    /** All attempts are one operation of the history, so failover counts as silence. */
    final void draw(String sequence, String key, HistoryRecorder history, Random random)
            throws IOException, SQLException {
        if (random.nextInt(CALLS_PER_NODE) == 0) {
            moveOn();
        }
        HistoryRecorder.Call call = history.invoke(sequence, 1, key);
        Optional<Long> number = Optional.empty();
        long end = System.nanoTime() + RETRY_LIMIT.toNanos();
        try {
            number = ask(ports.get(node), sequence, key);
            while (number.isEmpty()) {
                if (System.nanoTime() - end > 0) {
                    throw new IOException("no node answered for " + key + " within " + RETRY_LIMIT);
                }
                moveOn();
                Patience.hold(BACKOFF_MILLIS);
                number = ask(ports.get(node), sequence, key);
            }
        } finally {
            number.map(Range::of).ifPresentOrElse(call::granted, call::unknown);
        }
    }

    private void moveOn() {
        disconnect();
        node = (node + 1) % ports.size();
    }
}
