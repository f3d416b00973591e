package io.nextval.server.instruments;

import io.netty.util.concurrent.GlobalEventExecutor;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * Logs calls that exceed a latency threshold: a few per second, then one line with the count of the
 * rest. One per node; thread-safe.
 */
public final class SlowCalls {
    private static final int LINES_MAX = 5;
    private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);

    /** Resolves sequence ids to names. */
    public interface NameLookup {
        /** Returns the name of the group's sequence with this id, or the id if it is gone. */
        String of(int group, long sequenceId);
    }

    private final long limitNanos;
    private final LongAdder count = new LongAdder();
    private final AtomicInteger inThisSecond = new AtomicInteger();
    private volatile NameLookup names = (group, sequenceId) -> Long.toString(sequenceId);

    /**
     * @param limitMillis the threshold; 0 disables the logging
     */
    public SlowCalls(long limitMillis) {
        this.limitNanos =
                limitMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(limitMillis);
    }

    /** Sets the name resolver, once the node has joined its groups. */
    public void nameBy(NameLookup known) {
        names = known;
    }

    /** Returns true if a call of this duration should be logged. */
    public boolean isSlow(long nanos) {
        return nanos >= limitNanos;
    }

    /** Counts a slow call. Its line is built and logged later, on a background thread. */
    public void tell(Function<NameLookup, String> line) {
        count.increment();
        int before = inThisSecond.getAndIncrement();
        if (before == 0) {
            var unused =
                    GlobalEventExecutor.INSTANCE.schedule(this::tellOfMore, 1, TimeUnit.SECONDS);
        }
        if (before < LINES_MAX) {
            GlobalEventExecutor.INSTANCE.execute(
                    () -> LOG.warn("slow call: {}", line.apply(names)));
        }
    }

    private void tellOfMore() {
        int all = inThisSecond.getAndSet(0);
        if (all > LINES_MAX) {
            LOG.warn("{} more slow calls in this second", all - LINES_MAX);
        }
    }

    /** Returns the count of slow calls. */
    public long count() {
        return count.sum();
    }
}
