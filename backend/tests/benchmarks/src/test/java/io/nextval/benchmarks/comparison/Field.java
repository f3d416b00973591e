package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Measures throughput and latency: the rows of the two large tables, and the ratios. */
record Field(Page page, Effort effort) {
    private static final List<Integer> CALLERS = List.of(1, 64, 256);
    private static final int MANY = Target.COUNTERS;

    /** The six cases of one target. */
    record Row(Target target, List<Case> cases) {
        static Row of(Target target) {
            List<Case> cases = new ArrayList<>();
            for (int callers : CALLERS) {
                cases.add(new Case(target, callers, 1));
                cases.add(new Case(target, callers, MANY));
            }
            return new Row(target, cases);
        }

        Case at(int callers, int counters) {
            return cases.get(2 * CALLERS.indexOf(callers) + (counters == 1 ? 0 : 1));
        }
    }

    /** Measures a system while no other one runs. */
    void measureAlone(Target target, int warmUpSeconds) throws IOException, SQLException {
        try (target) {
            Row row = Row.of(target);
            Case.warmUp(row.cases(), effort.warmUp(warmUpSeconds));
            for (int round = 0; round < effort.rounds(); round++) {
                Case.round(round, row.cases(), effort.turn());
            }
            write(row);
        }
    }

    /**
     * Measures a warm cluster, PostgreSQL's sequences and Valkey in alternating turns. The cases of
     * the ratios run in every round, next to their counterparts, and the others in every second.
     */
    void measureInTurns(Row plain, Row keyed, Row postgres, Row valkey) throws IOException {

        List<Case> paired =
                List.of(
                        keyed.at(64, 1),
                        plain.at(64, 1),
                        plain.at(64, MANY),
                        valkey.at(64, MANY),
                        postgres.at(64, MANY),
                        postgres.at(256, MANY),
                        plain.at(256, MANY),
                        valkey.at(256, MANY));
        List<Row> rows = List.of(plain, keyed, postgres, valkey);
        List<Case> others = new ArrayList<>();
        rows.forEach(row -> others.addAll(row.cases()));
        others.removeAll(paired);
        Case.warmUp(postgres.cases(), effort.warmUp(4));
        Case.warmUp(valkey.cases(), effort.warmUp(8));
        for (int round = 0; round < 2 * effort.rounds() - 1; round++) {
            Case.round(round, paired, effort.turn());
            if (round % 2 == 0) {
                Case.round(round / 2, others, effort.turn());
            }
        }
        for (Row row : rows) {
            write(row);
        }
        for (Row peer : List.of(postgres, valkey)) {
            for (int callers : List.of(64, 256)) {
                ratio(
                        "1,000 sequences against "
                                + peer.target().name()
                                + ", "
                                + callers
                                + " callers",
                        plain.at(callers, MANY),
                        peer.at(callers, MANY));
            }
        }
        ratio("1,000 sequences against one, 64 callers", plain.at(64, MANY), plain.at(64, 1));
        ratio(
                "`number_for` against `nextval`, one sequence, 64 callers",
                keyed.at(64, 1),
                plain.at(64, 1));
    }

    /** Measures one caller of each system in alternating turns. */
    void compareLoneCallers(Target nextval, Target other) throws IOException {
        Case ours = new Case(nextval, 1, 1);
        Case theirs = new Case(other, 1, 1);
        Case.warmUp(List.of(new Case(nextval, 64, 1), ours), effort.warmUp(50));
        Case.warmUp(List.of(theirs), effort.warmUp(5));
        for (int round = 0; round < 3 * effort.rounds(); round++) {
            Case.round(round, List.of(ours, theirs), effort.turn());
        }
        page.put(
                "lone caller",
                "one caller, against | throughput | 99th percentile",
                other.name(),
                ours.against(theirs, Target.Turn::rate),
                ours.against(theirs, Target.Turn::p99Millis));
    }

    private void ratio(String name, Case dividend, Case divisor) throws IOException {
        page.ratio(name, dividend.against(divisor, Target.Turn::rate));
    }

    private void write(Row row) throws IOException {
        for (int counters : List.of(1, MANY)) {
            page.put(
                    counters == 1 ? "one counter" : "many counters",
                    "system | 1 caller | 64 callers | 256 callers",
                    row.target().name(),
                    row.at(1, counters).cell(),
                    row.at(64, counters).cell(),
                    row.at(256, counters).cell());
        }
    }
}
