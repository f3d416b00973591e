package io.nextval.server.instruments;

import io.netty.util.concurrent.GlobalEventExecutor;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * Has a line in the log for calls that took longer than a limit: for a few in a second, and then
 * one that says how many more there were. One for each node; any thread.
 */
public final class SlowCalls {
    private static final int LINES_MAX = 5;
    private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);

    /** What sequences are called. */
    public interface Names {
        /** Name of the group's sequence with this id, or the id if there is none any more. */
        String of(int group, long sequenceId);
    }

    private final long limitNanos;
    private final LongAdder count = new LongAdder();
    private final AtomicInteger inThisSecond = new AtomicInteger();
    private volatile Names names = (group, sequenceId) -> Long.toString(sequenceId);

    /**
     * @param limitMillis 0 for no lines at all
     */
    public SlowCalls(long limitMillis) {
        this.limitNanos =
                limitMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(limitMillis);
    }

    /** The node has joined its groups, and knows the names from here on. */
    public void nameBy(Names known) {
        names = known;
    }

    /** Whether a call that took so long is to be told of. */
    public boolean isSlow(long nanos) {
        return nanos >= limitNanos;
    }

    /** There was one; its line is made and written later, on a thread that serves nobody. */
    public void tell(Function<Names, String> line) {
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

    /** How many there were. */
    public long count() {
        return count.sum();
    }
}
