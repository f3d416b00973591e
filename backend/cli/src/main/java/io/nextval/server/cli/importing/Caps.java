package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.text.PlainText;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The statements that keep PostgreSQL's sequences away from the values of the cluster. Every source
 * can run all of them. One thread.
 *
 * <p>Only a sequence that this import has created gets a statement. An older one may have issued
 * values below its next value, so its cap is unknown.
 */
public final class Caps {
    /** Hibernate's optimizers use a block of ids below or above each value. */
    public static final int DISTANCE_IN_INCREMENTS = 2;

    private static final int SHOWN_MAX = 20;

    private final int sources;
    private final List<String> statements = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    Caps(int sources) {
        this.sources = sources;
    }

    /** Adds the statements for one sequence of the cluster, or the reason why it has none. */
    void add(Outcome outcome, List<Share> shares) {
        switch (outcome.kind()) {
            case LEFT_ALONE, MOVED_ON, WOULD_MOVE_ON ->
                    leaveOut(outcome, "it was on the cluster before");
            case CREATED, WOULD_CREATE -> {
                if (outcome.next() == null) {
                    leaveOut(outcome, "it has no next value");
                } else {
                    add(outcome, outcome.next(), shares);
                }
            }
            default -> {} // The report shows the failure.
        }
    }

    private void add(Outcome outcome, BigInteger boundary, List<Share> shares) {
        Map<String, Integer> sourcesByClause = new LinkedHashMap<>();
        for (Share share : shares) {
            SourceSequence sequence = (SourceSequence) share.finding();
            BigInteger distance =
                    sequence.increment().multiply(BigInteger.valueOf(DISTANCE_IN_INCREMENTS));
            BigInteger cap = boundary.subtract(distance);
            if (sequence.cycle()) {
                leaveOut(
                        outcome,
                        "it has CYCLE, so its cap needs NO CYCLE, or it repeats its values");
                return;
            } else if (sequence.isPast(cap)) {
                leaveOut(
                        outcome,
                        "its cap is %s, but %s must keep its %s"
                                .formatted(cap, share.origin(), sequence.bound()));
                return;
            }
            String bound = sequence.ascending() ? " MAXVALUE " : " MINVALUE ";
            sourcesByClause.merge(share.sqlName() + bound + cap, 1, Integer::sum);
        }
        sourcesByClause.forEach(
                (clause, count) ->
                        statements.add(
                                "ALTER SEQUENCE "
                                        + (count < sources ? "IF EXISTS " : "")
                                        + clause
                                        + ";"));
    }

    private void leaveOut(Outcome outcome, String reason) {
        leftOut.add("  " + PlainText.oneLine(outcome.name() + ": " + reason));
    }

    public List<String> statements() {
        return statements;
    }

    /** The lines that name the sequences without a cap; empty if there is none. */
    public List<String> missing() {
        List<String> lines = new ArrayList<>();
        if (!leftOut.isEmpty()) {
            lines.add(
                    "Action is needed unless these sequences have their caps already: the import cannot write them. See docs/operate/migrate.md#cut-over-without-downtime.");
            leftOut.stream().limit(SHOWN_MAX).forEach(lines::add);
        }
        if (leftOut.size() > SHOWN_MAX) {
            lines.add("  and " + (leftOut.size() - SHOWN_MAX) + " more");
        }
        return lines;
    }
}
