package io.nextval.numbering.simulation;

import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run: an application commits documents for a minute, under faults. Then the faults end, an
 * operator releases the held rows as the log says, and every document must get its number.
 */
final class World implements FaultyProcess.Surroundings {
    static final long INTERVAL = seconds(10);
    static final String MAPPING = "invoice.code";
    static final String NEW_MAPPING = MAPPING + ".invoice";

    private static final int FAULT_SECONDS = 60;
    private static final int DOCUMENTS = 40;
    private static final int TRACE_LINES = Integer.getInteger("nextval.trace", 40);
    private static final Pattern TRACED =
            Pattern.compile(System.getProperty("nextval.trace.pattern", ""));
    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);
    private static final Pattern RELEASE = Pattern.compile("SET (\\S+); .* key => '([^']+)'");

    final SplittableRandom random;
    final Set<Event> events;
    final boolean hasUuids;
    final VirtualTime time;
    final StateMachine cluster;
    final Guarantee guarantee;
    final List<ModelDatabase> databases = new ArrayList<>();
    final List<Instance> instances = new ArrayList<>();

    /** The documents for which the listener never returns. */
    final Set<Integer> hanging = new HashSet<>();

    /** The numbers that were drawn while an instance could not know its table's name. */
    final Set<String> drawnWithoutAName = new HashSet<>();

    long clusterCalmSince;

    /** The time that each call to the cluster takes, beside the random delays. */
    long clusterCallNanos;

    /** A document of a later date is too young for a summary. A run has no such document. */
    LocalDate recentAfter = LocalDate.MAX;

    private final Map<String, Long> counts;
    private final Deque<String> trace = new ArrayDeque<>();
    private final Set<String> drawn = new HashSet<>();

    /** A document that a copy has too gets a new number in only one of the two. */
    private final Map<Integer, ModelDatabase> releasedIn = new HashMap<>();

    private @Nullable OldDriver oldDriver;
    private String mapping = MAPPING;
    private boolean hasFaults = true;
    private long clusterDownUntil;
    private long unnamedUntil;
    private int documents;
    private int starts;
    private List<Object> checked = List.of();

    World(long seed, Set<Event> events, Executor threads, Map<String, Long> counts) {
        this.random = new SplittableRandom(seed);
        this.events = events;
        this.counts = counts;
        this.hasUuids = random.nextInt(3) == 0;
        this.time = new VirtualTime(threads);
        this.cluster =
                new StateMachine(
                        time, events.contains(Event.SUMMARIES) ? 11 + random.nextInt(10) : 0);
        this.guarantee = new Guarantee(this, counts);
    }

    static long seconds(long count) {
        return TimeUnit.SECONDS.toNanos(count);
    }

    /**
     * A range does not say which of two tables has had a number, so either seems to lack some. And
     * an instance that pauses for longer than the age of summaries draws a number in vain.
     */
    boolean isHarmless() {
        return events.stream().allMatch(event -> event.isHarmless)
                && !events.containsAll(Set.of(Event.TWIN, Event.SUMMARIES))
                && !cluster.hasDrawnSummarizedKey();
    }

    /** A number below the bound; negative once the faults have ended. */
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
        if (!TRACED.pattern().isEmpty() && !TRACED.matcher(line).find()) {
            return;
        }
        trace.add(time.now() / 1_000_000 + " ms: " + line);
        if (trace.size() > TRACE_LINES) {
            trace.remove();
        }
    }

    String trace() {
        return String.join("\n", trace);
    }

    @Override
    public void stepped() {
        counts.merge("steps", 1L, Long::sum);
        guarantee.checkProgress();
        // The states are immutable, so an unchanged one needs no second check.
        List<Object> state =
                Stream.concat(
                                Stream.of(cluster.accounts()),
                                databases.stream().map(ModelDatabase::rows))
                        .toList();
        if (state.size() == checked.size()
                && IntStream.range(0, state.size()).allMatch(i -> state.get(i) == checked.get(i))) {
            return;
        }
        checked = state;
        if (databases.stream()
                .anyMatch(
                        database ->
                                database.rows().values().stream()
                                        .allMatch(row -> row.number() == null))) {
            unnamedUntil =
                    Math.max(
                                    time.now(),
                                    instances.stream()
                                            .mapToLong(each -> each.process.calmSince)
                                            .max()
                                            .orElse(0))
                            + INTERVAL;
        }
        for (Account account : cluster.accounts()) {
            if (drawn.add(account.code()) && time.now() <= unnamedUntil) {
                drawnWithoutAName.add(account.code());
            }
        }
        guarantee.checkNumbers();
    }

    void run() {
        try {
            begin();
            time.runUntil(seconds(FAULT_SECONDS));
            endFaults();
            time.runUntil(time.now() + seconds(40));
            for (ModelDatabase database : databases) {
                database.refused.clear();
                database.rows().keySet().forEach(id -> database.dueSince.put(id, time.now()));
            }
            for (int round = 0; round < 1 || (round < 6 && hasDueRows()); round++) {
                time.runUntil(time.now() + 5 * INTERVAL / 2);
                instances.forEach(this::release);
            }
            time.runUntil(time.now() + INTERVAL);
            guarantee.checkEnd();
        } finally {
            time.end();
        }
    }

    void endFaults() {
        hasFaults = false;
    }

    boolean hasDueRows() {
        return databases.stream()
                .flatMap(database -> database.rows().values().stream())
                .anyMatch(Row::isDue);
    }

    private void begin() {
        ModelDatabase first = open("east");
        if (events.contains(Event.TWIN)) {
            open("west");
        }
        if (events.contains(Event.OLD_DRIVER)) {
            OldDriver old =
                    new OldDriver(this, first, events.stream().allMatch(event -> event.isHarmless));
            oldDriver = old;
            old.number(insert(first, true));
        }
        for (int i = 0; i < DOCUMENTS; i++) {
            sometime(() -> commitDocuments(any(databases)));
        }
        if (cluster.summarizes()) {
            summarize();
        }
        sometime(() -> outage(seconds(1 + random.nextInt(8))));
        sometime(() -> any(databases).restart());
        for (Event event : events) {
            for (int i = event == Event.COPY ? 0 : random.nextInt(4); i >= 0; i--) {
                sometime(() -> new Events(this).happen(event, any(databases)));
            }
        }
    }

    private void summarize() {
        int count = cluster.summarize();
        if (count > 0) {
            trace("the cluster summarizes " + count + " accounts");
            counts.merge("summarized", (long) count, Long::sum);
            databases.forEach(guarantee::lostKeys);
            stepped();
        }
        time.after(seconds(1), this::summarize);
    }

    ModelDatabase open(String label) {
        ModelDatabase database = new ModelDatabase(time, label, "system");
        database.lagNanos = events.contains(Event.STALE_READS) ? seconds(2) : 0;
        database.isFiltered = events.contains(Event.FILTER);
        databases.add(database);
        for (int i = random.nextInt(3); i >= 0; i--) {
            start(database);
        }
        return database;
    }

    void start(ModelDatabase database) {
        Instance instance =
                new Instance(this, database.label + ++starts, database, mapping, hasUuids);
        instances.add(instance);
        if (starts % 2 == 1) {
            instance.numberer.stayReady();
        }
        instance.numberer.start();
    }

    void killed(Instance instance) {
        counts.merge("kills", 1L, Long::sum);

        instances.remove(instance);
        time.after(random.nextLong(seconds(4)), () -> start(instance.database));
    }

    void useMapping(String name) {
        mapping = name;
    }

    private void outage(long nanos) {
        trace("the cluster is down");
        clusterDownUntil = time.now() + nanos;
        clusterCalmSince = Math.max(clusterCalmSince, clusterDownUntil);
    }

    private void sometime(Runnable action) {
        time.after(
                random.nextLong(seconds(FAULT_SECONDS)),
                () -> {
                    action.run();
                    stepped();
                });
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Object insert(ModelDatabase database, boolean isFinal) {
        Object id =
                hasUuids
                        ? new UUID(random.nextLong(), random.nextLong())
                        : (Object) database.nextId();
        Row row = new Row(id, ++documents, random.nextInt(4) == 0 ? "b" : "a", DAY, isFinal, null);
        database.commit(rows -> rows.put(id, row));
        trace(database.label + " commits " + row);
        return id;
    }

    private void commitDocuments(ModelDatabase database) {
        for (int i = random.nextInt(8) == 0 ? 3 : 1; i > 0; i--) {
            Object id = insert(database, random.nextInt(10) > 0);
            switch (random.nextInt(25)) {
                case 0 -> database.refused.add(documents);
                case 1 -> hanging.add(documents);
                case 2, 3 -> obstruct(database, database.locked, id);
                default -> new Events(this).afterCommit(database, id);
            }
            List<Instance> own =
                    instances.stream().filter(each -> each.database == database).toList();
            if (oldDriver != null && database == databases.get(0) && random.nextInt(3) == 0) {
                OldDriver old = oldDriver;
                time.after(random.nextInt(30_000_000), () -> old.number(id));
            }
            if (!own.isEmpty() && random.nextInt(5) > 0) {
                any(own).numberer.committed(List.of(id));
            }
        }
    }

    /** Locks or hides a row for a while. */
    void obstruct(ModelDatabase database, Set<Object> obstacles, Object id) {
        obstacles.add(id);
        time.after(
                random.nextLong(random.nextBoolean() ? seconds(1) : seconds(30)),
                () -> {
                    obstacles.remove(id);
                    database.dueSince.put(id, time.now());
                });
    }

    /** The operator knows which number each document was sent with. */
    private void release(Instance instance) {
        ModelDatabase database = instance.database;
        for (Row row : database.rows().values()) {
            Matcher statements =
                    RELEASE.matcher(instance.warnings.getOrDefault(row.id().toString(), ""));
            if (row.isDue() && statements.find()) {
                String sent = guarantee.announcedNumber(row.document());
                trace("the operator releases " + row + ", which was sent as " + sent);
                counts.merge(
                        sent == null
                                ? "released with a new number"
                                : "released with the earlier number",
                        1L,
                        Long::sum);
                if (sent != null) {
                    database.commit(rows -> rows.put(row.id(), row.with(sent)));
                } else if (releasedIn.computeIfAbsent(row.document(), first -> database)
                        == database) {
                    Drawn unused =
                            cluster.draw(
                                    new Call(
                                            statements.group(2),
                                            row.series(),
                                            row.date().toString()));
                }
                stepped();
            }
        }
    }
}
