package io.nextval.server.cli.importing;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.DumpedAccess;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Loads the output of {@code nextval dump} into a cluster that may be in use. Missing objects are
 * created. An existing sequence is advanced if it is behind, and keeps its options, owner,
 * privileges and comment; if its keys or accounts conflict with the dump's, it is not touched.
 * Existing users and schemas stay as they are, see {@link DumpedAccess}.
 *
 * <p>Sequences are loaded in parallel, each over one connection, because a cluster executes many
 * concurrent statements almost as fast as one. Any other statement waits for all earlier ones.
 */
public final class DumpLoader implements AutoCloseable {
    private static final int CONNECTIONS = 16;
    private static final int UNDER_WAY_MAX = 1_000;

    private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    private final Connection first;
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<Outcome>> underWay = new ArrayDeque<>();
    private final List<String> schemas;
    private final ReadOptions reading;
    private final ImportOptions options;
    private final Set<QualifiedName> kept;
    private final List<Outcome> outcomes = new ArrayList<>();
    private @Nullable DumpedSequence sequence;

    /** The loads that wait for their keys and accounts. */
    private final List<SequenceLoad> waiting = new ArrayList<>();

    /** Why existing sequences must be left unchanged. */
    private final Map<QualifiedName, String> refusals;

    private final DumpRecords.Survey survey;
    private final DumpedAccess access;

    private volatile boolean lost;

    private DumpLoader(
            DumpRecords records,
            String clusterId,
            Set<QualifiedName> kept,
            List<Connection> connections,
            List<String> schemas,
            ReadOptions reading,
            ImportOptions options)
            throws IOException, SQLException {
        this.first = connections.get(0);
        this.idle.addAll(connections);
        this.schemas = schemas;
        this.reading = reading;
        this.options = options;
        this.kept = kept;
        Predicate<QualifiedName> loaded = name -> isWanted(name) && !kept.contains(name);
        this.survey = records.survey(loaded);
        this.refusals = RecordCheck.refusals(records, first, loaded);
        this.access = new DumpedAccess(first, clusterId, options.privileges());
    }

