package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Round.Mode;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.cli.service.StatusPort;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Runs a {@link Round} again and again, until the shutdown. One thread, and the status port's. */
public final class RangeService {
    private static final Logger LOG = LoggerFactory.getLogger("io.nextval.ranges");

    /** Between two readings of the id columns, only the sequences are read. */
    private static final Duration FULL_READING = Duration.ofMinutes(5);

    private static final long POLL_MILLIS = 1_000;

    private final Supplier<List<IdSection>> files;
    private final Supplier<Connection> connector;
    private final @Nullable Duration delayMax;
    private final Shutdown shutdown;
    private final RangeMetrics metrics = new RangeMetrics();
    private final Map<QualifiedName, Reading> readings = new HashMap<>();
    private final Map<Member, RangeRecord> spares = new HashMap<>();
    private long lastFullReading = System.nanoTime();
    private List<IdSection> sections;
    private Set<String> damage = Set.of();
    private volatile @Nullable Set<String> problems;

    /**
     * Reads the id files.
     *
     * @param files reads them again, and {@code connector} opens a connection to the cluster. Both
     *     fail with a {@link StartupException}.
     */
    public RangeService(
            Supplier<List<IdSection>> files,
            Supplier<Connection> connector,
            @Nullable Duration delayMax,
            Shutdown shutdown) {
        this.delayMax = delayMax;
        this.files = files;
        this.connector = connector;
        this.shutdown = shutdown;
        this.sections = files.get();
    }

    /**
     * Serves the ranges. A wrong setting ends it, but only in the first round, while an operator
     * watches.
     *
     * @param http the address for health and metrics; null for none
     */
    public void run(Duration interval, @Nullable HostPort http) {
        try (StatusPort port =
                http == null ? null : new StatusPort(http, this::problem, metrics::page)) {
            if (port != null) {
                LOG.info("health and metrics are at http://{}", port.address());
            }
            while (!shutdown.hasBegun()) {
                round(interval);
            }
        }
        LOG.info("stopped");
    }

    private void round(Duration interval) {
        Set<String> found = new LinkedHashSet<>();
        Set<String> reported = new LinkedHashSet<>();
        try {
            sections = files.get();
        } catch (StartupException e) {
            found.add(e.getMessage() + "; the service continues with the earlier id file");
        }
        try (Connection cluster = connect(found);
                Round round =
                        new Round(
                                Mode.WATCH,
                                delayMax,
                                spares,
                                sections,
                                cluster,
                                change -> LOG.info("{}", change),
                                text -> report(text, reported))) {
            visit(round);
            found.addAll(round.findings());
            end(round, found, reported);
            pause(round, interval);
        } catch (StartupException | SQLException e) {
            if (problems == null && e instanceof StartupException wrong) {
                throw wrong;
            }
            found.add(String.valueOf(e.getMessage()));
            end(null, found, reported);
            shutdown.awaitMillis(interval.toMillis());
        }
    }

    /** A bulk load can use the second half of a range within one interval. */
    private void pause(Round round, Duration interval) {
        long end = System.nanoTime() + interval.toNanos();
        while (!shutdown.awaitMillis(Math.min(POLL_MILLIS, interval.toMillis()))) {
            if (System.nanoTime() - end >= 0 || round.isMoveDue()) {
                return;
            }
        }
    }

    private void end(@Nullable Round ended, Set<String> found, Set<String> reported) {
        Set<String> before = problems;
        found.stream()
                .filter(problem -> before == null || !before.contains(problem))
                .forEach(problem -> LOG.warn("{}", problem));
        if (found.isEmpty() && (before == null || !before.isEmpty())) {
            LOG.info("every sequence has a range of its own");
        }
        damage = reported;
        metrics.ended(ended, found.size());
        problems = found;
    }

    private @Nullable Connection connect(Set<String> found) {
        try {
            return connector.get();
        } catch (StartupException e) {
            boolean isRefused =
                    e.getCause() instanceof SQLException cause
                            && String.valueOf(cause.getSQLState()).startsWith("28");
            if (problems == null && (isRefused || e.exitCode() == StartupException.EXIT_USAGE)) {
                throw e;
            }
            found.add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private void visit(Round round) {
        if (System.nanoTime() - lastFullReading > FULL_READING.toNanos()) {
            lastFullReading = System.nanoTime();
            readings.clear();
        }
        round.visitAll(Map.of(), readings);
        readings.clear();
        round.results().stream()
                .filter(result -> result.reading().cluster() != null)
                .forEach(result -> readings.put(result.reading().name(), result.reading()));
    }

    /** Damage that cannot be repaired yet is found in every round. */
    private void report(String text, Set<String> reported) {
        reported.add(text);
        if (!damage.contains(text)) {
            LOG.error("{}; see docs/reference/ranges.md#repeated-ids", text);
            metrics.repaired();
        }
    }

    private String problem() {
        Set<String> last = problems;
        if (last == null) {
            return "the first round has not ended";
        }
        return last.isEmpty() ? "" : "the last round has left a problem; the log has the cause";
    }
}
