package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.RecordSink;
import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.text.TextFile;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The keys, accounts and counters in a dump of Nextval. */
record DumpRecords(Path dump, @Nullable Charset encoding) implements Records {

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
            Set<QualifiedName> endedLater) {}

    Survey survey(Predicate<QualifiedName> wanted) throws IOException {
        Survey survey = new Survey(new HashMap<>(), new HashSet<>(), new HashSet<>());
        Map<QualifiedName, DumpedCounters> all = survey.counters();
        try (BufferedReader text = TextFile.open(dump, encoding)) {
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next(); sql != null; sql = statements.next()) {
                // Spares the parser most other statements.
                boolean matters =
                        sql.contains(" COUNTERS ")
                                || sql.contains(" CLOSE BEFORE ")
                                || sql.contains(" ADD ")
                                || sql.contains(" NO LOADING");
                Statement statement = matters ? DumpLoader.parse(sql, statements) : null;
                if (statement instanceof AdvanceCounters advance && wanted.test(advance.name())) {
                    all.computeIfAbsent(advance.name(), name -> new DumpedCounters()).add(advance);
                } else if (statement instanceof AlterCounters alter && wanted.test(alter.name())) {
                    all.computeIfAbsent(alter.name(), name -> new DumpedCounters()).add(alter);
                } else if (statement instanceof AddKeys keys) {
                    survey.withRecords().add(keys.name());
                } else if (statement instanceof AddAccounts accounts) {
                    survey.withRecords().add(accounts.name());
                } else if (statement instanceof AlterSequence alter
                        && alter.options().start() == null) {
                    survey.endedLater().add(alter.name());
                }
            }
        }
        return survey;
    }

    @Override
    public void read(Predicate<QualifiedName> wanted, RecordSink to)
            throws SQLException, IOException {
        try (BufferedReader text = TextFile.open(dump, encoding)) {
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next(); sql != null; sql = statements.next()) {
                // Spares the parser most other statements.
                Statement statement =
                        sql.contains(" ADD ") ? DumpLoader.parse(sql, statements) : null;
                if (statement instanceof AddKeys keys && wanted.test(keys.name())) {
                    to.keys(keys);
                } else if (statement instanceof AddAccounts accounts
                        && wanted.test(accounts.name())) {
                    to.accounts(accounts);
                }
            }
        }
    }
}
