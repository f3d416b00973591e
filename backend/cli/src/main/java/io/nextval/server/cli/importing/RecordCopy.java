package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Adds {@link Records} to the sequences that an import has created or moved, and finishes their
 * loads. A batch that the cluster refuses is reported; all others are still sent, and the source's
 * closed periods are closed in any case.
 *
 * <p>A dump has a record for each counter, so small records are sent in rounds, in parallel. A
 * round has either keys or accounts, and at most one record of a sequence's keys or of a counter's
 * accounts. That keeps every order on which a load depends.
 */
final class RecordCopy implements RecordSink {

    /** A round of larger records would exceed what a node allows for statements in progress. */
    private static final int SMALL_CHARS_MAX = 4_096;

    private static final int ROUND_MAX = 1_000;

    private final Lanes lanes;
    private final Map<Subject, Lanes.Step> round = new LinkedHashMap<>();
    private final Map<QualifiedName, SequenceLoad> loads = new LinkedHashMap<>();
    private final Map<QualifiedName, Refused> refused = new ConcurrentHashMap<>();

    /** The first refusal of a sequence's batches, and how many there were. */
    private record Refused(String first, int count) {}

    /** The accounts of a counter, or without one the keys of a sequence. */
    private record Subject(QualifiedName name, @Nullable CounterChoice counter) {
        boolean isKeys() {
            return counter == null;
        }
    }

    private RecordCopy(Lanes lanes) {
        this.lanes = lanes;
    }

    /**
     * Copies the records of the sequences that have arrived; returns an outcome for each failure.
     */
    static List<Outcome> copy(Records records, Lanes lanes, Collection<SequenceLoad> loads) {
        RecordCopy copy = new RecordCopy(lanes);
        loads.stream()
                .filter(SequenceLoad::arrived)
                .forEach(load -> copy.loads.put(load.name(), load));
        List<Outcome> failures = Collections.synchronizedList(new ArrayList<>());
        try {
            copy.copy(records);
            lanes.run(
                    copy.loads.values().stream()
                            .<Lanes.Step>map(
                                    load -> cluster -> copy.finish(cluster, load, failures))
                            .toList());
            failures.sort(Comparator.comparing(Outcome::source));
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
                        ? RecordCheck.refusals(records, lanes.first(), moved)
                        : Map.of();
        conflicts.forEach(this::note);
        loads.forEach(
                (name, load) -> {
                    CounterImport counters = load.counters();
                    (counters == null ? List.<String>of() : counters.refusals())
                            .forEach(why -> note(name, why));
                });
        records.read(name -> loads.containsKey(name) && !conflicts.containsKey(name), this);
        sendRound();
    }

    private SequenceLoad load(QualifiedName name) {
        return Objects.requireNonNull(loads.get(name));
    }

    private void finish(Connection cluster, SequenceLoad load, List<Outcome> failures)
            throws SQLException {
        close(cluster, load);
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

    private void close(Connection cluster, SequenceLoad load) throws SQLException {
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
            enqueue(
                    new Subject(keys.name(), null),
                    keys.packed(),
                    cluster -> {
                        // The key of a counter that CLOSE BEFORE has freed is accepted only in a
                        // closed period.
                        close(cluster, load(keys.name()));
                        add(cluster, keys.name(), keys);
                    });
        } else if (record instanceof AddAccounts accounts) {
            CounterImport counters = load(accounts.name()).counters();
            if (counters == null || !counters.leavesOut(accounts)) {
                enqueue(
                        new Subject(accounts.name(), counterOf(accounts)),
                        accounts.packed(),
                        cluster -> add(cluster, accounts.name(), accounts));
            }
        }
    }

    private CounterChoice counterOf(AddAccounts accounts) {
        SequenceLoad load = load(accounts.name());
        if (load.counters() == null) {
            return CounterChoice.NONE;
        }
        CounterChoice dated = AccountBatch.unpack(accounts.packed()).counter();
        return CounterPositions.counter(load.definition().numbering(), dated.series(), dated.day());
    }

    private void enqueue(Subject subject, String packed, Lanes.Step step) throws SQLException {
        boolean isLarge = packed.length() > SMALL_CHARS_MAX;
        if (isLarge
                || round.size() == ROUND_MAX
                || round.containsKey(subject)
                || round.keySet().stream()
                        .limit(1)
                        .anyMatch(other -> other.isKeys() != subject.isKeys())) {
            sendRound();
        }
        if (isLarge) {
            step.run(lanes.first());
        } else {
            round.put(subject, step);
        }
    }

    private void sendRound() throws SQLException {
        lanes.run(List.copyOf(round.values()));
        round.clear();
    }

    /** Runs a statement, and notes its failure. */
    private void add(Connection cluster, QualifiedName name, Statement record) throws SQLException {
        try {
            new ClusterWriter(cluster, warning -> note(name, warning)).take(record);
        } catch (SQLException e) {
            note(name, TargetCluster.refusal(e));
        }
    }
}
