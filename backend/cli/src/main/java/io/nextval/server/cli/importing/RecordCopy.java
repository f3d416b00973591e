package io.nextval.server.cli.importing;

import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.state.Answer;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds {@link Records} to the sequences that an import has made or moved. */
final class RecordCopy implements Records.Sink {
    private final Connection cluster;
    private final Map<QualifiedName, String> failures = new LinkedHashMap<>();

    private RecordCopy(Connection cluster) {
        this.cluster = cluster;
    }

    /**
     * Copies the records, and returns an outcome for each failure.
     *
     * @param imported what became of the sequences, by their qualified names here
     * @param counters those with counters, which are finished unless their records failed
     */
    static List<Outcome> copy(
            Records records,
            Connection cluster,
            Map<QualifiedName, Outcome> imported,
            Map<QualifiedName, CounterImport> counters) {
        RecordCopy copy = new RecordCopy(cluster);
        List<Outcome> outcomes = new ArrayList<>();
        try {
            // Until it was moved, a sequence in use could give the same numbers to other keys.
            Set<QualifiedName> moved = named(imported, Set.of(Outcome.Kind.MOVED_ON));
            if (!moved.isEmpty()) {
                copy.failures.putAll(RecordCheck.refusals(records, cluster, moved::contains));
            }
            Set<QualifiedName> here =
                    named(
                            imported,
                            Set.of(
                                    Outcome.Kind.CREATED,
                                    Outcome.Kind.MOVED_ON,
                                    Outcome.Kind.LEFT_ALONE));
            records.read(name -> here.contains(name) && !copy.failures.containsKey(name), copy);
            for (Map.Entry<QualifiedName, CounterImport> each : counters.entrySet()) {
                if (here.contains(each.getKey()) && !copy.failures.containsKey(each.getKey())) {
                    each.getValue().finish(cluster);
                }
            }
        } catch (SQLException | IOException e) {
            outcomes.add(
                    failed("keys and accounts", "", e.getMessage() + "; run the import again"));
        }
        copy.failures.forEach(
                (name, why) ->
                        outcomes.add(
                                failed(
                                        "keys and accounts of sequence " + name.toSql(),
                                        name.name(),
                                        why)));
        return outcomes;
    }

    private static Set<QualifiedName> named(
            Map<QualifiedName, Outcome> imported, Set<Outcome.Kind> kinds) {
        return imported.entrySet().stream()
                .filter(entry -> kinds.contains(entry.getValue().kind()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static Outcome failed(String source, String name, String why) {
        return new Outcome(source, name, null, null, null, Outcome.Kind.FAILED, null, why);
    }

    @Override
    public void keys(AddKeys keys) throws SQLException {
        add(keys.name(), keys.toSql(), false);
    }

    @Override
    public void accounts(AddAccounts accounts) throws SQLException {
        CounterChoice counter = AccountBatch.unpack(accounts.packed()).counter();
        add(accounts.name(), accounts.toSql(), counter.hasOwnDate());
    }

    /**
     * Runs a statement, and notes its failure.
     *
     * @param mayBeClosed whether it is about a counter that {@link CounterImport} may have left
     *     out, and reported, because the cluster has closed its period
     */
    private void add(QualifiedName name, String sql, boolean mayBeClosed) throws SQLException {
        try (java.sql.Statement statement = cluster.createStatement()) {
            statement.execute(sql);
            SQLWarning warning = statement.getWarnings();
            if (warning != null && Answer.FORGOTTEN.equals(warning.getSQLState())) {
                failures.put(name, String.valueOf(warning.getMessage()));
            }
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (state.startsWith("08") || state.equals(SqlState.NO_ANSWER)) {
                throw e; // each further statement would wait for the whole retry timeout
            }
            if (!mayBeClosed || !state.equals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE)) {
                failures.put(name, SourceReader.reason(e) + " (" + state + ")");
            }
        }
    }
}
