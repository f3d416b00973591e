package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.live.LivePositions;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds the sequences that a cluster has kept since a dump was taken of it. Such a sequence knows
 * every number that it has issued, so the dump adds nothing to it, and a margin would only leave a
 * gap.
 *
 * <p>A name is no evidence. All of this must hold:
 *
 * <ul>
 *   <li>The cluster has the id of the dump. A new or a recovered cluster has another one.
 *   <li>The sequence has the id that it had then. One that was created again, renamed or restored
 *       has another one.
 *   <li>It is not LOADING, so an interrupted load still completes.
 *   <li>No counter is behind the dump, as after RESTART, or on old copies of the data directories.
 * </ul>
 */
public final class KeptSequences {
    private final Connection cluster;
    private final DumpPositions positions;
    private final Map<QualifiedName, DumpPages.Sequence> live;
    private final Map<QualifiedName, LivePositions> kept = new HashMap<>();
    private final Map<QualifiedName, SequenceDefinition> dumped = new HashMap<>();

    private KeptSequences(Connection cluster, DumpPositions positions) throws SQLException {
        this.cluster = cluster;
        this.positions = positions;
        this.live = new DumpPages(cluster).sequences(name -> true);
    }

    /**
     * Returns the names; none unless the user is a superuser.
     *
     * @param clusterId of the dumped cluster; empty if it is unknown
     */
    public static Set<QualifiedName> find(
            Connection cluster, DumpSource dump, String clusterId, DumpPositions positions)
            throws SQLException, IOException {
        if (!isCluster(cluster, clusterId)) {
            return Set.of();
        }
        KeptSequences finder = new KeptSequences(cluster, positions);
        dump.read(
                sql -> sql.contains("CREATE SEQUENCE ") || sql.contains(" ADVANCE COUNTERS "),
                finder::take);
        return Set.copyOf(finder.kept.keySet());
    }

    /** Whether the cluster has this id. */
    public static boolean isCluster(Connection cluster, String id) throws SQLException {
        try {
            return new DumpPages(cluster)
                    .all("cluster").stream().anyMatch(own -> own.name().equals(id));
        } catch (SQLException e) {
            if (SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    private void take(Statement statement) throws SQLException, IOException {
        if (statement instanceof CreateSequence create) {
            begin(create);
        } else if (statement instanceof AdvanceCounters advance) {
            advance.positions().forEach(position -> requireReached(advance.name(), position));
        }
    }

    private void begin(CreateSequence create) throws SQLException, IOException {
        QualifiedName name = create.name();
        DumpPages.Sequence here = live.get(name);
        if (here == null || !positions.isSameSequence(here)) {
            return;
        }
        SequenceDefinition definition;
        try {
            definition = create.options().resolve();
        } catch (SqlException e) {
            throw new IOException(
                    "the definition of sequence " + name.toSql() + " is invalid: " + e.getMessage(),
                    e);
        }
        LivePositions now = LivePositions.read(cluster, here);
        if (!now.definition().loading()) {
            kept.put(name, now);
            dumped.put(name, definition);
        }
        // A sequence can get counters only while it is unused.
        if (!definition.numbering().hasCounters() && !now.definition().numbering().hasCounters()) {
            requireReached(
                    name, new AdvanceCounters.Position("", Days.NONE, definition.start(), false));
        }
    }

    private void requireReached(QualifiedName name, AdvanceCounters.Position withMargin) {
        LivePositions now = kept.get(name);
        SequenceDefinition then = dumped.get(name);
        if (now == null || then == null) {
            return;
        }
        AdvanceCounters.Position at = positions.exact(name, then, withMargin);
        long last = at.called() ? at.value() : at.value() - then.increment();
        if (CounterPositions.hasNotReached(
                        now.of(at.series(), at.day()), at, now.definition().increment())
                && now.mayIssue(at.series(), at.day(), last)) {
            kept.remove(name);
        }
    }
}
