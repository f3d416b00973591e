package io.nextval.server.cli.restore;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A dump with the {@link SequenceChanges} applied: altered sequences have their new definitions,
 * and new ones follow at the end, unused and without the dump's margin. One thread.
 */
final class ChangedDump {
    private static final String PLACE = "the dump";

    private final DumpSource dump;
    private final DumpPositions positions;
    private final SequenceChanges changes;

    /** The definitions in the dump of the sequences that are altered. */
    private final Map<QualifiedName, SequenceDefinition> dumped = new HashMap<>();

    /** The first day whose texts are altered; see {@code Numbering#firstDifference}. */
    private final Map<QualifiedName, Integer> newTextsFrom = new HashMap<>();

    private final Set<QualifiedName> added = new HashSet<>();

    ChangedDump(DumpSource dump, DumpPositions positions, SequenceChanges changes) {
        this.dump = dump;
        this.positions = positions;
        this.changes = changes;
    }

    /** Sends the statements to the sink in order. */
    void read(RecordSink to) throws SQLException, IOException {
        dump.read(statement -> to.take(changed(statement)));
        for (String schema : changes.schemas()) {
            to.take(new CreateSchema(schema, true));
        }
        for (QualifiedName name : changes.sequences()) {
            if (!dumped.containsKey(name)) {
                added.add(name);
                create(name, changes.apply(name, null, PLACE), to);
            }
        }
    }

    /** Whether a sequence that {@link #read} has sent is newer than the dump. */
    boolean isNew(QualifiedName name) {
        return added.contains(name);
    }

    private Statement changed(Statement statement) {
        if (statement instanceof CreateSequence create
                && changes.sequences().contains(create.name())) {
            return altered(create);
        } else if (statement instanceof AdvanceCounters advance
                && dumped.containsKey(advance.name())) {
            advance.positions().forEach(at -> requireSameTexts(advance.name(), at.day()));
        } else if (statement instanceof AlterSequence alter && alter.options().start() != null) {
            // This statement has the real START of a sequence without counters.
            SequenceDefinition definition = dumped.get(alter.name());
            if (definition != null && isUsed(alter.name(), definition, alter.options().start())) {
                requireSameTexts(alter.name(), Days.NONE);
            }
        }
        return statement;
    }

    private CreateSequence altered(CreateSequence create) {
        QualifiedName name = create.name();
        try {
            SequenceDefinition before = create.options().resolve();
            SequenceDefinition after = changes.apply(name, before, PLACE);
            dumped.put(name, before);
            newTextsFrom.put(name, before.numbering().firstDifference(after.numbering()));
            return new CreateSequence(name, false, SequenceOptions.of(after));
        } catch (SqlException e) {
            throw changes.refusal(name, "the definition in the dump is invalid: " + e.getMessage());
        }
    }

    private boolean isUsed(QualifiedName name, SequenceDefinition definition, long start) {
        AdvanceCounters.Position at =
                positions.exact(
                        name,
                        definition,
                        new AdvanceCounters.Position("", Days.NONE, definition.start(), false));
        return at.called() || at.value() != start;
    }

    private void requireSameTexts(QualifiedName name, int day) {
        if (day >= newTextsFrom.getOrDefault(name, Integer.MAX_VALUE)) {
            throw changes.refusal(
                    name,
                    "this changes the texts that sequence "
                            + name.toSql()
                            + " has already issued"
                            + (day == Days.NONE ? "" : " for " + Days.text(day))
                            + "; write the statement as it was run, with FROM and the first day of a later period");
        }
    }

    /** Writes what a dump has of an unused sequence. */
    private void create(QualifiedName name, SequenceDefinition definition, RecordSink to)
            throws SQLException, IOException {
        to.take(new CreateSequence(name, false, SequenceOptions.of(definition)));
        if (definition.numbering().hasCounters()) {
            to.take(
                    new AlterCounters(
                            name, AlterCounters.Setting.QUOTA, CounterSettings.NONE.quota()));
            return;
        }
        to.take(
                new AlterSequence(
                        name, false, SequenceOptions.NONE.withStart(definition.start()), null));
        if (definition.accounts()) {
            String reason = "margin of a restore from the dump of " + positions.taken();
            to.takeAll(
                    RecordBatches.accounts(
                            name,
                            CounterChoice.NONE,
                            List.of(AccountEntry.margin(definition.start(), reason))));
        }
    }
}
