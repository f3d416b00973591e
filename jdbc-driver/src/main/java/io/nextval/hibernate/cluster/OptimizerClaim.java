package io.nextval.hibernate.cluster;

import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.numbering.SequenceName;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.OptimizerList;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Tells the cluster with which optimizer the application uses a sequence. The cluster refuses one
 * that would repeat ids. Thread-safe.
 */
public final class OptimizerClaim {
    private static final String REPLACE = "nextval.replaceOptimizer";
    public static final String OVERLAP = "23P01";

    /** The answers of a cluster that has no room for the record. */
    private static final Set<String> UNRECORDED = Set.of("53200", "54000");

    /** To skip more values than this takes {@code advance}, and so the privilege UPDATE. */
    private static final BigInteger DRAWN_MAX = BigInteger.valueOf(1_000);

    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    private final IdOptimizer optimizer;
    private final List<IdOptimizer> stopped;
    private volatile boolean warned;

    /** Creates a claim, which may replace the optimizers that are known to have stopped. */
    public OptimizerClaim(IdOptimizer optimizer, List<IdOptimizer> stopped) {
        this.optimizer = optimizer;
        this.stopped = stopped;
    }

    /** Returns the optimizers that, according to the settings, no application uses any more. */
    public static List<IdOptimizer> stopped(Map<String, Object> settings) {
        Object value = settings.get(REPLACE);
        try {
            return value == null ? List.of() : IdOptimizer.parseAll(value.toString());
        } catch (IllegalArgumentException e) {
            throw ClusterErrors.setting(REPLACE + ": " + e.getMessage());
        }
    }

    public static boolean isRefusal(SQLException e) {
        return OVERLAP.equals(e.getSQLState());
    }

    public IdOptimizer optimizer() {
        return optimizer;
    }

    /**
     * Returns the increment for which the cluster has accepted this claim from another entity or
     * tenant, without its sign; 0 unless their reserve has a value. Does not ask the cluster.
     */
    public long reservedIncrement(Connection cluster, SequenceName sequence) throws SQLException {
        if (!cluster.isWrapperFor(NextvalConnection.class)) {
            return 0;
        }
        NextvalConnection own = cluster.unwrap(NextvalConnection.class);
        return own.session()
                .reservedIncrement(
                        own.client(), sequence.schema(), sequence.name(), optimizer.toString());
    }

    /** Returns whether the sequence's increment is too small for the optimizer. */
    public boolean exceedsIncrement(Connection cluster, SequenceName sequence, int timeoutSeconds)
            throws SQLException {
        State state = state(cluster, sequence, timeoutSeconds);
        return state != null && optimizer.repeatsItself(state.increment());
    }

    /**
     * Runs at startup, when the application may still turn out to be a reader. So this only warns
     * of a claim that the cluster would refuse, and claims only if the settings ask for a
     * replacement.
     */
    public void preview(Connection cluster, SequenceName sequence, int timeoutSeconds)
            throws SQLException {
        State state = state(cluster, sequence, timeoutSeconds);
        if (state == null) {
            return;
        }
        List<IdOptimizer> former = state.list().overlapping(optimizer, state.increment());
        if (!mayReplace(former, state)) {
            LOGGER.warning(
                    "this application will fail with 23P01 if it generates an id from sequence %s: its optimizer %s would repeat ids, given the increment %s and the recorded optimizers [%s]; see \"Optimizers of @SequenceGenerator\" in the manual"
                            .formatted(
                                    sequence,
                                    optimizer,
                                    state.increment(),
                                    IdOptimizer.text(state.list().optimizers())));
        } else if (former.stream().anyMatch(stopped::contains)) {
            send(cluster, sequence, timeoutSeconds);
        }
    }

    /** Returns whether the optimizer fits the sequence once those that have stopped are removed. */
    private boolean mayReplace(List<IdOptimizer> former, State state) {
        List<IdOptimizer> obsolete = state.list().obsolete(state.increment());
        return !optimizer.repeatsItself(state.increment())
                && former.stream()
                        .allMatch(each -> stopped.contains(each) || obsolete.contains(each));
    }

