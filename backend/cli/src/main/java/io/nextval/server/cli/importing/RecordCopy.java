package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Adds {@link Records} to the sequences that an import has created or moved, and finishes their
 * loads. A batch that the cluster refuses is reported; all others are still sent, and the source's
 * closed periods are closed in any case.
 */
final class RecordCopy implements RecordSink {

    private final Connection cluster;
    private final Map<QualifiedName, SequenceLoad> loads = new LinkedHashMap<>();
    private final Map<QualifiedName, Refused> refused = new HashMap<>();

    /** The first refusal of a sequence's batches, and how many there were. */
    private record Refused(String first, int count) {}

    private RecordCopy(Connection cluster) {
        this.cluster = cluster;
    }

    /**
     * Copies the records of the sequences that have arrived; returns an outcome for each failure.
     */
    static List<Outcome> copy(Records records, Connection cluster, Collection<SequenceLoad> loads) {
        RecordCopy copy = new RecordCopy(cluster);
        loads.stream()
                .filter(SequenceLoad::arrived)
                .forEach(load -> copy.loads.put(load.name(), load));
        List<Outcome> failures = new ArrayList<>();
        try {
            copy.copy(records);
            for (SequenceLoad load : copy.loads.values()) {
                copy.finish(load, failures);
            }
        } catch (SQLException | IOException e) {
            boolean loading = loads.stream().anyMatch(SequenceLoad::isUnfinished);
            String why =
                    e.getMessage()
                            + "; run the import again"
                            + (loading
                                    ? ". Until then, the sequences that are LOADING refuse draws"
                                    : "");
            failures.add(
                    new Outcome(
                            "keys and accounts",
                            "",
                            null,
                            null,
                            null,
                            Outcome.Kind.FAILED,
                            null,
                            why));
        }
        return failures;
    }

    private void copy(Records records) throws SQLException, IOException {
        // Until it was moved, a sequence in use could give the same numbers to other keys.
        Predicate<QualifiedName> moved =
                name -> loads.containsKey(name) && load(name).kind() == Outcome.Kind.MOVED_ON;
        Map<QualifiedName, String> conflicts =
                loads.keySet().stream().anyMatch(moved)
                        ? RecordCheck.refusals(records, cluster, moved)
                        : Map.of();
        conflicts.forEach(this::note);
        loads.forEach(
                (name, load) -> {
                    CounterImport counters = load.counters();
                    (counters == null ? List.<String>of() : counters.refusals())
                            .forEach(why -> note(name, why));
                });
        records.read(name -> loads.containsKey(name) && !conflicts.containsKey(name), this);
    }

    private SequenceLoad load(QualifiedName name) {
        return Objects.requireNonNull(loads.get(name));
    }

    private void finish(SequenceLoad load, List<Outcome> failures) throws SQLException {
        close(load);
        Refused refusal = refused.get(load.name());
        if (refusal != null) {
            String more =
                    refusal.count() == 1 ? "" : "; other refused batches: " + (refusal.count() - 1);
            failures.add(load.incomplete("keys and accounts", refusal.first() + more));
            return;
        }
        try {
            load.finish(cluster);
        } catch (SQLException e) {
            failures.add(load.incomplete("settings and privileges", TargetCluster.refusal(e)));
        }
    }

    private void close(SequenceLoad load) throws SQLException {
        CounterImport counters = load.counters();
        try {
            if (counters != null) {
                counters.close(cluster);
            }
        } catch (SQLException e) {
            note(load.name(), TargetCluster.refusal(e));
        }
    }

    private void note(QualifiedName name, String why) {
        refused.merge(
                name,
                new Refused(why, 1),
                (before, next) -> new Refused(before.first(), before.count() + 1));
    }

    @Override
    public void take(Statement record) throws SQLException {
        if (record instanceof AddKeys keys) {
            // The key of a counter that CLOSE BEFORE has freed is accepted only in a closed period.
            close(load(keys.name()));
            add(keys.name(), keys);
        } else if (record instanceof AddAccounts accounts) {
            CounterImport counters = load(accounts.name()).counters();
            if (counters == null || !counters.leavesOut(accounts)) {
                add(accounts.name(), accounts);
            }
        }
    }

    /** Runs a statement, and notes its failure. */
    private void add(QualifiedName name, Statement record) throws SQLException {
        try {
            new ClusterWriter(cluster, warning -> note(name, warning)).take(record);
        } catch (SQLException e) {
            note(name, TargetCluster.refusal(e));
        }
    }
}
