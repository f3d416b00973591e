package io.nextval.server.status;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.Sample;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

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
 * Keeps a per-second history of this node's throughput and latency. A dedicated thread samples the
 * counters once a second. Thread-safe.
 */
final class ActivityRecorder implements AutoCloseable {
    /** The length of the history. */
    static final int SECONDS = 300;

    /**
     * The window of the current rates: long enough to be steady, short enough to follow changes.
     */
    static final int NOW_SECONDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ActivityRecorder.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Meters meters;
    private final List<GroupReplica> replicas;

    /** Newest first. */
    private final Deque<Moment> moments = new ArrayDeque<>();

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("figures"));

    /**
     * The counters at one instant.
     *
     * @param numbers the numbers issued, by group
     * @param committed the last known commit index, by group
     */
    record Moment(Sample sample, Map<Integer, Long> numbers, Map<Integer, Long> committed) {}

    ActivityRecorder(Meters meters, List<GroupReplica> replicas) {
        this.meters = meters;
        this.replicas = replicas;
    }

    /** Starts sampling. */
    void start() {
        Periodic.atRate(thread, "activity sampling", PERIOD_NANOS, this::sample);
    }

    private void sample() {
        meters.clients().sample();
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
        } catch (IllegalStateException e) { // a group is closing
            LOG.debug("skipped an activity sample", e);
        }
    }

    /** Adds a sample, unless it follows the previous one too closely, as after a process pause. */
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

    /** Returns the activity per second, from the last complete second backward. */
    synchronized List<ActivitySecond> seconds() {
        List<ActivitySecond> seconds = new ArrayList<>();
        Iterator<Moment> back = moments.iterator();
        Moment later = back.hasNext() ? back.next() : null;
        while (later != null && back.hasNext() && seconds.size() < SECONDS) {
            Moment earlier = back.next();
            seconds.add(between(earlier.sample(), later.sample()));
            long apart = later.sample().nanoTime() - earlier.sample().nanoTime();
            long idle = Math.round((double) apart / PERIOD_NANOS) - 1; // the process was paused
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

    List<ClientActivity.Rate> clients() {
        return meters.clients().rates();
    }

    /** Returns the current rate at which this node issues the group's numbers. */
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
     * Returns the seconds since the group's commit index passed {@code index}; 0 if it just did.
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
