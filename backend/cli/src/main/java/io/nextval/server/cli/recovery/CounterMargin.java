package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies the safety margin of a recovery to the counters of one sequence, including those that no
 * surviving log knows.
 *
 * <p>The last log entries may not have been committed, see {@link Replay}. Each counter therefore
 * continues from the furthest position that it had before any of them. Where a counter did not
 * exist yet, its position is that at which a draw would have created it.
 */
final class CounterMargin {
    private final CounterList current;
    private final List<CounterList> earlier;
    private final SequenceDefinition definition;
    private final CounterSettings settings;

    private long counters;
    private long exhausted;
    private long movedBack;
    private long skip;

    /**
     * Prepares a margin.
     *
     * @param earlier the same sequence before each entry that may have moved a counter back
     */
    CounterMargin(CounterList current, List<CounterList> earlier) {
        this.current = current;
        this.definition = current.sequence().definition();
        this.earlier = earlier.stream().filter(this::hasSameCounters).toList();
        this.settings = CounterSettings.of(current.sequence());
    }

    /** A sequence keeps its counters when it gets a FORMAT for later periods. */
    private boolean hasSameCounters(CounterList list) {
        Numbering numbering = list.sequence().definition().numbering();
        return numbering.countsLike(definition.numbering())
                && numbering.format().equals(definition.numbering().format());
    }

    /** Moves all counters of open periods, and makes new counters skip the margin too. */
    void apply(OfflineWriter writer, long margin) {
        Set<CounterChoice> missing = new LinkedHashSet<>();
        long furthestSkip = settings.skip();
        for (CounterList list : earlier) {
            furthestSkip = Math.max(furthestSkip, CounterSettings.of(list.sequence()).skip());
            if (list.sequence().id() != current.sequence().id()) { // dropped, and created again
                list.from(0)
                        .forEachRemaining(
                                counter -> {
                                    if (current.find(counter.series(), counter.periodStart())
                                            == null) {
                                        missing.add(choice(counter));
                                    }
                                });
            }
        }
        PositionRule rule = new PositionRule(definition, settings.withSkip(furthestSkip), margin);
        current.from(0).forEachRemaining(counter -> move(writer, choice(counter), rule));
        missing.forEach(counter -> move(writer, counter, rule));
        skip = rule.newCountersSkip();
        writer.skipInNewCounters(skip - settings.skip());
    }

    private CounterChoice choice(CounterInfo counter) {
        return CounterPositions.counter(
                definition.numbering(), counter.series(), counter.periodStart());
    }

    private void move(OfflineWriter writer, CounterChoice counter, PositionRule rule) {
        if (rule.isClosed(counter.day())) {
            return;
        }
        AdvanceCounters.Position now = position(current, counter);
        AdvanceCounters.Position furthest = now;
        for (CounterList list : earlier) {
            AdvanceCounters.Position before = position(list, counter);
            furthest =
                    CounterPositions.hasNotReached(furthest, before, definition.increment())
                            ? before
                            : furthest;
        }
        AdvanceCounters.Position to = rule.continued(furthest);
        writer.move(to);
        counters++;
        movedBack += furthest.equals(now) ? 0 : 1;
        exhausted += CounterPositions.next(definition, to) == null ? 1 : 0;
    }

    private static AdvanceCounters.Position position(CounterList list, CounterChoice choice) {
        SequenceDefinition definition = list.sequence().definition();
        CounterInfo counter =
                list.find(choice.series(), definition.numbering().periodStart(choice.day()));
        return counter == null
                ? new PositionRule(definition, CounterSettings.of(list.sequence()), 0)
                        .unlisted(choice.series(), choice.day())
                : new AdvanceCounters.Position(
                        choice.series(), choice.day(), counter.lastValue(), counter.isCalled());
    }

    String name() {
        return current.sequence().fullName().qualified();
    }

    /** How many values a new counter skips from now on. */
    long skip() {
        return skip;
    }

    /** Notes the skip that is left after the documents. */
    void skipOnly(long values) {
        skip = values;
    }

    /** Describes the changes for the operator. */
    String remark() {
        boolean newOnesEnd =
                new PositionRule(definition, settings.withSkip(skip), 0).exhaustsNewCounters();
        return "has counters; advanced: "
                + counters
                + (movedBack == 0
                        ? ""
                        : "; moved backward by a last change that may not have been committed: "
                                + movedBack)
                + (exhausted == 0 ? "" : "; exhausted: " + exhausted)
                + "; new counters skip "
                + skip
                + " values"
                + (newOnesEnd ? " and are exhausted" : "")
                + (newOnesEnd || exhausted > 0 ? "; widen its range with ALTER SEQUENCE" : "");
    }
}
