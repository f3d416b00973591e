package io.nextval.routing.database;

import static java.util.Objects.requireNonNull;

import io.nextval.client.LogText;
import io.nextval.client.Threads;
import io.nextval.routing.database.LocalDraws.Column;
import io.nextval.routing.text.Hints;
import io.nextval.routing.text.Router;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Reports the two ways in which numbers bypass {@code nextval.sequences}: a column that the
 * database fills from a listed sequence, and an entry that matches no sequence of the cluster. Each
 * connection has an instance. A finding is reported once for a URL, to the log and as a warning of
 * the connection that found it. A check that fails never fails the application. Thread-safe.
 */
public final class ListCheck {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");

    private static final int URLS_MAX = 1_000;
    private static final int REPORTED_MAX = 10_000;
    private static final int SEQUENCES_MAX = 100_000;
    private static final int SHOWN_MAX = 10;
    private static final int TIMEOUT_SECONDS = 5;

    /** How long the first connection waits for the cluster. A later answer is still reported. */
    private static final int WAIT_SECONDS = 2;

    /** After this time, a new connection checks again, for migrations that took another URL. */
    private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** By the hash codes of the URLs, because those may contain passwords. */
    private static final Map<Integer, Progress> BY_URL = new ConcurrentHashMap<>();

    /** What the connections of one URL share. */
    private static final class Progress {
        final Set<String> reported = ConcurrentHashMap.newKeySet();
        final AtomicLong dueNanos = new AtomicLong(System.nanoTime());
        final AtomicBoolean connected = new AtomicBoolean();
        final AtomicBoolean drewLocally = new AtomicBoolean();
        volatile boolean readsCatalog;
        volatile boolean entriesChecked;

        Progress(boolean direct) {
            readsCatalog = direct; // another wrapper must prove it
        }
    }

    private final ClusterDriver driver;
    private final RoutingUrl url;
    private final Router router;
    private final Connection database;
    private final Progress progress;
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch columnsChecked = new CountDownLatch(0);

    public ListCheck(ClusterDriver driver, RoutingUrl url, Router router, Connection database) {
        this.driver = driver;
        this.url = url;
        this.router = router;
        this.database = database;
        if (BY_URL.size() >= URLS_MAX) {
            BY_URL.clear();
        }
        int key =
                List.of(url.realUrl(), url.clusterUrl(), url.schema(), url.sequences()).hashCode();
        this.progress = BY_URL.computeIfAbsent(key, unseen -> new Progress(isDirect()));
    }

    /** Opens a connection to the database. */
    public interface Opener {
        Connection open() throws SQLException;
    }

    private boolean isDirect() {
        return router.vendor() == router.naming();
    }

    /**
     * Returns whether the database has accepted the driver's query of its catalog. If not, further
     * queries could harm the application's transaction.
     */
    public boolean readsCatalog() {
        return progress.readsCatalog;
    }

