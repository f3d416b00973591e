package io.nextval.server.cli.console;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A cache of sequence names and node ids for completion. They are fetched on demand over a separate
 * connection, and kept for a few seconds. A caller waits only briefly; a late result is available
 * to the next call.
 */
public final class KnownNames implements AutoCloseable {
    /** The longest time for which completion may block typing. */
    private static final long WAIT_MILLIS = 300;

    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int NAMES_MAX = 1_000;
    private static final int TIMEOUT_SECONDS = 5;

    private static final String NODES = "SELECT id FROM nextval.nodes ORDER BY 1";

    private static final String SEQUENCES =
            "SELECT schemaname, sequencename FROM pg_sequences WHERE ";

    private static final String FIRST = " ORDER BY 1, 2 LIMIT " + NAMES_MAX;

    /** Names outside the schema "public" begin with their schema. */
    private static final String BEGUN =
            "(schemaname = 'public' AND sequencename LIKE ? ESCAPE '"
                    + NamePattern.ESCAPE
                    + "' OR schemaname <> 'public' AND schemaname LIKE ? ESCAPE '"
                    + NamePattern.ESCAPE
                    + "')";

    private final Target target;
    private final ExecutorService worker;
    private @Nullable Connection connection;
    private volatile List<String> known = List.of();
    private volatile List<String> nodes = List.of();
    private volatile long knownAt;
    private volatile boolean asked;

    /** The prefix by which the cached names were filtered; empty if they were not. */
    private volatile String begun = "";

    private CompletableFuture<Void> fetch = CompletableFuture.completedFuture(null);

    public KnownNames(Target target) {
        this.target = target;
        this.worker = Executors.newSingleThreadExecutor(DaemonThreads.named("nextval-sql-names"));
    }

    /**
     * Returns the sequence names, schema-qualified outside "public". If there are too many, returns
     * only the first ones that start with {@code typed}.
     */
    public List<String> get(String typed) {
        await(typed);
        return known;
    }

    /** Returns the node ids, quoted where necessary. */
    public List<String> nodes() {
        await("");
        return nodes;
    }

    private void await(String typed) {
        boolean missing = known.size() >= NAMES_MAX || !typed.startsWith(begun);
        if (fetch.isDone()
                && (!asked
                        || System.nanoTime() - knownAt > KEEP_NANOS
                        || (missing && !typed.equals(begun)))) {
            asked = true;
            fetch = CompletableFuture.runAsync(() -> refresh(typed), worker);
        }
        try {
            fetch.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // Completion uses the previous names, if there are any.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Invalidates the cache, because a statement may have changed the names. */
    public void forget() {
        asked = false;
    }

    private void refresh(String typed) {
        try {
            Connection open = connection;
            if (open == null) {
                open = target.connect();
                connection = open;
            }
            List<String> names = names(open, new NamePattern("", ""));
            if (names.size() >= NAMES_MAX && !typed.isEmpty()) {
                names = names(open, NamePattern.parse(typed + "*"));
                begun = typed;
            } else {
                begun = "";
            }
            known = names;
            try (Statement statement = open.createStatement()) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
                nodes = nodes(statement);
            }
        } catch (SQLException | IllegalArgumentException e) {
            // Completion stays silent; the statement will report the error.
        }
        knownAt = System.nanoTime();
    }

    private static List<String> names(Connection open, NamePattern wanted) throws SQLException {
        boolean begun = wanted.schema().isEmpty() && !wanted.name().isEmpty();
        String condition = begun ? BEGUN : wanted.condition("schemaname", "sequencename");
        List<String> parameters =
                begun ? List.of(wanted.name(), wanted.name()) : wanted.parameters();
        List<String> names = new ArrayList<>();
        try (PreparedStatement statement = open.prepareStatement(SEQUENCES + condition + FIRST)) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            Jdbc.bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    String schema = rows.getString(1);
                    String name = quoted(rows.getString(2));
                    names.add(schema.equals("public") ? name : quoted(schema) + "." + name);
                }
            }
        }
        return List.copyOf(names);
    }

    private static List<String> nodes(Statement statement) throws SQLException {
        List<String> ids = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(NODES)) {
            while (rows.next()) {
                ids.add(quoted(rows.getString(1)));
            }
        }
        return List.copyOf(ids);
    }

    private static String quoted(String name) {
        return name.matches("[a-z_][a-z0-9_$]*") ? name : SqlQuotes.identifier(name);
    }

    @Override
    public void close() {
        worker.execute(this::disconnect);
        worker.shutdown();
    }

    private void disconnect() {
        Connection open = connection;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                // The connection closes when the process exits.
            }
        }
    }
}
