package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where the counters of a sequence should continue, and where they do. A counter that a map lacks
 * is at START. Pure.
 *
 * @param planned by {@link CounterPositions#counter}
 * @param found as they were read back after the load
 */
public record Continuation(
        SequenceDefinition definition,
        Map<CounterChoice, Position> planned,
        Map<CounterChoice, Position> found) {

    private static final int NAMED_MAX = 10;

    /** Describes the counters that would issue a number that the plan has passed. */
    List<String> behind() {
        return differing(-1);
    }

    /** Describes the counters that are further on than planned. */
    List<String> beyond() {
        return differing(1);
    }

    private List<String> differing(int direction) {
        if (definition.cycle()) {
            return List.of();
        }
        int sign = direction * Long.signum(definition.increment());
        List<CounterChoice> counters =
                Stream.concat(planned.keySet().stream(), found.keySet().stream())
                        .distinct()
                        .filter(each -> next(found, each).compareTo(next(planned, each)) == sign)
                        .sorted(
                                Comparator.comparingInt(CounterChoice::day)
                                        .reversed()
                                        .thenComparing(CounterChoice::series))
                        .toList();
        List<String> lines = new ArrayList<>();
        for (CounterChoice counter : counters.subList(0, Math.min(NAMED_MAX, counters.size()))) {
            lines.add(
                    "  "
                            + ContinuationRule.shown(definition.numbering(), counter)
                            + ": the next number is "
                            + text(next(found, counter))
                            + ", not "
                            + text(next(planned, counter)));
        }
        if (counters.size() > NAMED_MAX) {
            lines.add("  and further counters: " + (counters.size() - NAMED_MAX));
        }
        return lines;
    }

    /** Completes the line about a document with the next number of its counter, if that exists. */
    String after(NumberedDocument document) {
        CounterChoice counter =
                CounterPositions.counter(definition.numbering(), document.series(), document.day());
        return found.containsKey(counter) ? "; next number: " + text(next(found, counter)) : "";
    }

    private BigInteger next(Map<CounterChoice, Position> positions, CounterChoice counter) {
        Position at = positions.get(counter);
        return at == null
                ? BigInteger.valueOf(definition.start())
                : BigInteger.valueOf(at.value())
                        .add(BigInteger.valueOf(at.called() ? definition.increment() : 0));
    }

    private String text(BigInteger next) {
        return next.compareTo(BigInteger.valueOf(definition.maxValue())) > 0
                        || next.compareTo(BigInteger.valueOf(definition.minValue())) < 0
                ? "none (exhausted)"
                : next.toString();
    }
}
