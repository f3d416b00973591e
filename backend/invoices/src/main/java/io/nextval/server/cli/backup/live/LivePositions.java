package io.nextval.server.cli.backup.live;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.CreateSequence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Where the counters of a sequence stand in a running cluster. A sequence without counters is
 * treated as one counter.
 *
 * @param counters by {@link CounterPositions#counter}
 */
public record LivePositions(
        SequenceDefinition definition,
        CounterSettings settings,
        Map<CounterChoice, AdvanceCounters.Position> counters) {

    /** Reads the positions. Requires a superuser. */
    public static LivePositions read(Connection cluster, DumpPages.Sequence sequence)
            throws SQLException {
        SequenceDefinition definition = definition(sequence);
        if (!definition.numbering().hasCounters()) {
            return new LivePositions(
                    definition,
                    CounterSettings.NONE,
                    Map.of(CounterChoice.NONE, sequence.position()));
        }
        return ofCounters(cluster, sequence.name(), definition);
    }

    static LivePositions ofCounters(
            Connection cluster, QualifiedName name, SequenceDefinition definition)
            throws SQLException {
        Map<CounterChoice, AdvanceCounters.Position> all = new HashMap<>();
        CounterPages pages = new CounterPages(cluster, name, false);
        while (pages.hasNext()) {
            for (CounterPages.Counter counter : pages.next()) {
                AdvanceCounters.Position at = counter.position();
                all.put(
                        CounterPositions.counter(definition.numbering(), at.series(), at.day()),
                        at);
            }
        }
        return new LivePositions(definition, pages.settings(), all);
    }

    private static SequenceDefinition definition(DumpPages.Sequence sequence) throws SQLException {
        try {
            return ((CreateSequence) Parser.parseStored(sequence.item().create()))
                    .options()
                    .resolve();
        } catch (SqlException e) {
            throw new SQLException(
                    "the node runs a newer version than this command: " + e.getMessage(),
                    e.sqlState(),
                    e);
        }
    }

    public boolean isClosed(int day) {
        return settings.isPeriodClosed(definition.numbering(), day);
    }

    /** The position of a counter; START if the counter does not exist. */
    public AdvanceCounters.Position of(String series, int day) {
        return counters.getOrDefault(
                CounterPositions.counter(definition.numbering(), series, day),
                new AdvanceCounters.Position(series, day, definition.start(), false));
    }

    /** Whether a counter has yet to reach a number, so that it could issue it. */
    public boolean mayIssue(String series, int day, long number) {
        return !definition.cycle()
                && !isClosed(day)
                && !CounterPositions.hasPassed(of(series, day), number, definition.increment());
    }
}
