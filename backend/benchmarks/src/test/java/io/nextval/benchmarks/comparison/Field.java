package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Measures throughput and latency: the rows of the two large tables, and the aims. */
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
     * Measures a warm cluster, PostgreSQL's sequences and the floor in alternating turns. The cases
     * of the aims run in every round, next to their counterparts, and the others in every second.
     */
    void measureWithAims(Row plain, Row keyed, Row postgres, Target floor) throws IOException {
        Case lowest = new Case(floor, 1, 1);
        Case crowd = new Case(plain.target(), 1_024, MANY);
        List<Case> aims =
                List.of(
                        lowest,
                        plain.at(1, 1),
                        keyed.at(64, 1),
                        plain.at(64, 1),
                        plain.at(64, MANY),
                        postgres.at(64, MANY),
                        postgres.at(256, MANY),
                        plain.at(256, MANY),
                        crowd);
        List<Row> rows = List.of(plain, keyed, postgres);
        List<Case> others = new ArrayList<>();
        rows.forEach(row -> others.addAll(row.cases()));
        others.removeAll(aims);
        Case.warmUp(postgres.cases(), effort.warmUp(4));
        Case.warmUp(List.of(lowest, crowd), effort.warmUp(8));
        for (int round = 0; round < 2 * effort.rounds() - 1; round++) {
            Case.round(round, aims, effort.turn());
            if (round % 2 == 0) {
                Case.round(round / 2, others, effort.turn());
            }
        }
        for (Row row : rows) {
            write(row);
        }
        System.out.println("floor " + lowest.cell());
        String many = "1,000 sequences against ";
        aim(many + "PostgreSQL, 64 callers", "1.2", plain.at(64, MANY), postgres.at(64, MANY));
        aim(many + "PostgreSQL, 256 callers", "2", plain.at(256, MANY), postgres.at(256, MANY));
        aim(many + "one, 64 callers", "0.75", plain.at(64, MANY), plain.at(64, 1));
        aim(
                "`number_for` against `nextval`, one sequence, 64 callers",
                "0.65",
                keyed.at(64, 1),
                plain.at(64, 1));
        aim("1,024 callers against 256, 1,000 sequences", "1", crowd, plain.at(256, MANY));
        page.aim(
                "a lone caller's median latency against the floor",
                "at most 2.2",
                plain.at(1, 1).against(lowest, Target.Turn::medianMillis));
    }

    private void aim(String name, String least, Case dividend, Case divisor) throws IOException {
        page.aim(name, "at least " + least, dividend.against(divisor, Target.Turn::rate));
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
