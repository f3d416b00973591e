package io.nextval.server.cli.backup.live;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Reads the records of one sequence from a running cluster. Requires a superuser. */
public record LiveSequence(Connection cluster, QualifiedName name, SequenceDefinition definition) {

    /**
     * Sends the keys, the exact positions and the accounts to the sink, and returns the settings.
     */
    public CounterSettings read(RecordSink to) throws SQLException, IOException {
        KeyPages.read(
                cluster,
                keys -> {
                    if (keys.name().equals(name)) {
                        to.take(keys);
                    }
                });
        if (!definition.numbering().hasCounters()) {
            to.take(new AdvanceCounters(name, List.of(ownPosition())));
            if (definition.accounts()) {
                AccountPages.Source all =
                        new AccountPages.Source(name, definition.increment(), null, null);
                new AccountPages(cluster).read(all, name, "", to);
            }
            return CounterSettings.NONE;
        }
        CounterPages pages = new CounterPages(cluster, name, definition.accounts());
        while (pages.hasNext()) {
            for (CounterPages.Counter counter : pages.next()) {
                to.take(new AdvanceCounters(name, List.of(counter.position())));
                CounterChoice choice = AdvanceCountersCommand.choice(counter.position());
                to.takeAll(RecordBatches.accounts(name, choice, counter.accounts()));
            }
        }
        return pages.settings();
    }

    /** The position of each counter, by {@code CounterPositions.counter}. */
    public Map<CounterChoice, AdvanceCounters.Position> positions() throws SQLException {
        if (!definition.numbering().hasCounters()) {
            return Map.of(CounterChoice.NONE, ownPosition());
        }
        return LivePositions.ofCounters(cluster, name, definition).counters();
    }

    /** The position of a sequence without counters. */
    public AdvanceCounters.Position ownPosition() throws SQLException {
        return Jdbc.one(
                cluster,
                "SELECT last_value, is_called FROM " + name.toSql(),
                row ->
                        new AdvanceCounters.Position(
                                "", Days.NONE, row.getLong(1), row.getBoolean(2)));
    }
}
