package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The section {@code ordered}: compares ordered sequences with strict ones and with other systems,
 * and measures what other work on the cluster costs. The parts share one warm cluster, which is
 * empty when each of them begins. Of a release without ordered sequences, it measures the rest.
 */
final class Ordered {
    static final int CALLERS = 64;

    /** The cell of a case that the product does not have. */
    static final String ABSENT = "not available";

    final Servers servers;
    final Effort effort;
    final Inputs inputs = Inputs.fromSeed();
    final Nextval nextval;

    /** The kinds that the product has, the strict one first. */
    final List<Kind> kinds;

    private final Pattern selection = Pattern.compile(System.getProperty("bench.rows", ""));
    private final Page page;
    private final Map<String, List<String>> rowsByHeader = new LinkedHashMap<>();

    Ordered(Servers servers, Page page, Effort effort) throws Exception {
        this.servers = servers;
        this.page = page;
        this.effort = effort;
        nextval = new Nextval(servers, "ordered");
        Sql.execute(nextval.url(), "CREATE SEQUENCE probe" + Kind.ORDERED.options);
        boolean hasOrdered = nextval.strictness("probe").equals("ordered");
        kinds = hasOrdered ? List.of(Kind.values()) : List.of(Kind.STRICT);
    }

    /** Returns the versions of the systems. */
    String measure() throws Exception {
        part("the warm-up", this::warmUp);
        String versions;
        try (Postgres postgres = new Postgres();
                Target sequences = postgres.sequences();
                Valkey valkey = new Valkey(servers);
                Target counters = valkey.counters()) {
            new OrderedPeers(this, postgres, sequences, counters).measure();
            new OrderedNeighbours(this, postgres).measure();
            versions = nextval.describe() + ", " + postgres.describe() + ", " + valkey.describe();
        }
        if (rowsByHeader.isEmpty()) {
            throw new IllegalStateException("no row that matches " + selection + " was measured");
        }
        rowsByHeader.forEach((header, rows) -> System.out.println("\n" + Page.table(header, rows)));
        return versions;
    }

    /** A little shorter than in the other sections, so that this one stays below ten minutes. */
    Duration turn() {
        return effort.turn().multipliedBy(5).dividedBy(6);
    }

    boolean selects(String row) {
        return selection.matcher(row).find();
    }

    void put(String table, String header, String... cells) throws IOException {
        String row = page.put(table, header, cells);
        rowsByHeader.computeIfAbsent(header, unused -> new ArrayList<>()).add(row);
    }

    /** Runs a part, whose failure does not stop the other parts. */
    void part(String name, Features.Part part) {
        long start = System.nanoTime();
        try {
            nextval.dropSequences();
            part.measure();
        } catch (Exception e) {
            Comparison.report(name, e);
        }
        System.out.println(Page.format("%s took %.0f s", name, (System.nanoTime() - start) / 1e9));
    }

    /** Creates sequences, and returns the target that calls {@code nextval} on them. */
    Target draws(Kind kind, Port port, int sequences) throws SQLException {
        if (port != Port.JDBC) {
            return Draw.NEXTVAL.target(nextval, port, sequences, inputs, kind.options);
        }
        return new Target(
                kind + " sequences",
                true,
                Nextval.sequences(nextval.url(), inputs.names(sequences), kind.options, false));
    }

    static String callers(int count) {
        return count == 1 ? "1 caller" : count + " callers";
    }

    /** The same whichever rows are selected. Strict draws get the same time in every release. */
    private void warmUp() throws SQLException {
        List<Target> targets = new ArrayList<>();
        List<Case> cases = new ArrayList<>();
        for (Kind kind : kinds) {
            for (Port port : Port.values()) {
                Target target = draws(kind, port, 1);
                targets.add(target);
                cases.add(new Case(target, CALLERS, 1));
                cases.add(new Case(target, 1, 1));
            }
        }
        // The first pass makes the JIT compiler discard code as each new kind of draw arrives.
        Case.warmUp(cases, effort.warmUp(4 * kinds.size()));
        Case.warmUp(cases, effort.warmUp(20 * kinds.size()));
        for (Target target : targets) {
            target.close();
        }
    }
}
