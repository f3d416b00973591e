package io.nextval.server.endpoint.postgres;

import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Whether this node presents itself as a standby, so that a client that asks for a primary tries
 * its next host. Thread-safe.
 *
 * <p>The node is a standby while none of its groups has had a leader for longer than an election
 * takes. One group does not suffice: it usually lacks its leader on every node, and clients would
 * find no primary for the other groups either.
 *
 * <p>A standby only answers the questions by which clients choose a host. It refuses nothing and
 * changes no setting, so a session that logs in during an outage draws numbers after it.
 */
final class Standby implements AutoCloseable {

    private static final long SAMPLE_MILLIS = 250;

    /**
     * Four seconds, which exceed the election timeout. Samples are counted instead of time, because
     * a pause of this process says nothing about the leaders.
     */
    static final int LEADERLESS_SAMPLES = 16;

    private static final Pattern READ_ONLY =
            probe(
                    "show\\s+transaction_read_only|select\\s+(pg_catalog\\.)?"
                            + "current_setting\\s*\\(\\s*'transaction_read_only'\\s*\\)");
    private static final Pattern IN_RECOVERY =
            probe("select\\s+(pg_catalog\\.)?pg_is_in_recovery\\s*\\(\\s*\\)");

    private final BooleanSupplier anyLeader;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("standby"));

    /** Written by one thread. */
    private volatile int leaderless;

    /**
     * @param anyLeader whether this node has lately heard from the leader of any group
     */
    Standby(BooleanSupplier anyLeader) {
        this.anyLeader = anyLeader;
    }

    private static Pattern probe(String statement) {
        return Pattern.compile(
                "\\s*(" + statement + ")(\\s+as\\s+\\w+)?\\s*", Pattern.CASE_INSENSITIVE);
    }

    void start() {
        Periodic.withDelay(thread, "standby check", 0, SAMPLE_MILLIS, this::sample);
    }

    void sample() {
        leaderless = anyLeader.getAsBoolean() ? 0 : Math.min(leaderless + 1, LEADERLESS_SAMPLES);
    }

    boolean isOn() {
        return leaderless == LEADERLESS_SAMPLES;
    }

    /**
     * Returns the row that replaces the statement's own, or null unless the statement asks a
     * standby for its role. The cluster cannot answer that, because any node may run a query.
     */
    @Nullable List<@Nullable Object> answer(String sql) {
        if (!isOn()) {
            return null;
        } else if (READ_ONLY.matcher(sql).matches()) {
            return List.of("on");
        }
        return IN_RECOVERY.matcher(sql).matches() ? List.of(true) : null;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
