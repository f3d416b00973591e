package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.CounterPages;
import io.nextval.server.cli.backup.CounterPositions;
import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.Definitions;
import io.nextval.sql.Days;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Imports one sequence that has counters: {@link #bring} before its keys and accounts are copied,
 * and {@link #finish} after that.
 *
 * <p>Counters only move forward, through ADVANCE COUNTERS. The source may have used any counter
 * after it was read, so one that it does not list counts as being at the end of its margin. New
 * counters therefore skip the margin, and those that only the cluster has are moved past it.
 */
final class CounterImport {
    /** Begins the remark of an outcome that has left NEW COUNTERS SKIP in effect. */
    static final String SKIP_REMARK = "; new counters skip ";

    private final String source;
    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final DumpedCounters dumped;
    private final ImportOptions options;

    /** The settings in the cluster before the import. */
    private CounterSettings before = CounterSettings.NONE;

    private long moved;
    private long closed;

    CounterImport(
            String source,
            QualifiedName name,
            SequenceDefinition definition,
            DumpedCounters dumped,
            ImportOptions options) {
        this.source = source;
        this.name = name;
        this.definition = definition;
        this.dumped = dumped;
        this.options = options;
    }

    /**
     * Creates the sequence unless it exists, and moves its counters.
     *
     * @param create the statement that creates it
     * @param more the statements that only a sequence of this import gets, such as its grants
     */
    Outcome bring(Connection cluster, String create, List<String> more) throws SQLException {
        SequenceDefinition here = Definitions.of(cluster, name);
        String problem = here == null ? null : problem(here);
        if (problem != null) {
            return outcome(Outcome.Kind.FAILED, problem);
        } else if (!readSettings(cluster)) {
            return outcome(
                    Outcome.Kind.FAILED, "only a superuser of the cluster can import counters");
        } else if (here == null && options.dryRun()) {
            return outcome(Outcome.Kind.WOULD_CREATE, remark());
        } else if (here == null) {
            execute(cluster, create);
            alter(cluster, AlterCounters.Setting.QUOTA, CounterSettings.QUOTA_WHILE_LOADING);
            before = new CounterSettings(Days.NONE, 0, CounterSettings.QUOTA_WHILE_LOADING);
        }
        if (isBeingLoaded()) {
            for (String sql : more) {
                execute(cluster, sql);
            }
        }
        // First, so that no counter that a client creates from now on can be missed.
        if (skip() > before.skip()) {
            alter(cluster, AlterCounters.Setting.NEW_COUNTERS_SKIP, skip());
        }
        advanceDumped(cluster, advanceOwn(cluster, here == null ? definition : here));
        boolean changed = moved > 0 || skip() > before.skip() || closesMore();
        Outcome.Kind kind =
                here == null
                        ? Outcome.Kind.CREATED
                        : !changed
                                ? Outcome.Kind.LEFT_ALONE
                                : options.dryRun()
                                        ? Outcome.Kind.WOULD_MOVE_ON
                                        : Outcome.Kind.MOVED_ON;
        return outcome(kind, remark());
    }

    /**
     * Closes what the source has closed, which frees counters without accounts, and sets the quota.
     */
    void finish(Connection cluster) throws SQLException {
        if (closesMore()) {
            alter(cluster, AlterCounters.Setting.CLOSE_BEFORE, dumped.settings().closedBefore());
        }
        if (isBeingLoaded()) {
            alter(cluster, AlterCounters.Setting.QUOTA, dumped.settings().quota());
        }
    }

    private boolean isBeingLoaded() {
        return before.quota() == CounterSettings.QUOTA_WHILE_LOADING;
    }

    private boolean closesMore() {
        return dumped.settings().closedBefore() > before.closedBefore();
    }

    private long skip() {
        return dumped.settings().skipWith(options.margin());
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
            long value = target(position).value();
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

    private AdvanceCounters.Position target(AdvanceCounters.Position position) {
        return isClosed(dumped.settings(), position)
                ? position
                : CounterPositions.skip(definition, position, options.margin());
    }

    private boolean isClosed(CounterSettings settings, AdvanceCounters.Position position) {
        return settings.isPeriodClosed(definition.numbering(), position.day());
    }

    /**
     * Moves the counters that only the cluster has, and returns the dumped ones that need no move.
     */
    private BitSet advanceOwn(Connection cluster, SequenceDefinition here) throws SQLException {
        BitSet done = new BitSet();
        for (CounterPages pages = new CounterPages(cluster, name, false); pages.hasNext(); ) {
            List<AdvanceCounters.Position> targets = new ArrayList<>();
            for (CounterPages.Counter counter : pages.next()) {
                AdvanceCounters.Position now = counter.position();
                int index = dumped.indexOf(now);
                AdvanceCounters.Position target =
                        index >= 0
                                ? target(dumped.positions().get(index))
                                : CounterPositions.ofNew(here, now.series(), now.day(), skip());
                boolean behind = CounterPositions.isBehind(now, target, here.increment());
                if (index >= 0) {
                    done.set(index, !behind);
                } else if (behind
                        && skip() > 0
                        && !isClosed(before, now)
                        && !isClosed(dumped.settings(), now)) {
                    targets.add(target);
                }
            }
            advance(cluster, targets);
        }
        return done;
    }

    private void advanceDumped(Connection cluster, BitSet done) throws SQLException {
        List<AdvanceCounters.Position> all = dumped.positions();
        List<AdvanceCounters.Position> targets = new ArrayList<>();
        for (int i = done.nextClearBit(0); i < all.size(); i = done.nextClearBit(i + 1)) {
            if (isClosed(before, all.get(i))) {
                closed++;
            } else {
                targets.add(target(all.get(i)));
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
        for (String sql : CounterPositions.statements(name, targets)) {
            execute(cluster, sql);
        }
        moved += targets.size();
    }

    private void alter(Connection cluster, AlterCounters.Setting setting, long value)
            throws SQLException {
        execute(cluster, new AlterCounters(name, setting, value).toSql());
    }

    private void execute(Connection cluster, String sql) throws SQLException {
        if (!options.dryRun()) {
            try (java.sql.Statement statement = cluster.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    private String remark() {
        int count = dumped.positions().size();
        long skip = Math.max(skip(), before.skip());
        return count
                + (count == 1 ? " counter" : " counters")
                + (closed == 0
                        ? ""
                        : ", "
                                + closed
                                + " left out because their periods are closed in the cluster")
                + (skip == 0 ? "" : SKIP_REMARK + skip + " values");
    }

    Outcome outcome(Outcome.Kind kind, String detail) {
        return new Outcome(source, name.name(), null, null, null, kind, null, detail);
    }
}
