package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Log;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.simulation.KeyedDatabase.Place;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * One run of an event log: overlapping transactions insert events for a while, under faults, and up
 * to three instances number them. In the end, every event must have its number, and no event a
 * lower one than an event that precedes it.
 */
final class EventWorld implements FaultyProcess.Surroundings {
    private static final long FAULT_NANOS = KeyedWorld.seconds(30);
    private static final int TRANSACTIONS = 40;
    private static final int TRACE_LINES = Integer.getInteger("nextval.trace", 40);

    /** What can happen, besides pauses, deaths and lost answers of the instances. */
    enum Happening {
        /** Other transactions lock new events, as a foreign key or a relay does. */
        LOCKS,
        /** Most commits are reported, to one instance and after a delay. */
        REPORTS,
        /** A search returns only the first few rows. */
        SHORT_SEARCHES,
        /** One transaction has more events than two passes take. */
        BULK,
        OUTAGE,
        FULL_QUOTA,
        /** The sequence is at its maximum for a while. */
        EXHAUSTED,
        /** A constraint refuses the numbers of some events for a while. */
        REFUSED_UPDATES,
        /** A replica that lagged becomes the primary, and uses the lost ids again. */
        FAILOVER
    }

    /**
     * The history of a committed event.
     *
     * @param commitsBefore how many transactions had committed at its insert
     * @param commit its transaction's position among the commits, from 1
     */
    private record History(long commitsBefore, long commit) {}

    private final SplittableRandom random;
    private final Set<Happening> happenings;
    private final Map<String, Long> counts;
    private final VirtualTime time;
    private final StateMachine cluster;
    private final KeyedDatabase database;
    private final Map<String, Numberer> instances = new TreeMap<>();
    private final Map<UUID, History> histories = new HashMap<>();
    private final Deque<String> trace = new ArrayDeque<>();
    private boolean hasFaults = true;
    private long clusterDownUntil;
    private long commits;
    private int failovers;
    private int starts;

    EventWorld(long seed, Set<Happening> happenings, Executor threads, Map<String, Long> counts) {
        this.random = new SplittableRandom(seed);
        this.happenings = happenings;
        this.counts = counts;
        this.time = new VirtualTime(threads);
        this.cluster = StateMachine.forEvents(time);
        this.database = new KeyedDatabase(time, "shop");
        database.hasEvents = true;
    }

    @Override
    public int chance(int bound) {
        return hasFaults ? random.nextInt(bound) : -1;
    }

    @Override
    public boolean isClusterDown() {
        return time.now() < clusterDownUntil;
    }

    @Override
    public void trace(String line) {
        trace.add(time.now() / 1_000_000 + " ms: " + line);
        if (trace.size() > TRACE_LINES) {
            trace.remove();
        }
    }

    String trace() {
        return String.join("\n", trace);
    }

    @Override
    public void stepped() {}

    void run() {
        try {
            for (int i = random.nextInt(3); i >= 0; i--) {
                start();
            }
            for (int i = 0; i < TRANSACTIONS; i++) {
                sometime(this::burst);
            }
            happenings.forEach(each -> sometime(() -> happen(each)));
            time.runUntil(FAULT_NANOS);
            hasFaults = false;
            database.searchLimit = Integer.MAX_VALUE;
            database.refused.clear();
            time.runUntil(2 * FAULT_NANOS);
            check();
        } finally {
            time.end();
        }
    }

    private void start() {
        String label = "instance " + ++starts;
        FaultyProcess process =
                new FaultyProcess(
                        label,
                        this,
                        time,
                        random,
                        () -> {
                            counts.merge("kills", 1L, Long::sum);
                            instances.remove(label);
                            time.after(upTo(4), this::start);
                        });
        Numberer numberer =
                new Numberer(
                        new KeyedTable(process, database, KeyedDatabase.TABLES.get(0), 0),
                        new KeyedLedger(process, cluster, time),
                        null,
                        new Log(message -> trace(label + " logs: " + message)),
                        new Numberer.Host(process, process, List::of),
                        Duration.ofSeconds(random.nextBoolean() ? 1 : 5));
        instances.put(label, numberer);
        numberer.start();
    }

