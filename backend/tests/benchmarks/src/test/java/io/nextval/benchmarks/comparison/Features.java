package io.nextval.benchmarks.comparison;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Times each feature through each interface that offers it, with a small and a large input. The
 * parts share one warm cluster, which is empty when each of them begins.
 */
final class Features {
    static final int CALLERS = 64;

    private static final int ROUNDS = 3;

    /** Few enough that one statement drops the sequences of all targets. */
    private static final int WARM_UP_COUNTERS = 30;

    final Effort effort;
    final FeatureTable table;
    final Inputs inputs = Inputs.fromSeed();

    private final Servers servers;
    private @Nullable Nextval cluster;

    /** A part of the section, whose failure does not stop the other parts. */
    interface Part {
        void measure() throws Exception;
    }

    Features(Servers servers, Page page, Effort effort) {
        this.servers = servers;
        this.effort = effort;
        this.table = new FeatureTable(page);
    }

    /** Returns the versions of the systems. */
    String measure() throws Exception {
        String versions;
        try (Postgres postgres = new Postgres()) {
            postgres.startAlone("features");
            part("the catalog", new Catalog(this)::measure);
            new Commands(this, postgres).measure();
            new InterfaceRatios(this, postgres).measure();
            for (Draw draw : Draw.values()) {
                List<Port> ports = selected(draw, "");
                if (!ports.isEmpty()) {
                    part(draw.title, () -> draws(cluster(), draw, ports, ""));
                }
            }
            versions = (cluster == null ? "" : cluster.describe() + ", ") + postgres.describe();
        }
        servers.close();
        cluster = null;
        part("TLS", this::overTls);
        table.print();
        return versions;
    }

    /** Starts the cluster on first use. Its warm-up is the same whichever rows are selected. */
    Nextval cluster() throws Exception {
        if (cluster == null) {
            cluster = new Nextval(servers, "features");
            warmUp(cluster, List.of(Draw.values()), 36);
        }
        return cluster;
    }

    void part(String name, Part part) {
        long start = System.nanoTime();
        try {
            if (cluster != null) {
                cluster.dropSequences();
            }
            part.measure();
        } catch (Exception e) {
            Comparison.report(name, e);
        }
        System.out.println(Page.format("%s took %.0f s", name, (System.nanoTime() - start) / 1e9));
    }

    /** Half as long as the turns of the other sections, because there are so many cases. */
    Duration turn() {
        return effort.turn().dividedBy(2);
    }

    static void expect(String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException(what + ": expected " + expected + ", got " + actual);
        }
    }

    private void overTls() throws Exception {
        String variant = " with TLS and a password";
        List<Port> ports = selected(Draw.NEXTVAL, variant);
        if (!ports.isEmpty()) {
            Credentials credentials = Credentials.create(inputs.name());
            Nextval secured = new Nextval(servers, "tls", Optional.of(credentials));
            warmUp(secured, List.of(Draw.NEXTVAL), 24);
            draws(secured, Draw.NEXTVAL, ports, variant);
        }
    }

    private List<Port> selected(Draw draw, String variant) {
        return draw.ports().stream()
                .filter(port -> table.selects(name(draw, variant, port)))
                .toList();
    }

    private static String name(Draw draw, String variant, Port port) {
        return draw.title + variant + ", " + port.title;
    }

    /** Measures all ports and both inputs in alternating turns. */
    private void draws(Nextval nextval, Draw draw, List<Port> ports, String variant)
            throws Exception {
        int large = effort.size(Target.COUNTERS);
        int small = large / FeatureTable.GROWTH;
        List<Target> targets = new ArrayList<>();
        List<Case> cases = new ArrayList<>();
        for (Port port : ports) {
            Target target = draw.target(nextval, port, large, inputs);
            targets.add(target);
            cases.add(new Case(target, CALLERS, small));
            cases.add(new Case(target, CALLERS, large));
        }
        Case.warmUp(cases, turn().multipliedBy(ports.size()));
        for (int round = 0; round < Math.min(ROUNDS, effort.rounds()); round++) {
            Case.round(round, cases, turn());
        }
        String input = draw.inSeries() ? "series" : "sequences";
        for (int i = 0; i < ports.size(); i++) {
            targets.get(i).close();
            table.put(
                    new FeatureTable.Row(name(draw, variant, ports.get(i)), small, input, "draws"),
                    cases.get(2 * i).medianRate(),
                    cases.get(2 * i + 1).medianRate());
        }
    }

    private void warmUp(Nextval nextval, List<Draw> draws, int seconds) throws Exception {
        int counters = effort.size(WARM_UP_COUNTERS);
        List<Target> targets = new ArrayList<>();
        for (Draw draw : draws) {
            for (Port port : draw.ports()) {
                targets.add(draw.target(nextval, port, counters, inputs));
            }
        }
        List<Case> cases = targets.stream().map(each -> new Case(each, CALLERS, counters)).toList();
        // The first pass makes the JIT compiler discard code as each new kind of draw arrives.
        Case.warmUp(cases, effort.warmUp(seconds / 3));
        Case.warmUp(cases, effort.warmUp(seconds - seconds / 3));
        for (Target target : targets) {
            target.close();
        }
        nextval.dropSequences();
    }
}
