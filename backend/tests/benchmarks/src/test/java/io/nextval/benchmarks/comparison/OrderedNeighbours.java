package io.nextval.benchmarks.comparison;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures draws beside other work on the same cluster: ordered draws beside readers, and strict
 * draws beside many quiet sequences. A neighbour works only during its own turns of each round.
 */
record OrderedNeighbours(Ordered section, Postgres postgres) {
    private static final String READERS = "ordered draws from | alone | beside it | ratio";
    private static final String QUIET =
            "load | alone | beside strict sequences | beside ordered sequences | beside ordered, against beside strict | beside ordered, against alone";

    private static final String SETTLED = "a reader of `settled()`";
    private static final String RANGES = "`ranges --watch`";
    private static final String STATUS_PAGE = "the status page";

    /** The pace of a reader that an event log with 50 events a second wakes for each of them. */
    private static final Duration SETTLED_PERIOD = Duration.ofMillis(20);

    /** A fifth of the default, so that a round of the service falls into every turn. */
    private static final int RANGES_INTERVAL_SECONDS = 2;

    private static final int RANGES_TABLES = 10;
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(4);
    private static final int QUIET_CALLERS = 10;

    private interface Neighbour {
        Neighbour NONE = unused -> {};

        void start(Background background) throws Exception;
    }

    private record Load(String name, Target target, int callers, int counters) {}

    void measure() {
        if (section.kinds.contains(Kind.ORDERED)) {
            List<String> readers = new ArrayList<>(List.of(SETTLED, RANGES, STATUS_PAGE));
            readers.removeIf(reader -> sizes(List.of(reader)).isEmpty());
            if (!readers.isEmpty()) {
                section.part("the readers", () -> besideReaders(readers));
            }
        }
        if (!callers(false).isEmpty() || !callers(true).isEmpty()) {
            section.part("the quiet sequences", this::besideQuietSequences);
        }
    }

    /** The counts of sequences that have a selected row with one of these readers. */
    private List<Integer> sizes(List<String> readers) {
        List<Integer> sizes = new ArrayList<>(List.of(1, section.effort.size(Target.COUNTERS)));
        sizes.removeIf(size -> readers.stream().noneMatch(r -> section.selects(row(size, r))));
        return sizes;
    }

    private static String row(int sequences, String reader) {
        return (sequences == 1 ? "one sequence" : Page.format("%,d sequences", sequences))
                + ", beside "
                + reader;
    }

    private void besideReaders(List<String> readers) throws Exception {
        List<Neighbour> neighbours = new ArrayList<>(List.of(Neighbour.NONE));
        int rangesPort = FreePorts.next();
        for (String reader : readers) {
            neighbours.add(
                    switch (reader) {
                        case SETTLED -> settledReader();
                        case RANGES -> ranges(rangesPort);
                        default -> this::statusPage;
                    });
        }
        List<Load> loads = new ArrayList<>();
        for (int size : sizes(readers)) {
            loads.add(
                    new Load(
                            "",
                            section.draws(Kind.ORDERED, Port.JDBC, size),
                            Ordered.CALLERS,
                            size));
        }
        // The measured part of a turn covers the slowest poll, which comes every two seconds.
        List<List<Case>> cases =
                inTurns(loads, neighbours, section.turn().multipliedBy(10).dividedBy(3));
        if (readers.contains(RANGES)) {
            section.servers.signal("ranges", "CONT");
            awaitRanges(rangesPort);
            section.servers.kill("ranges");
        }
        for (int reader = 0; reader < readers.size(); reader++) {
            for (int load = 0; load < loads.size(); load++) {
                Case alone = cases.get(0).get(load);
                Case beside = cases.get(reader + 1).get(load);
                section.put(
                        "ordered beside readers",
                        READERS,
                        row(loads.get(load).counters(), readers.get(reader)),
                        alone.rate(),
                        beside.rate(),
                        beside.against(alone, Target.Turn::rate));
            }
        }
    }

    private Neighbour settledReader() throws SQLException {
        String url = section.nextval.url();
        Sql.execute(url, "CREATE SEQUENCE events WITH ACCOUNTS");
        Sql.execute(url, "SELECT number_for('events', 'first')");
        Sql.execute(url, "SELECT settle('events', key => 'first')");
        return background -> {
            Client client = new SqlClient(url, false);
            background.atStop(client);
            Client.Call settled = client.prepare(new Operation("SELECT settled('events')", ""));
            background.repeat(
                    Duration.ZERO,
                    SETTLED_PERIOD,
                    () -> {
                        Features.expect("settled()", List.of("1"), settled.run());
                        return true;
                    });
        };
    }

    /** Starts the service, and suspends it outside its turns, so that its JVM stays warm. */
    private Neighbour ranges(int port) throws IOException, SQLException {
        String database = postgres.createDatabase("ranges");
        for (String table : section.inputs.names(RANGES_TABLES)) {
            Sql.execute(database, "CREATE TABLE " + table + " (id bigserial PRIMARY KEY)");
        }
        Path ids =
                Files.write(
                        Servers.directory("ranges").resolve("ids"),
                        List.of("database = " + database, "sequences = *"));
        Servers servers = section.servers;
        servers.start(
                "ranges",
                List.of(
                        Nextval.LAUNCHER,
                        "ranges",
                        section.nextval.url(),
                        "--id-file=" + ids,
                        "--apply",
                        "--watch",
                        "--interval=" + RANGES_INTERVAL_SECONDS,
                        "--http=127.0.0.1:" + port));
        awaitRanges(port);
        servers.signal("ranges", "STOP");
        return background -> {
            servers.signal("ranges", "CONT");
            background.atStop(() -> servers.signal("ranges", "STOP"));
        };
    }

