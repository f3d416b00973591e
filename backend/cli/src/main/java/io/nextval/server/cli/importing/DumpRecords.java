package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The keys, accounts and counters in a dump of Nextval. */
record DumpRecords(DumpSource dump) implements Records {

    /**
     * What a load must know of the wanted sequences before it begins.
     *
     * @param counters the positions and settings of those that have counters
     * @param withRecords those that have keys or accounts
     * @param endedLater those whose LOADING a statement of its own ends
     */
    record Survey(
            Map<QualifiedName, DumpedCounters> counters,
            Set<QualifiedName> withRecords,
            Set<QualifiedName> endedLater) {
        private void add(Statement statement, Predicate<QualifiedName> wanted) {
            if (statement instanceof AdvanceCounters advance && wanted.test(advance.name())) {
                counters.computeIfAbsent(advance.name(), name -> new DumpedCounters()).add(advance);
            } else if (statement instanceof AlterCounters alter && wanted.test(alter.name())) {
                counters.computeIfAbsent(alter.name(), name -> new DumpedCounters()).add(alter);
            } else if (statement instanceof AddKeys keys) {
                withRecords.add(keys.name());
            } else if (statement instanceof AddAccounts accounts) {
                withRecords.add(accounts.name());
            } else if (statement instanceof AlterSequence alter
                    && alter.options().start() == null) {
                endedLater.add(alter.name());
            }
        }
    }

    Survey survey(Predicate<QualifiedName> wanted) throws SQLException, IOException {
        Survey survey = new Survey(new HashMap<>(), new HashSet<>(), new HashSet<>());
        List<String> words = List.of(" ADD ", " COUNTERS ", " CLOSE BEFORE ", " NO LOADING");
        dump.read(sql -> words.stream().anyMatch(sql::contains), each -> survey.add(each, wanted));
        return survey;
    }

    @Override
    public void read(Predicate<QualifiedName> wanted, RecordSink to)
            throws SQLException, IOException {
        dump.read(
                sql -> sql.contains(" ADD "),
                record -> {
                    if ((record instanceof AddKeys keys && wanted.test(keys.name()))
                            || (record instanceof AddAccounts some && wanted.test(some.name()))) {
                        to.take(record);
                    }
                });
    }
}
