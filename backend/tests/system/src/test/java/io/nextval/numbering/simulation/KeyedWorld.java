package io.nextval.numbering.simulation;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.simulation.KeyedDatabase.Place;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import java.time.Duration;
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
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run with a key in each row: an application commits documents for a minute, under faults. Then
 * the faults end, an operator does what the log says about held rows, and every document must get
 * its number.
 */
final class KeyedWorld implements FaultyProcess.Surroundings {
    static final long INTERVAL = seconds(10);
    private static final int FAULT_SECONDS = 60;
    private static final int DOCUMENTS = 40;
    private static final int TRACE_LINES = Integer.getInteger("nextval.trace", 40);
    private static final Pattern TRACED =
            Pattern.compile(System.getProperty("nextval.trace.pattern", ""));
    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);
    private static final Pattern DRAWN_FOR = Pattern.compile("drawn for the date (\\S+)\\.");
    private static final Pattern VOID = Pattern.compile("void\\(.* key => '([^']+)'");

    /**
     * What can happen. Every run also has pauses and deaths of instances, outages, locks, a row
     * that is refused, drafts that become final, and a listener that is slow, fails or hangs.
     */
    enum Happening {
        /** A second database has the same ids. */
        TWIN(true),
        /** A second table shares the sequence. */
        SECOND_TABLE(true),
        /** Plain reads go to a replica. */
        STALE_READS(true),
        /** The sequence reaches its quota for a while. */
        FULL_QUOTA(true),
        /** Settled accounts are summarized within seconds. */
        SUMMARIES(true),
        /** A filter hides rows for a while. */
        FILTER(true),
        /** The table has no guard, and an old object writes NULL over a number. */
        ERASURE(true),
        /** A copy of the database is used beside it. */
        COPY(true),
        /** A replica that lagged becomes the primary, and uses the lost ids again. */
        FAILOVER(false),
        /** The tables are emptied or created anew, and use their ids again. */
        EMPTIED(false),
        /** Final documents are deleted, or get another date or series, before they have numbers. */
        CHANGE(false),
        /** A new document is made from a row, with its key, in the same table or the other. */
        CLONE(false);

        /** Whether every document stays as it is, so that no row may be held and no gap remain. */
        final boolean isHarmless;

        Happening(boolean isHarmless) {
            this.isHarmless = isHarmless;
        }
    }

    /**
     * An instance of the numbering of one table.
     *
     * @param warnings the last one about each row, by the text of its id
     */
    record Node(
            FaultyProcess process,
            KeyedDatabase database,
            String table,
            Numberer numberer,
            Map<String, String> warnings) {}

    final VirtualTime time;
    final StateMachine cluster;
    final Set<Happening> happenings;
    final List<KeyedDatabase> databases = new ArrayList<>();
    final List<Node> nodes = new ArrayList<>();
    long clusterCalmSince;

    private final SplittableRandom random;
    private final Map<String, Long> counts;
    private final KeyedGuarantee guarantee;
    private final UnaryOperator<DocumentTable> tables;
    private final Deque<String> trace = new ArrayDeque<>();

    /** The documents for which the listener does not return. */
    private final Set<Integer> hanging = new HashSet<>();

    private boolean hasFaults = true;
    private long clusterDownUntil;
    private int documents;
    private int starts;

    /**
     * @param tables may plant a bug
     */
    KeyedWorld(
            long seed,
            Set<Happening> happenings,
            Executor threads,
            Map<String, Long> counts,
            UnaryOperator<DocumentTable> tables) {
        this.random = new SplittableRandom(seed);
        this.happenings = happenings;
        this.counts = counts;
        this.tables = tables;
        this.time = new VirtualTime(threads);
        this.cluster =
                new StateMachine(
                        time,
                        happenings.contains(Happening.SUMMARIES) ? 11 + random.nextInt(10) : 0);
        this.guarantee = new KeyedGuarantee(this, counts);
    }

    static long seconds(long count) {
        return TimeUnit.SECONDS.toNanos(count);
    }

    boolean isHarmless() {
        return happenings.stream().allMatch(each -> each.isHarmless);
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
        if (TRACED.matcher(line).find()) {
            trace.add(time.now() / 1_000_000 + " ms: " + line);
        }
        if (trace.size() > TRACE_LINES) {
            trace.remove();
        }
    }

    String trace() {
        return String.join("\n", trace);
    }

    @Override
    public void stepped() {
        guarantee.check();
    }

    void run() {
        try {
            begin();
            time.runUntil(seconds(FAULT_SECONDS));
            hasFaults = false;
            time.runUntil(time.now() + seconds(40));
            for (KeyedDatabase database : databases) {
                database.refused.clear();
                database.rows().keySet().forEach(place -> database.dueSince.put(place, time.now()));
            }
            for (int round = 0; round < 1 || (round < 6 && hasDueRows()); round++) {
                time.runUntil(time.now() + 5 * INTERVAL / 2);
                nodes.forEach(this::release);
            }
            time.runUntil(time.now() + 3 * INTERVAL);
            guarantee.checkEnd();
        } finally {
            time.end();
        }
    }

    private boolean hasDueRows() {
        return databases.stream()
                .flatMap(each -> each.rows().values().stream())
                .anyMatch(Row::isDue);
    }

    private void begin() {
        open("east");
        if (happenings.contains(Happening.TWIN)) {
            open("west");
        }
        for (int i = 0; i < DOCUMENTS; i++) {
            sometime(() -> commitDocuments(any(databases)));
        }
        if (cluster.summarizes()) {
            summarize();
        }
        sometime(
                () -> {
                    trace("the cluster is down");
                    clusterDownUntil = time.now() + seconds(1 + random.nextInt(8));
                    clusterCalmSince = Math.max(clusterCalmSince, clusterDownUntil);
                });
        for (Happening each : happenings) {
            for (int i = each == Happening.COPY ? 0 : random.nextInt(4); i >= 0; i--) {
                sometime(() -> happen(each, any(databases)));
            }
        }
    }

    private void summarize() {
        counts.merge("summarized", (long) cluster.summarize(), Long::sum);
        time.after(seconds(1), this::summarize);
    }

    private List<String> tableNames() {
        boolean hasBoth =
                happenings.contains(Happening.SECOND_TABLE) || happenings.contains(Happening.CLONE);
        return KeyedDatabase.TABLES.subList(0, hasBoth ? 2 : 1);
    }

    private KeyedDatabase open(String label) {
        KeyedDatabase database = new KeyedDatabase(time, label);
        databases.add(database);
        for (String table : tableNames()) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                start(database, table);
            }
        }
        return database;
    }

    private void start(KeyedDatabase database, String table) {
        String label = database.label + ' ' + table + ' ' + ++starts;
        FaultyProcess process =
                new FaultyProcess(
                        label,
                        this,
                        time,
                        random,
                        () -> {
                            counts.merge("kills", 1L, Long::sum);
                            nodes.removeIf(node -> node.process.label.equals(label));
                            time.after(random.nextLong(seconds(4)), () -> start(database, table));
                        });
        Map<String, String> warnings = new HashMap<>();
        long lagNanos = happenings.contains(Happening.STALE_READS) ? seconds(2) : 0;
        Numberer numberer =
                new Numberer(
                        tables.apply(new KeyedTable(process, database, table, lagNanos)),
                        new KeyedLedger(process, cluster, time),
                        document -> listen(process, database, table, document),
                        new Log(message -> logged(process, table, message, warnings)),
                        new Numberer.Host(process, process, List::of),
                        Duration.ofNanos(INTERVAL));
        nodes.add(new Node(process, database, table, numberer, warnings));
        numberer.start();
    }

    private void listen(
            FaultyProcess process, KeyedDatabase database, String table, Document document) {
        Place place = new Place(table, (Long) document.id());
        process.callListener(
                () -> guarantee.announced(database, place, document),
                () ->
                        database.rows().containsKey(place)
                                && hanging.remove(database.rows().get(place).document()));
    }

    private void logged(
            FaultyProcess process, String table, String message, Map<String, String> warnings) {
        if (process.isRunning()) {
            trace(process.label + " logs: " + message);
            if (message.startsWith(table + ' ')
                    && message.matches("\\S+ \\S+ (is held|still waits|cannot be).*")) {
                warnings.put(message.split(" ", -1)[1], message);
            }
            guarantee.logged(message);
        }
    }

    private void sometime(Runnable action) {
        after(random.nextLong(seconds(FAULT_SECONDS)), action);
    }

    private void after(long nanos, Runnable action) {
        time.after(
                nanos,
                () -> {
                    action.run();
                    stepped();
                });
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void commitDocuments(KeyedDatabase database) {
        for (int i = random.nextInt(8) == 0 ? 3 : 1; i > 0; i--) {
            UUID key = new UUID(random.nextLong(), random.nextLong());
            Row row = insert(database, key, random.nextInt(4) == 0 ? "b" : "a");
            switch (random.nextInt(25)) {
                case 0 -> database.refused.add(row.document());
                case 1 -> hanging.add(row.document());
                case 2, 3 -> obstruct(database, database.locked, row.place());
                default -> aimAt(database, row.place());
            }
        }
    }

    private Row insert(KeyedDatabase database, UUID key, String series) {
        Place place = database.nextPlace(any(tableNames()));
        Row row = new Row(place, key, ++documents, series, DAY, random.nextInt(6) > 0, null);
        commit(database, row);
        if (!row.isFinal()) {
            after(
                    random.nextLong(seconds(15)),
                    () -> {
                        if (row.equals(database.rows().get(place))) {
                            commit(database, row.finalAs(series, DAY));
                        }
                    });
        }
        return row;
    }

    private void commit(KeyedDatabase database, Row row) {
        trace(database.label + " commits " + row);
        database.commit(List.of(row));
        List<Node> own =
                nodes.stream()
                        .filter(
                                node ->
                                        node.database == database
                                                && node.table.equals(row.place().table()))
                        .toList();
        if (!own.isEmpty() && random.nextInt(5) > 0) {
            any(own).numberer.committed(List.of(row.place().id()));
        }
    }

    /** Aims events at the milliseconds in which a row is being numbered. */
    private void aimAt(KeyedDatabase database, Place place) {
        if (random.nextInt(25) == 0) {
            after(random.nextInt(500_000), () -> obstruct(database, database.locked, place));
        }
        for (Happening each : happenings) {
            if (random.nextInt(8) == 0) {
                after(
                        random.nextInt(random.nextBoolean() ? 800_000 : 40_000_000),
                        () -> hit(each, database, place));
            }
        }
    }

    private void obstruct(KeyedDatabase database, Set<Place> obstacles, Place place) {
        obstacles.add(place);
        time.after(
                random.nextLong(random.nextBoolean() ? seconds(1) : seconds(30)),
                () -> {
                    obstacles.remove(place);
                    database.dueSince.put(place, time.now());
                });
    }

    private void happen(Happening happening, KeyedDatabase database) {
        trace(happening + " of " + database.label);
        switch (happening) {
            case FULL_QUOTA -> {
                long nanos = seconds(1 + random.nextInt(15));
                cluster.setQuota(cluster.accounts().size());
                clusterCalmSince = Math.max(clusterCalmSince, time.now() + nanos);
                time.after(nanos, () -> cluster.setQuota(-1));
            }
            case COPY -> open("copy").restore(database.rows());
            case FAILOVER ->
                    database.restore(
                            database.rowsAgo(
                                    random.nextLong(seconds(cluster.summarizes() ? 40 : 8))));
            case EMPTIED -> database.restore(Map.of());
            default -> {
                if (!database.rows().isEmpty()) {
                    hit(happening, database, any(List.copyOf(database.rows().keySet())));
                }
            }
        }
    }

    private void hit(Happening happening, KeyedDatabase database, Place place) {
        Row row = database.rows().get(place);
        if (row == null) {
            return;
        }
        trace(happening + " hits " + row + " of " + database.label);
        if (happening == Happening.FILTER) {
            obstruct(database, database.hidden, place);
        } else if (happening == Happening.ERASURE) {
            commit(database, row.with(null));
        } else if (happening == Happening.CLONE) {
            guarantee.cloned(insert(database, row.key(), row.series()));
        } else if (happening == Happening.CHANGE && row.number() == null) {
            switch (random.nextInt(3)) {
                case 0 -> database.delete(place);
                case 1 -> commit(database, row.finalAs(row.series(), row.date().plusDays(1)));
                default -> commit(database, row.finalAs("c", row.date()));
            }
        }
    }

    /** The operator follows the message, and knows which document was issued with which number. */
    private void release(Node node) {
        KeyedDatabase database = node.database;
        for (Place place : database.rows().keySet()) {
            Row row = database.rows().get(place);
            String message = node.warnings.getOrDefault(Long.toString(place.id()), "");
            if (!row.isDue()
                    || !place.table().equals(node.table)
                    || !message.contains(" is held: ")) {
                continue;
            }
            trace("the operator releases " + row);
            Matcher date = DRAWN_FOR.matcher(message);
            Matcher voiding = VOID.matcher(message);
            Account account = guarantee.accountOf(row);
            Integer owner = account == null ? null : guarantee.documentWith(account.code());
            if (owner != null && owner != row.document()) {
                rekey(row.document());
            } else if (message.contains("another row has that key")) {
                boolean hasTwin =
                        database.rows().values().stream()
                                .anyMatch(
                                        other ->
                                                other.key().equals(row.key())
                                                        && other.document() != row.document());
                if (hasTwin && owner != null && account != null) {
                    database.commit(
                            List.of(
                                    row.finalAs(row.series(), LocalDate.parse(account.date()))
                                            .with(account.code())));
                } else if (hasTwin) {
                    rekey(row.document());
                }
            } else if (owner == null && voiding.find() && random.nextBoolean()) {
                NumberRef number =
                        NumberRef.ofKey(StateMachine.SEQUENCE, row.series(), voiding.group(1));
                counts.merge(
                        "voided by the operator",
                        cluster.end(number, "redated") ? 1L : 0,
                        Long::sum);
            } else if (date.find()) {
                database.commit(List.of(row.finalAs(row.series(), LocalDate.parse(date.group(1)))));
            }
            stepped();
        }
    }

    /** A document gets the same new key in a database and its copy. */
    private void rekey(int document) {
        UUID key = new UUID(document, document);
        for (KeyedDatabase database : databases) {
            database.commit(
                    database.rows().values().stream()
                            .filter(row -> row.document() == document)
                            .map(row -> row.withKey(key))
                            .toList());
        }
    }
}
