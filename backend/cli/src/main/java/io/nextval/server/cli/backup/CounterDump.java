package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.live.CounterPages;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterCounters.Setting;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the part of a dump that restores counters: their positions, accounts and settings.
 *
 * <p>Clients create counters while a dump is written. The caller therefore reads the keys before
 * the positions, so that the dump has the counter of every key. They can only be loaded after the
 * positions, so they wait in a {@code RecordSpool}. CLOSE BEFORE is taken from the last page,
 * because it frees counters that the pages may then lack.
 */
public final class CounterDump {
    private final Connection cluster;
    private final long margin;
    private final String reason;
    private final StringBuilder exactPositions = new StringBuilder();

    /**
     * Creates a dump.
     *
     * @param reason what the accounts record for the margin
     */
    public CounterDump(Connection cluster, long margin, String reason) {
        this.cluster = cluster;
        this.margin = margin;
        this.reason = reason;
    }

    /**
     * Writes the counters of a sequence, or nothing more once it is dropped.
     *
     * @param as its name in the statements
     * @return whether the margin covers all remaining values of a counter
     */
    public boolean write(
            QualifiedName name, QualifiedName as, SequenceDefinition definition, RecordSink out)
            throws SQLException, IOException {
        CounterPages pages = new CounterPages(cluster, name, definition.accounts());
        boolean cut = false;
        try {
            while (pages.hasNext()) {
                List<CounterPages.Counter> page = pages.next();
                cut |= writePage(as, definition, page, pages.settings(), out);
            }
        } catch (SQLException e) {
            if (SqlState.UNDEFINED_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
        CounterSettings settings = pages.settings();
        PositionRule rule = new PositionRule(definition, settings, margin);
        if (rule.newCountersSkip() > 0) {
            out.take(new AlterCounters(as, Setting.NEW_COUNTERS_SKIP, rule.newCountersSkip()));
        }
        if (settings.closedBefore() != Days.NONE) {
            out.take(new AlterCounters(as, Setting.CLOSE_BEFORE, settings.closedBefore()));
        }
        out.take(new AlterCounters(as, Setting.QUOTA, settings.quota()));
        return cut || rule.exhaustsNewCounters();
    }

    private boolean writePage(
            QualifiedName name,
            SequenceDefinition definition,
            List<CounterPages.Counter> page,
            CounterSettings settings,
            RecordSink out)
            throws SQLException, IOException {
        List<AdvanceCounters.Position> positions = new ArrayList<>();
        PositionRule rule = new PositionRule(definition, settings, margin);
        boolean cut = false;
        for (CounterPages.Counter counter : page) {
            AdvanceCounters.Position now = counter.position();
            positions.add(rule.continued(now));
            Long next = CounterPositions.next(definition, now);
            if (rule.exhausts(now)) {
                cut = true;
                exactPositions.append(DumpPositions.line(name, now));
            }
            if (definition.accounts()
                    && !rule.isClosed(now.day())
                    && next != null
                    && !counter.moreAccounts()) {
                counter.accounts().add(AccountEntry.margin(next, reason));
            }
        }
        out.takeAll(RecordBatches.positions(name, positions));
        for (CounterPages.Counter counter : page) {
            CounterChoice choice = AdvanceCountersCommand.choice(counter.position());
            out.takeAll(RecordBatches.accounts(name, choice, counter.accounts()));
        }
        return cut;
    }

    /** The lines of {@link DumpPositions} for the counters that the margin has exhausted. */
    String exactPositions() {
        return exactPositions.toString();
    }
}
