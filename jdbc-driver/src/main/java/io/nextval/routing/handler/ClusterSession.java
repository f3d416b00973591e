package io.nextval.routing.handler;

import io.nextval.client.ClientException;
import io.nextval.client.IdWait;
import io.nextval.client.LogText;
import io.nextval.client.StartupProbe;
import io.nextval.client.sequences.SequencePosition;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/**
 * The cluster side of a wrapped connection: a lightweight Nextval session that opens on first use.
 * Its errors are translated so that a pool keeps the database connection.
 */
public final class ClusterSession {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int DRAWN_MAX = 100_000;
    private static final int OPTIONAL_SECONDS = 2;
    private static final String SEVERAL = " FROM generate_series(1, ?)";

    private final ClusterDriver driver;
    private final RoutingUrl url;
    private final SharedCluster shared;
    private final AtomicBoolean left = new AtomicBoolean();
    private final ReentrantLock opening = new ReentrantLock();
    private volatile @Nullable Connection connection;
    private volatile boolean closed;
    private volatile boolean readOnly;
    private volatile int networkTimeoutMillis = -1;

    public ClusterSession(ClusterDriver driver, RoutingUrl url) {
        this.driver = driver;
        this.url = url;
        this.shared = SharedCluster.join(driver, url);
    }

    /** Runs calls that draw with this text, while the thread holds its database connection. */
    <T, E extends Throwable> T drawing(String text, IdWait.Calls<T, E> calls) throws E {
        return IdWait.run(List.of(shared, text), calls);
    }

    @Nullable String outage() {
        return shared.outage();
    }

    @Nullable String outageShownBy(SQLException error) {
        return shared.outageShownBy(error);
    }

    /** Returns how long a query of an application's start may wait; 0 for no limit. */
    int patienceSeconds() {
        return shared.isRemote() ? StartupProbe.PATIENCE_SECONDS : 0;
    }

    Set<Object> claims() {
        return shared.claims();
    }

    void drew(GlobalName sequence) {
        shared.drawn().add(sequence);
    }

    /**
     * Returns the position of a sequence, for a check before its first draw; null if the sequence
     * is missing. In an outage, this fails as the draw would. But if the JVM may hold values of the
     * sequence, the draw needs no cluster, so this gives up soon.
     */
    @Nullable SequencePosition position(GlobalName sequence, Interruptible by) throws SQLException {
        boolean optional = shared.drawn().contains(sequence);
        try {
            SequencePosition position = askPosition(sequence, optional, by);
            if (SequencePosition.STALE.equals(position) && !optional) {
                awaitQuorum(sequence, by);
                position = askPosition(sequence, false, by);
            }
            if (!SequencePosition.STALE.equals(position)) {
                return position;
            }
            LOG.info(
                    LogText.oneLine("cannot check the sequence " + sequence + " without a quorum"));
            return SequencePosition.UNKNOWN;
        } catch (SQLException e) {
            boolean waited =
                    ClientException.unanswered(e) != null || "57014".equals(e.getSQLState());
            if (waited && !optional) {
                throw RoutingErrors.ofCluster(e);
            }
            LOG.info(LogText.oneLine("cannot check the sequence " + sequence + ": " + e));
            return SequencePosition.UNKNOWN;
        }
    }

