package io.nextval.server.cli.importing;

import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.KeyIndex;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds out whether {@link Records} can be added to the sequences that a cluster has already, and
 * changes nothing. The cluster itself compares accounts. It cannot find a key by its number, so the
 * keys are compared here.
 */
final class RecordCheck implements RecordSink {
    private static final int NAMED_MAX = 8;

    private final Connection cluster;
    private final Predicate<QualifiedName> wanted;
    private final Map<QualifiedName, Optional<SequenceDefinition>> definitions = new HashMap<>();
    private final Map<QualifiedName, Set<String>> problems = new HashMap<>();
    private final Set<QualifiedName> withMore = new HashSet<>();
    private final Map<QualifiedName, Map<CounterChoice, AdvanceCounters.Position>> positions =
            new HashMap<>();
    private @Nullable Map<QualifiedName, KeyIndex> known;

    private RecordCheck(Connection cluster, Predicate<QualifiedName> wanted) {
        this.cluster = cluster;
        this.wanted = wanted;
    }

    /** Why the records of a sequence must not be added, for each sequence that has a reason. */
    static Map<QualifiedName, String> refusals(
            Records records, Connection cluster, Predicate<QualifiedName> wanted)
            throws SQLException, IOException {
        RecordCheck check = new RecordCheck(cluster, wanted);
        records.read(wanted, check);
        Map<QualifiedName, String> refusals = new HashMap<>();
        check.problems.forEach(
                (name, named) ->
                        refusals.put(
                                name,
                                String.join("; ", named)
                                        + (check.withMore.contains(name) ? "; and more" : "")
                                        + ". Rename the sequence in the cluster first; an import can also leave it out with --exclude"));
        return refusals;
    }

    private void note(QualifiedName name, String problem) {
        Set<String> named = problems.computeIfAbsent(name, first -> new LinkedHashSet<>());
        if (named.size() < NAMED_MAX) {
            named.add(problem);
        } else if (!named.contains(problem)) {
            withMore.add(name);
        }
    }

    private @Nullable SequenceDefinition definition(QualifiedName name) throws SQLException {
        Optional<SequenceDefinition> found = definitions.get(name);
        if (found == null) {
            found = Optional.ofNullable(Definitions.of(cluster, name));
            definitions.put(name, found);
        }
        return found.orElse(null);
    }

    @Override
    public void take(Statement record) throws SQLException, IOException {
        if (record instanceof AddKeys keys) {
            keys(keys);
        } else if (record instanceof AddAccounts accounts) {
            accounts(accounts);
        }
    }

    private void keys(AddKeys keys) throws SQLException, IOException {
        QualifiedName name = keys.name();
        SequenceDefinition here = definition(name);
        KeyIndex index = here == null ? null : index(name);
        if (here == null || index == null) {
            return;
        }
        for (PackedKey key : PackedKey.unpack(keys.packed())) {
            PackedKey had = index.find(key.hash());
            long number = key.number();
            if (had != null && had.number() != number) {
                note(
                        name,
                        "conflict: the key of number "
                                + number
                                + " has number "
                                + had.number()
                                + " in the cluster");
            } else if (had != null && had.day() != key.day() && !here.loading()) {
                note(
                        name,
                        "conflict: the key of number "
                                + number
                                + " has another date in the cluster");
            } else if (had == null && !here.cycle() && index.hasNumberOf(key)) {
                note(name, "conflict: number " + number + " has another key in the cluster");
            }
        }
    }

    private @Nullable KeyIndex index(QualifiedName name) throws SQLException, IOException {
        try {
            if (known == null) {
                known = KeyIndex.of(cluster, wanted);
            }
            return known.get(name);
        } catch (SQLException e) {
            if (!SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            note(name, "only a superuser can compare its keys with those in the cluster");
            return null;
        }
    }

    /**
     * The cluster refuses a stored number that it has not reached yet, but the load moves it first.
     */
    private List<AccountEntry> comparable(
            QualifiedName name, SequenceDefinition here, AccountBatch batch) throws SQLException {
        if (batch.entries().stream().noneMatch(entry -> entry.kind() == AccountEntry.Kind.STORED)) {
            return batch.entries();
        } else if (!positions.containsKey(name)) {
            positions.put(name, new LiveSequence(cluster, name, here).positions());
        }
        AdvanceCounters.Position at =
                Objects.requireNonNull(positions.get(name)).get(batch.counter());
        return batch.entries().stream()
                .filter(
                        entry ->
                                at != null
                                        && CounterPositions.hasPassed(
                                                at, entry.number(), here.increment()))
                .toList();
    }

    private void accounts(AddAccounts accounts) throws SQLException, IOException {
        QualifiedName name = accounts.name();
        SequenceDefinition here = definition(name);
        if (here == null || withMore.contains(name)) {
            return;
        } else if (!here.accounts()) {
            note(
                    name,
                    "it has accounts in the source; run ALTER SEQUENCE "
                            + name.toSql()
                            + " WITH ACCOUNTS in the cluster first");
            return;
        }
        AccountBatch batch = AccountBatch.unpack(accounts.packed());
        CounterChoice counter = batch.counter();
        try {
            new ClusterWriter(cluster).check(name, counter, comparable(name, here, batch));
        } catch (SQLException e) {
            if (!Set.of(
                            SqlState.UNIQUE_VIOLATION,
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            SqlState.FEATURE_NOT_SUPPORTED,
                            SqlState.INVALID_PARAMETER_VALUE)
                    .contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }

            note(
                    name,
                    SqlErrorDetail.of(e).message()
                            + (counter.series().isEmpty()
                                    ? ""
                                    : " (series " + LogText.quoted(counter.series()) + ")"));
        }
    }
}
