package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.Definitions;
import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.text.TextFile;
import io.nextval.sql.Parser;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Loads what {@code nextval dump} wrote into a cluster that may be in use. What is missing is made
 * as the dump says. A sequence that is there is moved on if it is behind, and keeps its options,
 * owner, privileges and comment; if its keys or accounts conflict with the dump's, it is not
 * touched. Users and schemas that are there stay as they are.
 *
 * <p>Sequences are brought side by side, each by one connection, since a cluster does many things
 * at once in little more time than one. What is no sequence waits for all that came before it.
 */
public final class DumpLoader implements AutoCloseable {
    private static final int CONNECTIONS = 16;
    private static final int UNDER_WAY_MAX = 1_000;

    private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    private final List<Connection> connections = new ArrayList<>();
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<@Nullable Outcome>> underWay = new ArrayDeque<>();
    private final List<String> schemas;
    private final ReadOptions reading;
    private final ImportOptions options;
    private final List<Outcome> outcomes = new ArrayList<>();
    private @Nullable DumpedSequence sequence;

    private final Map<QualifiedName, Outcome> imported = new ConcurrentHashMap<>();

    /** Why sequences that are here must be left alone. */
    private Map<QualifiedName, String> refusals = Map.of();

    private Map<QualifiedName, DumpedCounters> counters = Map.of();
    private final Map<QualifiedName, CounterImport> counterImports = new ConcurrentHashMap<>();

    private volatile boolean lost;

    private DumpLoader(
            Supplier<Connection> cluster,
            List<String> schemas,
            ReadOptions reading,
            ImportOptions options) {
        for (int i = 0; i < CONNECTIONS; i++) {
            connections.add(cluster.get());
        }
        idle.addAll(connections);
        this.schemas = schemas;
        this.reading = reading;
        this.options = options;
    }

    /**
     * Loads all of a dump; an error is an outcome.
     *
     * @param schemas those that are wanted; empty for all
     * @param cluster opens connections
     * @param options the margin is added to that of the dump; the cache is not used
     */
    public static List<Outcome> load(
            Path dump,
            @Nullable Charset encoding,
            List<String> schemas,
            ReadOptions reading,
            Supplier<Connection> cluster,
            ImportOptions options)
            throws IOException, SQLException {
        try (DumpLoader loader = new DumpLoader(cluster, schemas, reading, options)) {
            DumpRecords records = new DumpRecords(dump, encoding);
            loader.counters = records.counters(loader::isWanted);
            Connection first = loader.connections.get(0);
            loader.refusals = RecordCheck.refusals(records, first, loader::isWanted);
            try (BufferedReader text = TextFile.open(dump, encoding)) {
                loader.read(text);
            }
            if (!options.dryRun() && !loader.lost) {
                loader.outcomes.addAll(
                        RecordCopy.copy(records, first, loader.imported, loader.counterImports));
            }
            return loader.outcomes;
        }
    }

    private void read(BufferedReader dump) throws IOException {
        StatementReader statements = new StatementReader(dump);
        for (String sql = statements.next(); sql != null; sql = statements.next()) {
            try {
                take(parse(sql, statements), sql);
            } catch (SqlException e) {
                throw unreadable(statements, e);
            }
        }
        bringSequence();
        settle(0);
    }

    static Statement parse(String sql, StatementReader statements) throws IOException {
        try {
            return Parser.parseStored(sql);
        } catch (SqlException e) {
            throw unreadable(statements, e);
        }
    }

    private static IOException unreadable(StatementReader statements, SqlException e) {
        return new IOException(
                "the statement that ends in line "
                        + statements.lines()
                        + " cannot be read: "
                        + e.getMessage(),
                e);
    }

    /** The statements about a sequence follow the one that makes it. */
    private void take(Statement statement, String sql) throws SqlException {
        if (statement instanceof CreateSequence create) {
            bringSequence();
            sequence = new DumpedSequence(create);
        } else if (statement instanceof CreateUser create) {
            run("user " + create.name(), create.name(), sql);
        } else if (statement instanceof CreateSchema create) {
            if (isWanted(create.name())) {
                run("schema " + create.name(), create.name(), sql);
            }
        } else if (statement instanceof Grant grant
                && grant.target() instanceof Grant.Schemas target) {
            String name = target.names().get(0);
            if (isWanted(name)) {
                run("privileges on schema " + name, name, sql);
            }
        } else if (statement instanceof GrantMonitor) {
            run("members of " + GrantMonitor.ROLE, GrantMonitor.ROLE, sql);
        } else if (statement instanceof AddKeys
                || statement instanceof AddAccounts
                || statement instanceof AdvanceCounters) {
            bringSequence();
        } else if (sequence != null && !(statement instanceof AlterCounters)) {
            sequence.add(statement, sql);
        }
    }

    private boolean isWanted(String schema) {
        return schemas.isEmpty() || schemas.contains(schema);
    }

    private boolean isWanted(QualifiedName name) {
        return isWanted(Objects.requireNonNullElse(name.schema(), "public"))
                && reading.wanted().test(name.name());
    }

    private void bringSequence() {
        DumpedSequence next = sequence;
        sequence = null;
        if (next == null || !isWanted(next.qualifiedName())) {
            return;
        }
        settle(UNDER_WAY_MAX);
        underWay.add(CompletableFuture.supplyAsync(() -> bring(next), threads));
    }

    /** There are as many connections as threads, so one is always idle here. */
    private Outcome bring(DumpedSequence next) {
        if (lost) {
            return next.outcome(options.margin(), Outcome.Kind.NOT_TRIED, "");
        }
        QualifiedName name = next.qualifiedName();
        Connection cluster = idle.remove();
        try {
            String refusal = refusals.get(name);
            if (refusal != null) {
                String cause =
                        NumberingConflict.between(Definitions.of(cluster, name), next.definition());
                return next.outcome(
                        options.margin(), Outcome.Kind.FAILED, cause == null ? refusal : cause);
            }
            DumpedCounters dumped = counters.get(name);
            Outcome outcome;
            if (dumped == null) {
                outcome = next.bring(cluster, options);
            } else {
                CounterImport counterImport = next.counterImport(dumped, options);
                counterImports.put(name, counterImport);
                outcome = next.bring(cluster, counterImport);
            }
            imported.put(name, outcome);
            return outcome;
        } catch (SQLException e) {
            return next.outcome(options.margin(), Outcome.Kind.FAILED, reason(e));
        } finally {
            idle.add(cluster);
        }
    }

    private Outcome failed(String source, String name, SQLException e) {
        return new Outcome(source, name, null, null, null, Outcome.Kind.FAILED, null, reason(e));
    }

    /** Waits until no more than so many are under way. */
    private void settle(int most) {
        while (underWay.size() > most) {
            Outcome outcome = underWay.remove().join();
            if (outcome != null) {
                outcomes.add(outcome);
            }
        }
    }

    /** Makes what is no sequence; only a failure is told. */
    private void run(String source, String name, String sql) {
        bringSequence();
        settle(0);
        if (options.dryRun() || lost) {
            return;
        }
        try (java.sql.Statement statement = connections.get(0).createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            outcomes.add(failed(source, name, e));
        }
    }

    /** What came behind a lost cluster would wait for the whole retry timeout each time. */
    private String reason(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (state.startsWith("08") || SqlState.NO_ANSWER.equals(state)) {
            lost = true;
        }
        return SourceReader.reason(e) + " (" + state + ")";
    }

    @Override
    public void close() throws SQLException {
        threads.shutdownNow();
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