    private void awaitQuorum(GlobalName sequence, Interruptible by) throws SQLException {
        try {
            execute(SequencePosition.awaitingQuorum(sequence.quoted()), by);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith("42")) {
                throw e;
            }
        }
    }

    private @Nullable SequencePosition askPosition(
            GlobalName sequence, boolean optional, Interruptible by) throws SQLException {
        return drawing(SequencePosition.QUERY, () -> queryPosition(sequence, optional, by))
                .orElse(null);
    }

    private Optional<SequencePosition> queryPosition(
            GlobalName sequence, boolean optional, Interruptible by) throws SQLException {
        try (PreparedStatement query =
                by.started(open().prepareStatement(SequencePosition.QUERY))) {
            if (optional) {
                query.setQueryTimeout(OPTIONAL_SECONDS);
            }
            return Optional.ofNullable(
                    SequencePosition.read(query, sequence.schema(), sequence.name()));
        } finally {
            by.ended();
        }
    }

    /** Runs a command that a draw depends on. */
    void execute(String sql, Interruptible by) throws SQLException {
        try (PreparedStatement statement = by.started(open().prepareStatement(sql))) {
            boolean unused = drawing(sql, statement::execute);
        } catch (SQLException e) {
            throw RoutingErrors.ofCluster(e);
        } finally {
            by.ended();
        }
    }

    Connection open() throws SQLException {
        Connection known = connection;
        if (known != null && !closed) {
            return known;
        }
        opening.lock();
        try {
            known = connection;
            if (known == null && !closed) {
                known = connect();
                connection = known;
            }
            if (known == null || closed) { // another thread may have closed it meanwhile
                close();
                throw RoutingErrors.closed();
            }
            return known;
        } finally {
            opening.unlock();
        }
    }

    private Connection connect() throws SQLException {
        try {
            Connection opened =
                    driver.connect(url.clusterUrl(), url.clusterProperties(), url.owner());
            shared.keepTheClient();
            if (readOnly) {
                opened.setReadOnly(true);
            }
            if (networkTimeoutMillis >= 0) {
                opened.setNetworkTimeout(Runnable::run, networkTimeoutMillis);
            }
            return opened;
        } catch (SQLException e) {
            throw RoutingErrors.ofCluster(e);
        }
    }

    /**
     * Draws {@code count} numbers, in one round trip per 100,000. For a reserve, it uses the
     * statement that is already compiled, because compiling fails during an outage.
     */
    long[] next(GlobalName sequence, int count, DrawingStatement by) throws SQLException {
        String one = "SELECT nextval(" + sequence.literal() + ')';
        return drawing(one, () -> next(one, count, isOneByOne(sequence, one, count), by));
    }

    private boolean isOneByOne(GlobalName sequence, String one, int count) throws SQLException {
        return driver.servesFromReserve(open(), sequence, one)
                || (count == 1 && !driver.servesFromReserve(open(), sequence, one + SEVERAL));
    }

    private long[] next(String one, int count, boolean oneByOne, DrawingStatement by)
            throws SQLException {
        long[] numbers = new long[count];
        int done = 0;
        while (done < count) {
            int piece = Math.min(count - done, DRAWN_MAX);
            String sql = oneByOne ? one : one + SEVERAL;
            try (PreparedStatement statement = by.started(open().prepareStatement(sql))) {
                if (!oneByOne) {
                    statement.setInt(1, piece);
                }
                try (ResultSet rows = statement.executeQuery()) {
                    by.warned(statement.getWarnings());
                    while (rows.next()) {
                        numbers[done++] = rows.getLong(1);
                    }
                }
            } catch (SQLException e) {
                throw RoutingErrors.ofCluster(e);
            } finally {
                by.ended();
            }
        }
        return numbers;
    }

    long current(GlobalName sequence) throws SQLException {
        String sql = "SELECT currval(" + sequence.literal() + ')';
        try (PreparedStatement statement = open().prepareStatement(sql);
                ResultSet rows = statement.executeQuery()) {
            rows.next();
            return rows.getLong(1);
        } catch (SQLException e) {
            throw RoutingErrors.ofCluster(e);
        }
    }

    void setReadOnly(boolean on) throws SQLException {
        readOnly = on;
        Connection known = connection;
        if (known != null) {
            known.setReadOnly(on);
        }
    }

    void setNetworkTimeout(int millis) throws SQLException {
        networkTimeoutMillis = millis;
        Connection known = connection;
        if (known != null) {
            known.setNetworkTimeout(Runnable::run, millis);
        }
    }

    /** Discards the session's sequence state, after a DISCARD in the database. */
    void discard() throws SQLException {
        Connection known = connection;
        if (known != null) {
            driver.forgetDraws(known);
        }
    }

    private void end() throws SQLException {
        closed = true;
        if (!left.getAndSet(true)) {
            shared.leave();
        }
    }

    void close() throws SQLException {
        end();
        Connection known = connection;
        if (known != null) {
            known.close();
        }
    }

    void abort(Executor executor) throws SQLException {
        end();
        Connection known = connection;
        if (known != null) {
            known.abort(executor);
        }
    }
}
