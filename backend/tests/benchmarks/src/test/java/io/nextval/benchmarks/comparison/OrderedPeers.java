package io.nextval.benchmarks.comparison;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares each kind of sequence with PostgreSQL's sequences and Valkey's counters. Each load has
 * rounds of its own, so that no leader returns an idle block between two turns.
 */
record OrderedPeers(Ordered section, Postgres postgres, Target sequences, Target valkey) {
    private static final String HEADER =
            "load and peer | strict | ordered | peer | strict against the peer | ordered against the peer";
    private static final String POSTGRES = ", against PostgreSQL";
    private static final int WARM_UP_SECONDS = 3;

    /** The benchmark creates this entity's sequence first, so that it is strict. */
    @Entity(name = "Strict")
    static class Strict {
        @Id
        @NextvalSequence("strict_seq")
        @Nullable Long id;
    }

    private interface Targets {
        Target of(Kind kind) throws Exception;
    }

    void measure() {
        for (int callers : List.of(1, 64, 256)) {
            draws(Port.JDBC, callers, 1);
        }
        draws(Port.JDBC, Ordered.CALLERS, section.effort.size(Target.COUNTERS));
        for (int clients : List.of(1, 64)) {
            String row = "pgbench, " + Ordered.callers(clients) + POSTGRES;
            ifSelected(row, () -> pgbench(row, clients));
        }
        String pipelines = "pipelines of 50" + POSTGRES;
        ifSelected(pipelines, () -> pipelines(pipelines));
        String inserts = "Hibernate's inserts" + POSTGRES + "'s blocks of 50";
        ifSelected(inserts, () -> inserts(inserts));
        for (int callers : List.of(1, 64)) {
            draws(Port.HTTP, callers, 1);
        }
    }

    private void ifSelected(String row, Features.Part part) {
        if (section.selects(row)) {
            section.part(row, part);
        }
    }

    private void draws(Port port, int callers, int counters) {
        String load =
                port.title
                        + ", "
                        + Ordered.callers(callers)
                        + (counters == 1 ? "" : Page.format(" on %,d sequences", counters));
        Map<String, Case> peers = new LinkedHashMap<>();
        peers.put(load + POSTGRES, new Case(sequences, callers, counters));
        if (port == Port.JDBC && callers <= Ordered.CALLERS && counters == 1) {
            peers.put(load + ", against Valkey", new Case(valkey, callers, counters));
        }
        peers.keySet().removeIf(row -> !section.selects(row));
        if (peers.isEmpty()) {
            return;
        }
        // The blocks of many sequences need longer to grow.
        int warmUpSeconds = WARM_UP_SECONDS * (counters == 1 ? peers.size() : 6);
        Targets targets = kind -> section.draws(kind, port, counters);
        section.part(load, () -> compare(targets, callers, counters, peers, warmUpSeconds, 1));
    }

    private void pgbench(String row, int clients) throws Exception {
        String leader = section.nextval.postgresUrlOfLeader();
        List<Case> ours = new ArrayList<>();
        for (Kind kind : section.kinds) {
            ours.add(new Case(Pgbench.on(leader, section.inputs.name(), kind).timed(), clients, 1));
        }
        Pgbench theirs = Pgbench.on(postgres.url(), section.inputs.name(), Kind.STRICT);
        compare(ours, Map.of(row, new Case(theirs.timed(), clients, 1)), WARM_UP_SECONDS, 1);
    }

    private void pipelines(String row) throws Exception {
        String leader = section.nextval.postgresUrlOfLeader();
        try (Target theirs = Pipelines.target(postgres.url(), "piped", Kind.STRICT)) {
            Targets targets = kind -> Pipelines.target(leader, section.inputs.name(), kind);
            compare(targets, 1, 1, Map.of(row, new Case(theirs, 1, 1)), 3 * WARM_UP_SECONDS, 1);
        }
    }

    private void inserts(String row) throws Exception {
        String cluster = section.nextval.url();
        Sql.execute(cluster, "CREATE SEQUENCE strict_seq");
        try (Shop own = new Shop("own", postgres.createDatabase("own"), "", Applications.Own::new);
                Shop strict =
                        new Shop(
                                "strict", postgres.createDatabase("strict"), cluster, Strict::new);
                Shop annotated =
                        new Shop(
                                "annotated",
                                postgres.createDatabase("annotated"),
                                cluster,
                                Applications.Annotated::new);
                Target theirs = Applications.inserts(own)) {
            Features.expect("the existing sequence", "strict", strictness(strict, "strict_seq"));
            if (section.kinds.contains(Kind.ORDERED)) {
                Features.expect("the default", "ordered", strictness(annotated, "annotated_seq"));
            }
            compare(
                    kind -> Applications.inserts(kind == Kind.STRICT ? strict : annotated),
                    1,
                    1,
                    Map.of(row, new Case(theirs, 1, 1)),
                    6 * WARM_UP_SECONDS,
                    Applications.ROWS_PER_TRANSACTION);
        }
    }

    private String strictness(Shop shop, String sequence) throws Exception {
        shop.insert(1);
        return section.nextval.strictness(sequence);
    }

    private void compare(
            Targets targets,
            int callers,
            int counters,
            Map<String, Case> peers,
            int warmUpSeconds,
            int numbersPerCall)
            throws Exception {
        List<Target> opened = new ArrayList<>();
        try {
            for (Kind kind : section.kinds) {
                opened.add(targets.of(kind));
            }
            List<Case> ours =
                    opened.stream().map(each -> new Case(each, callers, counters)).toList();
            compare(ours, peers, warmUpSeconds, numbersPerCall);
        } finally {
            for (Target target : opened) {
                target.close();
            }
        }
    }

    /** Takes a case for each kind, and the case of each row's peer. */
    private void compare(
            List<Case> ours, Map<String, Case> peers, int warmUpSeconds, int numbersPerCall)
            throws IOException {
        List<Case> cases = new ArrayList<>(ours);
        cases.addAll(peers.values());
        for (int pass = 0; pass < 2; pass++) {
            Case.warmUp(cases, section.effort.warmUp(warmUpSeconds).dividedBy(2));
        }
        for (int round = 0; round < section.effort.rounds(); round++) {
            Case.round(round, cases, section.turn());
        }
        Case strict = ours.get(0);
        Case ordered = ours.size() > 1 ? ours.get(1) : null;
        for (Map.Entry<String, Case> row : peers.entrySet()) {
            Case peer = row.getValue();
            section.put(
                    "ordered",
                    HEADER,
                    row.getKey(),
                    rate(strict, numbersPerCall),
                    ordered == null ? Ordered.ABSENT : rate(ordered, numbersPerCall),
                    rate(peer, numbersPerCall),
                    strict.against(peer, Target.Turn::rate),
                    ordered == null ? Ordered.ABSENT : ordered.against(peer, Target.Turn::rate));
        }
    }

    private static String rate(Case measured, int numbersPerCall) {
        return Page.cell("%,.0f", numbersPerCall * measured.medianRate());
    }
}
