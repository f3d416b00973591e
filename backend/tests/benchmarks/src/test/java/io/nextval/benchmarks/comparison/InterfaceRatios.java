package io.nextval.benchmarks.comparison;

import java.util.List;
import java.util.concurrent.Callable;

/** Compares pairs of interfaces or of statements, each pair in alternating turns of its own. */
record InterfaceRatios(Features features, Postgres postgres) {
    void measure() throws Exception {
        for (Port port : Draw.LITERALS.ports()) {
            draws(
                    "`number_for` with literals against parameters, " + port.title,
                    () -> target(Draw.LITERALS, port),
                    () -> target(Draw.KEY, port));
        }
        for (Port port : Port.values()) {
            draws(
                    "`nextcode` with a key against `number_for`, " + port.title,
                    () -> target(Draw.CODE, port),
                    () -> target(Draw.KEY, port));
        }
        draws(
                "`nextval`, HTTP against the PostgreSQL port",
                () -> target(Draw.NEXTVAL, Port.HTTP),
                () -> target(Draw.NEXTVAL, Port.POSTGRES));
        pgbench(64);
        pgbench(256);
        pipelines();
    }

    /** A target, and the number of its counters. */
    private record Side(Target target, int counters) {
        Case toCase() {
            return new Case(target, Features.CALLERS, counters);
        }
    }

    private Side target(Draw draw, Port port) throws Exception {
        int counters = draw.inSeries() ? features.effort.size(Target.COUNTERS) : 1;
        return new Side(draw.target(features.cluster(), port, counters, features.inputs), counters);
    }

    private void draws(String name, Callable<Side> dividend, Callable<Side> divisor)
            throws Exception {
        ifSelected(
                name,
                () -> {
                    Side first = dividend.call();
                    Side second = divisor.call();
                    compare(name, first.toCase(), second.toCase(), 1, manyRounds());
                    first.target().close();
                    second.target().close();
                });
    }

    private void pgbench(int clients) throws Exception {
        String name = "pgbench with " + clients + " clients, Nextval against PostgreSQL";
        ifSelected(
                name,
                () -> {
                    String sequence = features.inputs.name();
                    Pgbench ours =
                            Pgbench.on(
                                    features.cluster().postgresUrlOfLeader(),
                                    sequence,
                                    Kind.STRICT);
                    Pgbench theirs = Pgbench.on(postgres.url(), sequence, Kind.STRICT);
                    int rounds = features.effort.rounds();
                    compare(
                            name,
                            new Case(ours, clients, 1),
                            new Case(theirs, clients, 1),
                            0,
                            rounds);
                });
    }

    private void pipelines() throws Exception {
        String name = "pipelines of 50, Nextval against PostgreSQL";
        ifSelected(
                name,
                () -> {
                    String leader = features.cluster().postgresUrlOfLeader();
                    try (Target ours = Pipelines.target(leader, "piped", Kind.STRICT);
                            Target theirs =
                                    Pipelines.target(postgres.url(), "piped", Kind.STRICT)) {
                        compare(
                                name,
                                new Case(ours, 1, 1),
                                new Case(theirs, 1, 1),
                                8,
                                manyRounds());
                    }
                });
    }

    private int manyRounds() {
        return 3 * features.effort.rounds() / 2;
    }

    private void ifSelected(String name, Features.Part part) throws Exception {
        if (features.table.selects(name)) {
            features.part(name, part);
        }
    }

    private void compare(String name, Case first, Case second, int warmUpSeconds, int rounds)
            throws Exception {
        List<Case> pair = List.of(first, second);
        if (warmUpSeconds > 0) {
            Case.warmUp(pair, features.effort.warmUp(warmUpSeconds));
        }
        for (int round = 0; round < rounds; round++) {
            Case.round(round, pair, features.turn());
        }
        features.table.putRatio(name, first, second);
    }
}
