package io.nextval.client;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Tells the steps of an application's start whether the cluster has an outage, so that they can
 * postpone their queries. All steps together wait once, for a few seconds. Thread-safe.
 *
 * <p>An outage means that no node answers, or that those that answer have no quorum. After a {@link
 * WrongSetting} or any other error, the steps run, and fail the start.
 */
public final class StartupProbe {
    /** A lost leader is replaced within this time. */
    public static final int PATIENCE_SECONDS = 4;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);

    /** How long the result of a probe holds. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Needs every group, as the queries of a start do. */
    private static final String QUERY = "SELECT count(*) FROM information_schema.sequences";

    private static final Logger LOG = Logger.getLogger("io.nextval.startup");
    private static final ThreadLocal<@Nullable StartupProbe> OF_THREAD = new ThreadLocal<>();

    /**
     * @param error null if the cluster has answered
     */
    private record Outcome(@Nullable Exception error, long nanos) {}

    private final Callable<Connection> cluster;
    private volatile BooleanSupplier hasMetWrongSetting = () -> false;
    private @Nullable CompletableFuture<Outcome> latest;
    private long begunNanos;

    public StartupProbe(Callable<Connection> cluster) {
        this.cluster = cluster;
    }

    /**
     * If this thread runs a probe, lets the probe learn at once that a host has rejected the
     * settings. The attempt to connect reports that only after its other hosts have timed out.
     */
    public static void connecting(BooleanSupplier hasMetWrongSetting) {
        StartupProbe probe = OF_THREAD.get();
        if (probe != null) {
            probe.hasMetWrongSetting = hasMetWrongSetting;
        }
    }

    /** Returns whether this thread connects for the start of an application. */
    public static boolean isUnderWay() {
        return OF_THREAD.get() != null;
    }

    /** Connects in the background, and logs the result. */
    public void connectAndLog() {
        var unused = probe().thenAccept(outcome -> log(outcome.error()));
    }

    /** Returns the reason for the cluster's outage; null if it has none. */
    public @Nullable String outage() {
        CompletableFuture<Outcome> probe;
        long left;
        synchronized (this) {
            probe = probe();
            left = begunNanos + PATIENCE_NANOS - System.nanoTime();
        }
        if (!Deadline.after(left).await(probe)) {
            return hasMetWrongSetting.getAsBoolean()
                    ? null
                    : "it has not answered within " + PATIENCE_NANOS / 1_000_000 + " ms";
        }
        Exception error = probe.join().error();
        return error != null && isOutage(error) ? error.getMessage() : null;
    }

    /**
     * Returns the reason for an outage that a step's own query has met, and spares the next steps
     * their wait; null for any other error. The quorum may have been lost just after a probe.
     */
    public synchronized @Nullable String outageShownBy(SQLException error) {
        if (!isOutage(error)) {
            return null;
        }
        latest = CompletableFuture.completedFuture(new Outcome(error, System.nanoTime()));
        return error.getMessage();
    }

    /** Starts a probe, unless one is running or has just ended. */
    private synchronized CompletableFuture<Outcome> probe() {
        if (latest == null
                || (latest.isDone() && System.nanoTime() - latest.join().nanos() > VALID_NANOS)) {
            CompletableFuture<Outcome> next = new CompletableFuture<>();
            Threads.execute(
                    "nextval-startup-probe",
                    () -> next.complete(new Outcome(ask(), System.nanoTime())));
            latest = next;
            begunNanos = System.nanoTime();
        }
        return requireNonNull(latest);
    }

    private @Nullable Exception ask() {
        OF_THREAD.set(this);
        try (Connection connection = cluster.call();
                Statement statement = connection.createStatement()) {
            statement.execute(QUERY);
            return null;
        } catch (Exception e) {
            return e;
        } finally {
            OF_THREAD.remove();
        }
    }

    private static boolean isOutage(Exception error) {
        // A data source may use another copy of the driver, which has only the SQLSTATE in common.
        boolean unanswered =
                ClientException.unanswered(error) != null
                        || error instanceof SQLTimeoutException
                        || (error instanceof SQLException sql
                                && ClientException.isNoAnswer(String.valueOf(sql.getSQLState())));
        return unanswered && !WrongSetting.hasCaused(error);
    }

    private static void log(@Nullable Exception error) {
        if (error == null) {
            LOG.info("connected to the Nextval cluster");
        } else if (WrongSetting.hasCaused(error)) {
            write(Level.SEVERE, "a setting of the Nextval cluster is wrong; correct it", error);
        } else if (isOutage(error)) {
            write(Level.WARNING, "the Nextval cluster is unavailable", error);
        } else if (!(error instanceof SQLException sql && "08003".equals(sql.getSQLState()))) {
            write(Level.WARNING, "cannot check the connection to the Nextval cluster", error);
        }
    }

    private static void write(Level level, String problem, Exception error) {
        LOG.log(level, LogText.oneLine(problem + ". The error: " + error.getMessage()));
    }
}