    /**
     * Records the optimizer. If the cluster cannot keep records, this only logs a warning.
     *
     * @param timeoutSeconds the limit for each statement, or 0 for that of the connection
     * @throws SQLException 23P01 if the optimizer would repeat ids
     */
    public void send(Connection cluster, SequenceName sequence, int timeoutSeconds)
            throws SQLException {
        String add = "ALTER SEQUENCE " + sequence.sql() + " ADD OPTIMIZER '" + optimizer + '\'';
        // A claim is repeated, and must not discard the reserve. A replacement needs fresh values.
        GeneratorDraw strict = GeneratorDraw.withoutReserve();
        try (strict;
                Statement statement = cluster.createStatement()) {
            statement.setQueryTimeout(timeoutSeconds);
            try {
                statement.execute(add);
            } catch (SQLException e) {
                if (UNRECORDED.contains(String.valueOf(e.getSQLState()))) {
                    warn(sequence, e);
                } else if (isRefusal(e)) {
                    statement.execute(add + replacement(statement, sequence));
                } else {
                    throw e;
                }
            }
        }
    }

    private void warn(SequenceName sequence, SQLException cause) {
        LOGGER.log(
                warned || optimizer.equals(IdOptimizer.NONE) ? Level.FINE : Level.WARNING,
                "the Nextval cluster could not record that sequence {0} is used with the optimizer {1}, so make sure that all its applications use that one: {2}",
                new Object[] {sequence, optimizer, cause.getMessage()});
        warned = true;
    }

    /**
     * Moves the sequence past the ids of the stopped or obsolete optimizers, and returns the clause
     * that removes them. The move comes first, because other instances start to draw as soon as the
     * record has changed. Does nothing if another optimizer is in the way too.
     */
    private String replacement(Statement statement, SequenceName sequence) throws SQLException {
        State state = state(statement.getConnection(), sequence, statement.getQueryTimeout());
        if (state == null) {
            return "";
        }
        List<IdOptimizer> former = state.list().overlapping(optimizer, state.increment());
        if (former.isEmpty() || !mayReplace(former, state)) {
            return "";
        }
        Long known = state.last();
        long last = known == null ? draw(statement, sequence) : known;
        BigInteger count = BigInteger.ZERO;
        for (IdOptimizer each : former) {
            count = count.max(optimizer.valuesToSkip(each, last, state.increment()));
        }
        BigInteger step = BigInteger.valueOf(state.increment());
        BigInteger target = BigInteger.valueOf(last).add(count.multiply(step));
        if (count.compareTo(DRAWN_MAX) > 0) {
            statement.execute("SELECT advance(" + sequence.literal() + ", " + target + ')');
        }
        drawUpTo(statement, sequence, target, step.signum());
        return " INSTEAD OF '" + IdOptimizer.text(former) + '\'';
    }

    /** Also uses up the older values that this JVM has cached. Ends if the sequence cycles. */
    private static void drawUpTo(
            Statement statement, SequenceName sequence, BigInteger target, int direction)
            throws SQLException {
        long drawn = draw(statement, sequence);
        while (target.compareTo(BigInteger.valueOf(drawn)) * direction > 0) {
            long next = draw(statement, sequence);
            if (Long.compare(next, drawn) * direction <= 0) {
                return;
            }
            drawn = next;
        }
    }

    private static long draw(Statement statement, SequenceName sequence) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT nextval(" + sequence.literal() + ')')) {
            row.next();
            return row.getLong(1);
        }
    }

    private record State(OptimizerList list, long increment, @Nullable Long last) {}

    private static @Nullable State state(
            Connection cluster, SequenceName sequence, int timeoutSeconds) throws SQLException {
        try (PreparedStatement query =
                cluster.prepareStatement(
                        "SELECT comment, increment, last_value FROM nextval.sequences"
                                + " WHERE \"schema\" = ? AND name = ?")) {
            query.setQueryTimeout(timeoutSeconds);
            for (String schema : sequence.schemas(cluster)) {
                query.setString(1, schema);
                query.setString(2, sequence.name());
                try (ResultSet row = query.executeQuery()) {
                    if (row.next()) {
                        return new State(
                                OptimizerList.of(row.getString(1)),
                                row.getLong(2),
                                row.getObject(3, Long.class));
                    }
                }
            }
        }
        return null;
    }
}