    private static void awaitRanges(int port) {
        Servers.await(
                "a round of nextval ranges without a problem",
                () -> {
                    try (HttpClient client = new HttpClient(port, Optional.empty())) {
                        return client.send("GET /health/ready");
                    }
                });
    }

    /** Sends the leader the requests of the page's script, page.js, at the script's pace. */
    private void statusPage(Background background) throws IOException {
        Map<String, Integer> seconds =
                Map.of("/api/cluster", 1, "/api/sequences?search=&order=full&from=0", 2);
        for (Map.Entry<String, Integer> poll : seconds.entrySet()) {
            HttpClient client = section.nextval.httpClientOfLeader();
            background.atStop(client);
            background.repeat(
                    Duration.ZERO,
                    Duration.ofSeconds(poll.getValue()),
                    () -> client.send("GET " + poll.getKey()));
        }
    }

    /** The counts of callers that have a selected row. */
    private List<Integer> callers(boolean accounts) {
        List<Integer> counts = new ArrayList<>(List.of(1, Ordered.CALLERS));
        counts.removeIf(count -> !section.selects(row(accounts, count)));
        return counts;
    }

    private static String row(boolean accounts, int callers) {
        return (accounts ? "strict `number_for` with accounts, " : "strict `nextval`, ")
                + Ordered.callers(callers);
    }

    private void besideQuietSequences() throws Exception {
        List<Load> loads = new ArrayList<>();
        for (boolean accounts : List.of(false, true)) {
            for (int callers : callers(accounts)) {
                String name = row(accounts, callers);
                Callable<Caller> connect =
                        Nextval.sequences(
                                section.nextval.url(),
                                section.inputs.names(1),
                                accounts ? " WITH ACCOUNTS" : "",
                                accounts);
                loads.add(new Load(name, new Target(name, true, connect), callers, 1));
            }
        }
        List<Neighbour> neighbours = new ArrayList<>(List.of(Neighbour.NONE));
        for (Kind kind : section.kinds) {
            neighbours.add(background -> quietSequences(kind, background));
        }
        List<List<Case>> cases = inTurns(loads, neighbours, section.turn());
        for (int load = 0; load < loads.size(); load++) {
            Case alone = cases.get(0).get(load);
            Case strict = cases.get(1).get(load);
            Case ordered = cases.size() > 2 ? cases.get(2).get(load) : null;
            section.put(
                    "strict beside quiet sequences",
                    QUIET,
                    loads.get(load).name(),
                    alone.rate(),
                    strict.rate(),
                    ordered == null ? Ordered.ABSENT : ordered.rate(),
                    ordered == null ? Ordered.ABSENT : ordered.against(strict, Target.Turn::rate),
                    ordered == null ? Ordered.ABSENT : ordered.against(alone, Target.Turn::rate));
        }
    }

    /**
     * Creates the sequences and draws once from each, which opens the blocks of ordered ones. They
     * are dropped afterwards, so that the other turns run without any open block.
     */
    private void quietSequences(Kind kind, Background background) throws Exception {
        List<String> names = section.inputs.names(section.effort.size(Target.COUNTERS));
        Callable<Caller> connect =
                Nextval.sequences(section.nextval.url(), names, kind.options, false);
        int share = names.size() / QUIET_CALLERS;
        List<Callable<Long>> draws = new ArrayList<>();
        List<Callable<Boolean>> firstDraws = new ArrayList<>();
        for (int i = 0; i < QUIET_CALLERS; i++) {
            Caller caller = connect.call();
            background.atStop(caller::close);
            int first = i * share;
            AtomicInteger calls = new AtomicInteger();
            Callable<Long> draw = () -> caller.next(first + calls.getAndIncrement() % share);
            draws.add(draw);
            firstDraws.add(
                    () -> {
                        while (calls.get() < share) {
                            Features.expect("the first number", 1L, draw.call());
                        }
                        return true;
                    });
        }
        background.atStop(() -> section.nextval.drop(names));
        background.runAll(firstDraws);
        Duration gap = QUIET_PERIOD.dividedBy(names.size());
        for (int i = 0; i < QUIET_CALLERS; i++) {
            background.repeat(gap.multipliedBy(i), gap.multipliedBy(QUIET_CALLERS), draws.get(i));
        }
    }

    /** Returns the cases of each neighbour, in the order of the loads, and closes their targets. */
    private List<List<Case>> inTurns(List<Load> loads, List<Neighbour> neighbours, Duration turn)
            throws Exception {
        List<List<Case>> cases = new ArrayList<>();
        for (Neighbour neighbour : neighbours) {
            List<Case> own =
                    loads.stream()
                            .map(load -> new Case(load.target(), load.callers(), load.counters()))
                            .toList();
            cases.add(own);
            beside(neighbour, () -> Case.warmUp(own, section.effort.warmUp(4)));
        }
        for (int round = 0; round < section.effort.rounds(); round++) {
            for (int i = 0; i < neighbours.size(); i++) {
                int next = round % 2 == 0 ? i : neighbours.size() - 1 - i;
                // The loads keep their order, so that none has two turns in a row.
                beside(neighbours.get(next), () -> Case.round(0, cases.get(next), turn));
            }
        }
        for (Load load : loads) {
            load.target().close();
        }
        return cases;
    }

    private static void beside(Neighbour neighbour, Runnable turns) throws Exception {
        Background background = new Background();
        try {
            neighbour.start(background);
            turns.run();
        } finally {
            background.stop();
        }
    }
}
