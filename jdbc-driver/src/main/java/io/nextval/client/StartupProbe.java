package io.nextval.client;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tells the steps of an application's start whether the cluster can answer their queries, so that
 * they can postpone them. All steps together wait once, for a few seconds. Thread-safe.
 */
public final class StartupProbe {
    /** A lost leader is replaced within this time. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** How long the result of a probe holds. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Needs every group, as the queries of a start do. */
    private static final String QUERY = "SELECT count(*) FROM information_schema.sequences";

    private record Outcome(@Nullable String outage, long nanos) {}

    private final Callable<Connection> cluster;
    private @Nullable CompletableFuture<Outcome> latest;
    private long begunNanos;

    public StartupProbe(Callable<Connection> cluster) {
        this.cluster = cluster;
    }

    /** Starts a probe, unless one is running or has just ended. Does not wait. */
    public synchronized void start() {
        if (latest == null
                || (latest.isDone() && System.nanoTime() - latest.join().nanos() > VALID_NANOS)) {
            CompletableFuture<Outcome> next = new CompletableFuture<>();
            Threads.execute(
                    "nextval-startup-probe",
                    () -> next.complete(new Outcome(ask(), System.nanoTime())));
            latest = next;
            begunNanos = System.nanoTime();
        }
    }

    /**
     * Returns why the cluster is unavailable, or null. Any other error, such as a wrong password,
     * is left to the step, which then fails as it should.
     */
    public @Nullable String outage() {
        CompletableFuture<Outcome> probe;
        long left;
        synchronized (this) {
            start();
            probe = requireNonNull(latest);
            left = begunNanos + PATIENCE_NANOS - System.nanoTime();
        }
        return Deadline.after(left).await(probe)
                ? probe.join().outage()
                : "it has not answered within " + PATIENCE_NANOS / 1_000_000 + " ms";
    }

    private @Nullable String ask() {
        try (Connection connection = cluster.call();
                Statement statement = connection.createStatement()) {
            statement.execute(QUERY);
            return null;
        } catch (Exception e) {
            boolean badSetting =
                    e instanceof SQLNonTransientConnectionException error
                            && "08001".equals(error.getSQLState());
            return IdWait.isOutage(e) && !badSetting ? e.getMessage() : null;
        }
    }
}