    /**
     * Loads all of a dump; an error is an outcome.
     *
     * @param clusterId of the dumped cluster; empty if it is unknown
     * @param kept the sequences that stay as they are; see {@code KeptSequences}
     * @param schemas those that are wanted; empty for all
     * @param cluster opens connections
     * @param options the margin is added to that of the dump; the cache is not used
     */
    public static List<Outcome> load(
            DumpSource dump,
            String clusterId,
            Set<QualifiedName> kept,
            List<String> schemas,
            ReadOptions reading,
            Supplier<Connection> cluster,
            ImportOptions options)
            throws IOException, SQLException {
        DumpRecords records = new DumpRecords(dump);
        List<Connection> connections = new ArrayList<>();
        try {
            while (connections.size() < CONNECTIONS) {
                connections.add(cluster.get());
            }
            try (DumpLoader loader =
                    new DumpLoader(
                            records, clusterId, kept, connections, schemas, reading, options)) {
                dump.read(loader::take);
                loader.bringSequence();
                loader.settle(0);
                loader.copy(records);
                return loader.outcomes;
            }
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private void copy(DumpRecords records) {
        if (lost && !waiting.isEmpty()) {
            outcomes.add(Outcome.remark("keys and accounts", "", Outcome.Kind.NOT_TRIED, ""));
        } else if (!options.dryRun() && !lost) {
            outcomes.addAll(
                    RecordCopy.copy(records, new Lanes(List.copyOf(idle), threads), waiting));
        }
    }

    /** The statements about a sequence follow the one that creates it, and precede all records. */
    private void take(Statement statement) throws IOException {
        if (statement instanceof CreateSequence create) {
            bringSequence();
            sequence = new DumpedSequence(create);
        } else if (statement instanceof CreateUser create) {
            run("user " + create.name(), create.name(), statement);
        } else if (statement instanceof CreateSchema create) {
            if (isWanted(create.name())) {
                run("schema " + create.name(), create.name(), statement);
            }
        } else if (statement instanceof Grant grant
                && grant.target() instanceof Grant.Schemas target) {
            String name = target.names().get(0);
            if (isWanted(name)) {
                run("privileges on schema " + name, name, statement);
            }
        } else if (statement instanceof GrantMonitor grant) {
            run(
                    "role " + GrantMonitor.ROLE + " of user " + grant.members().get(0).name(),
                    GrantMonitor.ROLE,
                    statement);
        } else if (statement instanceof AddKeys
                || statement instanceof AddAccounts
                || statement instanceof AdvanceCounters
                || (statement instanceof AlterSequence alter && alter.options().start() == null)) {
            bringSequence();
        } else if (sequence != null && !(statement instanceof AlterCounters)) {
            sequence.add(statement);
        }
    }

    private boolean isWanted(String schema) {
        return schemas.isEmpty() || schemas.contains(schema);
    }

    private boolean isWanted(QualifiedName name) {
        return isWanted(Objects.requireNonNullElse(name.schema(), "public"))
                && reading.wanted().test(name.name());
    }

    private void bringSequence() throws IOException {
        DumpedSequence next = sequence;
        sequence = null;
        if (next == null || !isWanted(next.name())) {
            return;
        }
        SequenceLoad load;
        try {
            load = next.load(survey, access, options);
        } catch (SqlException e) {
            throw new IOException(
                    "the definition of sequence "
                            + next.name().toSql()
                            + " is invalid: "
                            + e.getMessage(),
                    e);
        }
        boolean waits =
                !kept.contains(load.name())
                        && (load.counters() != null || survey.withRecords().contains(load.name()));
        if (waits) {
            waiting.add(load);
        }
        settle(UNDER_WAY_MAX);
        underWay.add(CompletableFuture.supplyAsync(() -> bring(load, waits), threads));
    }

    /** There are as many connections as threads, so one is always idle here. */
    private Outcome bring(SequenceLoad load, boolean waits) {
        if (lost) {
            return load.outcome(Outcome.Kind.NOT_TRIED, "");
        }
        Connection cluster = idle.remove();
        try {
            String refusal = refusals.get(load.name());
            if (refusal != null) {
                String cause =
                        NumberingConflict.between(
                                Definitions.of(cluster, load.name()), load.definition());
                return load.outcome(Outcome.Kind.FAILED, cause == null ? refusal : cause);
            }
            Outcome outcome = kept.contains(load.name()) ? load.leaveAlone() : load.bring(cluster);
            if (!waits && load.arrived() && !options.dryRun()) {
                load.finish(cluster);
            }
            return outcome;
        } catch (SQLException e) {
            return load.failed(reason(e));
        } finally {
            idle.add(cluster);
        }
    }

    /** Waits until at most {@code most} loads are in flight. */
    private void settle(int most) {
        while (underWay.size() > most) {
            outcomes.add(underWay.remove().join());
        }
    }

    /**
     * Runs a statement about a user or a schema. A success is reported only if it was requested.
     */
    private void run(String source, String name, Statement statement) throws IOException {
        bringSequence();
        settle(0);
        if (access.has(statement)) {
            return;
        } else if (!access.allows(statement)) {
            outcomes.add(
                    Outcome.remark(
                            source,
                            name,
                            Outcome.Kind.WITHHELD,
                            "the cluster is in use; add --with-privileges to restore it"));
            return;
        }
        Statement possible = access.withoutMissingUsers(statement);
        try {
            if (possible != null && !options.dryRun() && !lost) {
                Jdbc.execute(first, possible.toSql());
            }
            if (options.privileges() && !lost && !(statement instanceof CreateSchema)) {
                Outcome.Kind done =
                        options.dryRun() ? Outcome.Kind.WOULD_RESTORE : Outcome.Kind.RESTORED;
                outcomes.add(Outcome.remark(source, name, done, ""));
            }
        } catch (SQLException e) {
            outcomes.add(Outcome.remark(source, name, Outcome.Kind.FAILED, reason(e)));
        }
    }

    private String reason(SQLException e) {
        if (TargetCluster.isLost(e)) {
            lost = true;
        }
        return TargetCluster.shown(e);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
