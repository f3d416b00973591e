package io.nextval.server.monitoring.clusterstatus;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.monitoring.instruments.GroupMeters;
import io.nextval.server.monitoring.instruments.Meters;
import io.nextval.server.monitoring.instruments.Sample;
import io.nextval.server.threads.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Remembers what this node had done at each of the last seconds. It reads a few counters once a
 * second, on a thread of its own. Any thread may ask.
 */
final class ActivityRecorder implements AutoCloseable {
    /** How far back anybody can look. */
    static final int SECONDS = 300;

    /** What happens "now" is what happened in so many seconds: calm, and soon right. */
    static final int NOW_SECONDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ActivityRecorder.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Meters meters;
    private final List<GroupReplica> replicas;

    /** From the newest to the oldest. */
    private final Deque<Moment> moments = new ArrayDeque<>();

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("figures"));

    /**
     * Totals at one moment.
     *
     * @param numbers handed out, by group
     * @param committed last entry known to be committed, by group
     */
    record Moment(Sample sample, Map<Integer, Long> numbers, Map<Integer, Long> committed) {}

    ActivityRecorder(Meters meters, List<GroupReplica> replicas) {
        this.meters = meters;
        this.replicas = replicas;
    }

    /** Begins to look at the counters. */
    void start() {
        var unused = thread.scheduleAtFixedRate(this::look, 0, PERIOD_NANOS, TimeUnit.NANOSECONDS);
    }

    private void look() {
        try {
            Map<Integer, Long> numbers = new HashMap<>();
            for (GroupMeters group : meters.groups()) {
                numbers.put(group.group(), group.numbers());
            }
            Map<Integer, Long> committed = new HashMap<>();
            for (GroupReplica replica : replicas) {
                committed.put(replica.group(), replica.committed());
            }
            add(new Moment(meters.sample(), numbers, committed));
        } catch (RuntimeException e) { // a group that is being opened again
            LOG.debug("skipped an activity sample", e);
        }
    }

    /** Takes a moment; one that comes right after another, as after a pause, says nothing. */
    synchronized void add(Moment moment) {
        Moment last = moments.peekFirst();
        if (last != null
                && moment.sample().nanoTime() - last.sample().nanoTime() < PERIOD_NANOS / 2) {
            return;
        }
        moments.addFirst(moment);
        if (moments.size() > SECONDS + 1) {
            moments.removeLast();
        }
    }

    /** What was done in each second, from the last full one back to the start or the limit. */
    synchronized List<ActivitySecond> seconds() {
        List<ActivitySecond> seconds = new ArrayList<>();
        Iterator<Moment> back = moments.iterator();
        Moment later = back.hasNext() ? back.next() : null;
        while (later != null && back.hasNext() && seconds.size() < SECONDS) {
            Moment earlier = back.next();
            seconds.add(between(earlier.sample(), later.sample()));
            long apart = later.sample().nanoTime() - earlier.sample().nanoTime();
            long idle = Math.round((double) apart / PERIOD_NANOS) - 1; // the process stood still
            for (long i = 0; i < idle && seconds.size() < SECONDS; i++) {
                seconds.add(ActivitySecond.IDLE);
            }
            later = earlier;
        }
        return seconds;
    }

    private static ActivitySecond between(Sample earlier, Sample later) {
        long numbers = later.numbers() - earlier.numbers();
        long[] durations = new long[later.calls().length];
        long calls = 0;
        for (int i = 0; i < durations.length; i++) {
            durations[i] = later.calls()[i] - earlier.calls()[i];
            calls += durations[i];
        }
        return numbers == 0 && calls == 0
                ? ActivitySecond.IDLE
                : new ActivitySecond(numbers, durations);
    }

    /** How many numbers of a group this node hands out in a second, now. */
    synchronized double numbersPerSecond(int group) {
        Moment newest = moments.peekFirst();
        if (newest == null) {
            return 0;
        }
        Moment before = newest;
        int seconds = 0;
        for (Moment moment : moments) {
            before = moment;
            if (seconds++ == NOW_SECONDS) {
                break;
            }
        }
        long nanos = newest.sample().nanoTime() - before.sample().nanoTime();
        long numbers =
                newest.numbers().getOrDefault(group, 0L) - before.numbers().getOrDefault(group, 0L);
        return nanos <= 0 ? 0 : numbers / (nanos / 1e9);
    }

    /**
     * For how many seconds there have been entries behind this one, 0 if it was the last one a
     * moment ago.
     */
    synchronized long secondsSince(int group, long index) {
        long now = System.nanoTime();
        for (Moment moment : moments) {
            if (moment.committed().getOrDefault(group, -1L) <= index) {
                return TimeUnit.NANOSECONDS.toSeconds(now - moment.sample().nanoTime());
            }
        }
        Moment oldest = moments.peekLast();
        return oldest == null
                ? 0
                : TimeUnit.NANOSECONDS.toSeconds(now - oldest.sample().nanoTime());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