    private void sometime(Runnable action) {
        time.after(random.nextLong(FAULT_NANOS), action);
    }

    /** As often a time within a pass as one within these seconds. */
    private long upTo(int seconds) {
        return random.nextLong(random.nextBoolean() ? 2_000_000 : KeyedWorld.seconds(seconds));
    }

    private void burst() {
        for (int i = random.nextInt(3); i >= 0; i--) {
            time.after(upTo(1), () -> transaction(1 + random.nextInt(3)));
        }
    }

    /** Its ids are taken now, so a later transaction can commit greater ones first. */
    private void transaction(int size) {
        List<Row> events = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            events.add(database.newEvent(new UUID(random.nextLong(), random.nextLong())));
        }
        long commitsBefore = commits;
        int failoversBefore = failovers;
        time.after(
                upTo(1),
                () -> {
                    if (failovers == failoversBefore && random.nextInt(12) > 0) {
                        commit(events, new History(commitsBefore, ++commits));
                    }
                });
    }

    private void commit(List<Row> events, History history) {
        trace("commit of " + events.get(0).place().id() + " and " + (events.size() - 1) + " more");
        database.commit(events);
        for (Row event : events) {
            histories.put(event.key(), history);
            Place place = event.place();
            if (happenings.contains(Happening.LOCKS) && random.nextInt(10) == 0) {
                database.locked.add(place);
                time.after(upTo(10), () -> database.locked.remove(place));
            }
            if (happenings.contains(Happening.REFUSED_UPDATES) && chance(40) == 0) {
                database.refused.add(event.document());
            }
            if (happenings.contains(Happening.REPORTS) && random.nextInt(4) > 0) {
                time.after(upTo(1), () -> report(place));
            }
        }
    }

    private void report(Place place) {
        if (!instances.isEmpty()) {
            List.copyOf(instances.values())
                    .get(random.nextInt(instances.size()))
                    .committed(List.of(place.id()));
        }
    }

    private void happen(Happening happening) {
        trace(happening.toString());
        long nanos = KeyedWorld.seconds(1 + random.nextInt(8));
        switch (happening) {
            case SHORT_SEARCHES -> database.searchLimit = 1 + random.nextInt(5);
            case BULK -> transaction(2 * Batches.ROWS_MAX + random.nextInt(200));
            case OUTAGE -> clusterDownUntil = time.now() + nanos;
            case FULL_QUOTA -> {
                cluster.setQuota(cluster.accounts().size() + random.nextInt(5));
                time.after(nanos, () -> cluster.setQuota(-1));
            }
            case EXHAUSTED -> {
                cluster.isExhausted = true;
                time.after(nanos, () -> cluster.isExhausted = false);
            }
            case FAILOVER -> {
                failovers++;
                database.restore(database.rowsAgo(upTo(4)));
            }
            default -> {} // these hit single events
        }
    }

    private void check() {
        List<Row> events = List.copyOf(database.rows().values());
        if (events.stream().anyMatch(Row::isDue)) {
            throw new AssertionError(
                    "these events have no number: "
                            + events.stream()
                                    .filter(Row::isDue)
                                    .map(row -> row.place().id())
                                    .toList());
        }
        long[] numbers =
                events.stream()
                        .mapToLong(event -> Long.parseLong(requireNonNull(event.number())))
                        .toArray();
        for (int a = 0; a < numbers.length; a++) {
            for (int b = 0; b < numbers.length; b++) {
                if (a != b && numbers[a] >= numbers[b] && precedes(events.get(a), events.get(b))) {
                    throw new AssertionError(
                            "event %d has the number %d, but the later event %d has %d"
                                    .formatted(
                                            events.get(a).place().id(),
                                            numbers[a],
                                            events.get(b).place().id(),
                                            numbers[b]));
                }
            }
        }
        counts.merge("events", (long) events.size(), Long::sum);
    }

    private boolean precedes(Row first, Row second) {
        History one = requireNonNull(histories.get(first.key()));
        History other = requireNonNull(histories.get(second.key()));
        return one.commit <= other.commitsBefore
                || (one.commit == other.commit && first.place().id() < second.place().id());
    }
}