    /**
     * Runs the checks that are due, before the application gets the connection.
     *
     * @param another is used behind another wrapper, which might keep resources for a connection
     */
    public void connected(Opener another) {
        long due = progress.dueNanos.get();
        long now = System.nanoTime();
        if (now - due < 0 || !progress.dueNanos.compareAndSet(due, now + AGAIN_NANOS)) {
            return;
        }
        checkColumnsAtConnect(another);
        CountDownLatch done = checkEntriesLater(false);
        try {
            if (!progress.connected.getAndSet(true)
                    && !(done.await(WAIT_SECONDS, TimeUnit.SECONDS)
                            && columnsChecked.await(WAIT_SECONDS, TimeUnit.SECONDS))) {
                LOG.fine("the check of nextval.sequences continues in the background");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether {@link #checkColumns} should follow this statement. */
    public boolean isAffectedBy(String sql) {
        return router.vendor() == Vendor.POSTGRESQL
                && progress.readsCatalog
                && Hints.mayGiveColumnsASequence(sql);
    }

    /** Checks the columns in the middle of the application's work, and keeps its transaction. */
    public void checkColumns() {
        try {
            reportColumns(
                    requireNonNull(
                            Savepoints.around(
                                    database, () -> LocalDraws.find(database, router, 0))));
        } catch (SQLException | RuntimeException e) {
            LOG.log(Level.FINE, "cannot read the column defaults of the database", e);
        }
    }

    /** Returns the columns that the database fills from listed sequences, if it shows them. */
    public List<Column> columns() throws SQLException {
        return readsCatalog() ? LocalDraws.find(database, router, timeoutSeconds()) : List.of();
    }

    /** Returns the sequences and columns that have ranges, and keeps the transaction. */
    public Set<String> namesWithRanges() {
        try {
            if (router.vendor() == Vendor.POSTGRESQL && readsCatalog()) {
                return requireNonNull(
                        Savepoints.around(database, () -> LocalRanges.names(database)));
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(Level.FINE, "cannot read the ranges of the database", e);
        }
        return Set.of();
    }

    /** H2 would keep a timeout for all later statements of the connection. */
    private int timeoutSeconds() {
        return router.vendor() == Vendor.H2 ? 0 : TIMEOUT_SECONDS;
    }

    private void checkColumnsAtConnect(Opener another) {
        try (Connection own = isDirect() ? null : another.open()) {
            Connection asked = own == null ? database : own;
            try {
                reportColumns(LocalDraws.find(asked, router, timeoutSeconds()));
                progress.readsCatalog = true;
            } finally {
                if (!asked.getAutoCommit()) {
                    asked.rollback();
                }
            }
        } catch (SQLException | RuntimeException e) {
            progress.readsCatalog = false;
            LOG.info(
                    LogText.oneLine(
                            "cannot check whether the database draws from listed sequences itself: "
                                    + e));
        }
    }

    /**
     * The entry {@code *} also matches the sequence of each identity column that is meant to stay
     * local. Such a column is reported only if the cluster has a sequence of that name.
     */
    private void reportColumns(List<Column> columns) {
        Map<Boolean, List<Column>> named =
                columns.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each -> router.listed().singlesOut(each.sequence())));
        reportFilled(requireNonNull(named.get(true)));
        List<Column> others = requireNonNull(named.get(false));
        if (!others.isEmpty()) {
            columnsChecked =
                    inBackground(
                            () -> {
                                Set<GlobalName> global = Set.copyOf(sequences());
                                reportFilled(
                                        others.stream()
                                                .filter(each -> global.contains(each.sequence()))
                                                .toList());
                            });
        }
    }

    private void reportFilled(List<Column> columns) {
        report(
                "DUPLICATE NUMBERS ARE POSSIBLE: the database fills these columns from its own sequences, although nextval.sequences lists them: ",
                columns.stream().map(Column::toString).toList(),
                ". Make every INSERT set the column from the global sequence (in Hibernate, use @NextvalSequence instead of IDENTITY), and only then disable the database's sequence; see docs/develop/wrapping-driver.md#a-sequence-that-the-database-still-has. If the numbers need not be global, take the sequence out of nextval.sequences; if that is *, drop the sequence on the cluster, and remove its cap in each database");
    }

    /** Notes a draw from a local sequence, which a misspelled entry may have been meant for. */
    public void drewLocally() {
        if (!progress.drewLocally.get() && !progress.drewLocally.getAndSet(true)) {
            checkEntriesLater(true);
        }
    }

    /** Asks on another thread, because an outage must not hold up the database's statements. */
    private CountDownLatch checkEntriesLater(boolean evenIfEmpty) {
        if (progress.entriesChecked || router.listed().unmatched(List.of()).isEmpty()) {
            return new CountDownLatch(0);
        }
        return inBackground(() -> checkEntries(evenIfEmpty));
    }

    private interface ClusterCheck {
        void run() throws SQLException;
    }

    private static CountDownLatch inBackground(ClusterCheck check) {
        CountDownLatch done = new CountDownLatch(1);
        Threads.execute(
                "nextval-list-check",
                () -> {
                    try {
                        check.run();
                    } catch (SQLException e) {
                        LOG.log(Level.FINE, "cannot list the sequences of the cluster", e);
                    } finally {
                        done.countDown();
                    }
                });
        return done;
    }

    /** If the cluster has no sequences yet, a migration is probably about to create them. */
    private void checkEntries(boolean evenIfEmpty) throws SQLException {
        List<GlobalName> sequences = sequences();
        if (sequences.isEmpty() && !evenIfEmpty) {
            return;
        }
        progress.entriesChecked = true;
        if (sequences.size() < SEQUENCES_MAX) {
            report(
                    "these entries of nextval.sequences match no sequence of the cluster: ",
                    router.listed().unmatched(sequences),
                    ". If an entry is misspelled, the database draws from its own sequence, and other databases can get the same numbers. Correct the entry, or create or import the sequence");
        }
    }

    private List<GlobalName> sequences() throws SQLException {
        boolean oneSchema = !router.listed().hasSchemas();
        String sql =
                "SELECT \"schema\", name FROM nextval.sequences"
                        + (oneSchema ? " WHERE \"schema\" = ?" : "");
        List<GlobalName> sequences = new ArrayList<>();
        try (Connection cluster =
                        driver.connect(url.clusterUrl(), url.clusterProperties(), url.owner());
                PreparedStatement query = cluster.prepareStatement(sql)) {
            query.setMaxRows(SEQUENCES_MAX);
            if (oneSchema) {
                query.setString(1, router.listed().clusterSchema());
            }
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    sequences.add(new GlobalName(rows.getString(1), rows.getString(2)));
                }
            }
        }
        return sequences;
    }

    private void report(String before, List<String> findings, String after) {
        List<String> unseen = new ArrayList<>();
        for (String each : findings) {
            if (progress.reported.size() < REPORTED_MAX && progress.reported.add(each)) {
                unseen.add(each);
            }
        }
        if (unseen.isEmpty()) {
            return;
        }
        int shown = Math.min(unseen.size(), SHOWN_MAX);
        String more = unseen.size() > shown ? " and " + (unseen.size() - shown) + " more" : "";
        String text = before + String.join(", ", unseen.subList(0, shown)) + more + after;
        warnings.add(text);
        LOG.severe(LogText.oneLine(text));
    }

    /** Returns a chain of this connection's findings, followed by the database's warnings. */
    public @Nullable SQLWarning before(@Nullable SQLWarning ofDatabase) {
        SQLWarning chain = ofDatabase;
        List<String> texts = List.copyOf(warnings);
        for (int i = texts.size() - 1; i >= 0; i--) {
            SQLWarning own = new SQLWarning(texts.get(i), "01000");
            if (chain != null) {
                own.setNextWarning(chain);
            }
            chain = own;
        }
        return chain;
    }

    public void clearWarnings() {
        warnings.clear();
    }
}
