package io.nextval.client.reserve;

import io.nextval.client.IdWait;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Follows the outages that a reserve meets, and logs them. Guarded by the reserve's lock. */
final class OutageLog {
    private static final Logger LOG = Logger.getLogger("io.nextval.reserve");

    /** The reserve is low when no more than one such part is left of what it had at first. */
    private static final int LOW_PARTS = 4;

    private enum Stage {
        NONE,
        SUSPECTED,
        BEGUN,
        LOW
    }

    private final String sequence;
    private Stage stage = Stage.NONE;
    private long sinceNanos;
    private long failedNanos;
    private long firstSize;
    private volatile String factsFailure = "";

    OutageLog(String sequence) {
        this.sequence = sequence;
    }

    /** Notes that a draw, which began at {@code begunNanos}, has got no answer. */
    void failed(long begunNanos, long now, String reason, Stock stock) {
        if (stage == Stage.NONE) {
            stage = Stage.SUSPECTED;
            sinceNanos = begunNanos;
        }
        failedNanos = now;
        if (stage == Stage.SUSPECTED && now - sinceNanos >= IdWait.FAILOVER_NANOS) {
            stage = Stage.BEGUN;
            firstSize = stock.size();
            write(
                    Level.WARNING,
                    "the Nextval cluster is unavailable, and "
                            + level(stock, now)
                            + ". The last error: "
                            + reason);
        }
    }

    void taken(Stock stock, long now) {
        if (stage == Stage.BEGUN && stock.size() <= firstSize / LOW_PARTS) {
            stage = Stage.LOW;
            write(
                    Level.WARNING,
                    "the Nextval cluster is still unavailable, and ids run low; "
                            + level(stock, now));
        }
    }

    void answered(long now) {
        if (stage == Stage.BEGUN || stage == Stage.LOW) {
            write(
                    Level.INFO,
                    "the Nextval cluster is back after %d s, and refills the reserve of sequence %s"
                            .formatted((now - sinceNanos) / 1_000_000_000, sequence));
        }
        stage = Stage.NONE;
    }

    /** Reports each cause once, and needs no lock. */
    void noFacts(String reason) {
        if (!reason.equals(factsFailure)) {
            factsFailure = reason;
            write(
                    Level.WARNING,
                    "cannot read the Nextval catalog, so sequence %s may get no reserve: %s"
                            .formatted(sequence, reason));
        }
    }

    void discarded(long count, String reason) {
        if (count > 0) {
            write(
                    Level.INFO,
                    "discarded %d reserved values of the Nextval sequence %s, because %s"
                            .formatted(count, sequence, reason));
        }
    }

    /** Tells the thread's wait of an outage that a recent draw has confirmed. */
    void warnWaiter(long now) {
        if (stage != Stage.NONE && now - failedNanos < 2 * IdWait.FAILOVER_NANOS) {
            IdWait.silentSince(sinceNanos);
        }
    }

    /** Returns whether the last draw has failed too recently for another one in the background. */
    boolean hasJustFailed(long now) {
        return stage != Stage.NONE && now - failedNanos < Stock.PACE_NANOS;
    }

    private String level(Stock stock, long now) {
        return "the reserve of sequence "
                + sequence
                + (stock.size() == 0
                        ? " is empty"
                        : " lasts about " + (long) Math.ceil(stock.seconds(now)) + " s");
    }

    private static void write(Level level, String message) {
        LOG.log(level, oneLine(message));
    }

    /** A sequence's name must not start a log line of its own. */
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
    }
}
