package io.nextval.server.cli.importing;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.live.CounterPages;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Imports the counters of one sequence, for {@link SequenceLoad}: {@link #advance} before its
 * accounts are copied, and {@link #close} before its keys are.
 *
 * <p>Counters only move forward, through ADVANCE COUNTERS. The source may have used any counter
 * after it was read, so one that it does not list counts as being at the end of its margin. New
 * counters therefore skip the margin, and those that only the cluster has are moved past it.
 */
final class CounterImport {
    /** Begins the remark of an outcome that has left NEW COUNTERS SKIP in effect. */
    static final String SKIP_REMARK = "; new counters skip ";

    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final DumpedCounters dumped;
    private final ImportOptions options;
    private final PositionRule rule;

    /** The settings in the cluster before the import. */
    private CounterSettings before = CounterSettings.NONE;

    private long moved;
    private boolean closed;

    /** The counters whose periods only the cluster has closed. */
    private final Set<CounterChoice> leftOut = new HashSet<>();

    private final List<String> refusals = new ArrayList<>();

    CounterImport(
            QualifiedName name,
            SequenceDefinition definition,
            DumpedCounters dumped,
            ImportOptions options) {

        this.name = name;
        this.definition = definition;
        this.dumped = dumped;
        this.options = options;
        this.rule = new PositionRule(definition, dumped.settings(), options.margin());
    }

    /** Why the counters cannot be imported; null if they can. */
    @Nullable String problem(Connection cluster, @Nullable SequenceDefinition here)
            throws SQLException {
        String problem = here == null ? null : problem(here);
        return problem != null || readSettings(cluster)
                ? problem
                : "only a superuser of the cluster can import counters";
    }

    /** Moves the counters of the sequence, and returns whether the import changes anything. */
    boolean advance(Connection cluster, SequenceDefinition here) throws SQLException {
        // First, so that no counter that a client creates from now on can be missed.
        if (rule.newCountersSkip() > before.skip()) {
            alter(cluster, AlterCounters.Setting.NEW_COUNTERS_SKIP, rule.newCountersSkip());
        }
        advanceDumped(cluster, advanceOwn(cluster, here));
        return moved > 0 || rule.newCountersSkip() > before.skip() || closesMore();
    }

    /** Why the cluster has refused some of the positions. */
    List<String> refusals() {
        return refusals;
    }

    /**
     * Whether the accounts of a counter are not wanted, because the cluster has closed its period.
     */
    boolean leavesOut(AddAccounts accounts) {
        return !leftOut.isEmpty()
                && leftOut.contains(AccountBatch.unpack(accounts.packed()).counter());
    }

    /** Closes what the source has closed, once. That frees the counters that have no accounts. */
    void close(Connection cluster) throws SQLException {
        if (!closed && closesMore()) {
            closed = true;
            alter(cluster, AlterCounters.Setting.CLOSE_BEFORE, dumped.settings().closedBefore());
        }
    }

    /** The statement that sets the source's QUOTA COUNTERS. */
    AlterCounters quota() {
        return new AlterCounters(name, AlterCounters.Setting.QUOTA, dumped.settings().quota());
    }

    private boolean closesMore() {
        return dumped.settings().closedBefore() > before.closedBefore();
    }

    /** Why the counters cannot be added to the existing sequence; null if they can. */
    private @Nullable String problem(SequenceDefinition here) {
        String conflict = NumberingConflict.between(here, definition);
        if (conflict != null) {
            return conflict;
        } else if (here.increment() != definition.increment()) {
            return "INCREMENT is "
                    + here.increment()
                    + " in the cluster and "
                    + definition.increment()
                    + " in the source; make them equal";
        } else if (here.start() != definition.start()) {
            return "new counters START at "
                    + here.start()
                    + " in the cluster and at "
                    + definition.start()
                    + " in the source; make them equal";
        }
        for (AdvanceCounters.Position position : dumped.positions()) {
            long value = rule.continued(position).value();
            if (value < here.minValue() || value > here.maxValue()) {
                return "one of its counters would be at "
                        + value
                        + ", but its limit in the cluster is "
                        + (value > here.maxValue()
                                ? "MAXVALUE " + here.maxValue()
                                : "MINVALUE " + here.minValue());
            }
        }
        return null;
    }

    /** Returns false unless the user is a superuser, also if there is no such sequence. */
    private boolean readSettings(Connection cluster) throws SQLException {
        CounterPages pages = new CounterPages(cluster, name, false);
        try {
            pages.next();
        } catch (SQLException e) {
            if (SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                return false;
            } else if (!SqlState.UNDEFINED_TABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
        before = pages.settings();
        return true;
    }

    private boolean isClosed(CounterSettings settings, AdvanceCounters.Position position) {
        return settings.isPeriodClosed(definition.numbering(), position.day());
    }

    /**
     * Moves the counters that only the cluster has, and returns the dumped ones that need no move.
     */
    private BitSet advanceOwn(Connection cluster, SequenceDefinition here) throws SQLException {
        BitSet done = new BitSet();
        PositionRule ownBounds = new PositionRule(here, rule.settings(), rule.margin());
        for (CounterPages pages = new CounterPages(cluster, name, false); pages.hasNext(); ) {
            List<AdvanceCounters.Position> targets = new ArrayList<>();
            for (CounterPages.Counter counter : pages.next()) {
                AdvanceCounters.Position now = counter.position();
                int index = dumped.indexOf(now);
                AdvanceCounters.Position target =
                        index >= 0
                                ? rule.continued(dumped.positions().get(index))
                                : ownBounds.continuedUnlisted(now.series(), now.day());
                boolean behind = CounterPositions.hasNotReached(now, target, here.increment());
                boolean moves =
                        behind
                                && !isClosed(before, now)
                                && (index >= 0
                                        || (rule.newCountersSkip() > 0
                                                && !rule.isClosed(now.day())));
                if (moves && here.accounts() && now.called()) {
                    skip(cluster, now, target);
                }
                if (index >= 0) {
                    done.set(index, !behind);
                } else if (moves) {
                    targets.add(target);
                }
            }
            advance(cluster, targets);
        }
        return done;
    }

    /** Moves a counter that is in use with a reason, which ADVANCE COUNTERS cannot record. */
    private void skip(
            Connection cluster, AdvanceCounters.Position now, AdvanceCounters.Position target)
            throws SQLException {
        if (options.dryRun()) {
            return;
        }
        long last = target.value() - (target.called() ? 0 : definition.increment());
        String series =
                now.series().isEmpty() ? "" : ", series => " + SqlQuotes.literal(now.series());
        String date =
                now.day() == Days.NONE
                        ? ""
                        : ", on_date => "
                                + SqlQuotes.literal(Days.text(Math.max(now.day(), target.day())));
        try {
            Jdbc.execute(
                    cluster,
                    "SELECT advance(%s, %s, %s%s%s)"
                            .formatted(
                                    SqlQuotes.literal(name.toSql()),
                                    last,
                                    SqlQuotes.literal(options.reason()),
                                    series,
                                    date));
        } catch (SQLException e) {
            // ADVANCE COUNTERS follows, and reports a cause that lasts.
            String unused = TargetCluster.refusal(e);
        }
    }

    private void advanceDumped(Connection cluster, BitSet done) throws SQLException {
        List<AdvanceCounters.Position> all = dumped.positions();
        List<AdvanceCounters.Position> targets = new ArrayList<>();
        for (int i = done.nextClearBit(0); i < all.size(); i = done.nextClearBit(i + 1)) {
            AdvanceCounters.Position counter = all.get(i);
            if (!isClosed(before, counter)) {
                targets.add(rule.continued(counter));
            } else if (!rule.isClosed(counter.day())) {
                leftOut.add(AdvanceCountersCommand.choice(counter));
            }
            if (targets.size() == AdvanceCounters.POSITIONS_MAX) {
                advance(cluster, targets);
                targets.clear();
            }
        }
        advance(cluster, targets);
    }

    private void advance(Connection cluster, List<AdvanceCounters.Position> targets)
            throws SQLException {
        for (Statement record : RecordBatches.positions(name, targets)) {
            try {
                write(cluster, record);
            } catch (SQLException e) {
                refusals.add(TargetCluster.refusal(e));
            }
        }
        moved += targets.size();
    }

    private void alter(Connection cluster, AlterCounters.Setting setting, long value)
            throws SQLException {
        write(cluster, new AlterCounters(name, setting, value));
    }

    private void write(Connection cluster, Statement record) throws SQLException {
        if (!options.dryRun()) {
            new ClusterWriter(cluster).take(record);
        }
    }

    String remark() {
        int count = dumped.positions().size();
        long skip = Math.max(rule.newCountersSkip(), before.skip());
        return count
                + (count == 1 ? " counter" : " counters")
                + (leftOut.isEmpty()
                        ? ""
                        : ", "
                                + leftOut.size()
                                + " left out because their periods are closed in the cluster")
                + (skip == 0 ? "" : SKIP_REMARK + skip + " values");
    }
}
