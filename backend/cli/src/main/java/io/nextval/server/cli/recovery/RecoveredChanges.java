package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.config.StartupException;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import java.util.List;
import java.util.Objects;

/**
 * Applies the statements that the surviving logs lack to the recovered groups.
 *
 * @param groups the catalog first
 */
record RecoveredChanges(List<OfflineGroup> groups, SequenceChanges changes) {

    /**
     * Applies all statements, or throws a {@link StartupException} that names the one that fails.
     */
    void apply() {
        OfflineGroup catalog = groups.get(0);
        for (String schema : changes.schemas()) {
            if (catalog.apply(new CreateSchemaCommand(catalog.ticket(), schema, true))
                    instanceof Answer.Rejected refusal) {
                throw StartupException.usage(
                        "nothing was changed: schema "
                                + schema
                                + " of --changes cannot be created: "
                                + ReplicatedTexts.reword(refusal.message()));
            }
        }
        changes.sequences().forEach(this::apply);
    }

    private void apply(QualifiedName name) {
        String schema = Objects.requireNonNull(name.schema());
        OfflineGroup group = owner(name, Slots.of(schema, name.name()));
        SequenceInfo known = group.state().sequenceInfo(schema, name.name());
        SequenceDefinition definition =
                changes.apply(
                        name, known == null ? null : known.definition(), "the recovered state");
        if (known == null) {
            apply(
                    name,
                    group,
                    new CreateSequenceCommand(
                            group.ticket(),
                            schema,
                            name.name(),
                            definition,
                            false,
                            schemaId(schema)));
            return;
        }
        for (SequenceOptions options : changes.alterations(name)) {
            apply(
                    name,
                    group,
                    new AlterSequenceCommand(
                            group.ticket(), schema, name.name(), false, options, false, null));
        }
    }

    private void apply(QualifiedName name, OfflineGroup group, Command command) {
        Answer answer = group.apply(command);
        if ((answer instanceof Answer.Held held ? held.answer() : answer)
                instanceof Answer.Rejected refusal) {
            throw changes.refusal(name, ReplicatedTexts.reword(refusal.message()));
        }
    }

    private OfflineGroup owner(QualifiedName name, int slot) {
        return groups.stream()
                .skip(1)
                .filter(
                        group ->
                                group.state().ownedSlots().stream()
                                        .anyMatch(
                                                run ->
                                                        run.firstSlot() <= slot
                                                                && slot <= run.lastSlot()))
                .findAny()
                .orElseThrow(
                        () ->
                                changes.refusal(
                                        name,
                                        "the recovered state has no group for sequences yet; restore a dump into a new cluster instead"));
    }

    private long schemaId(String name) {
        return groups.get(0).state().schemas().stream()
                .filter(schema -> schema.name().equals(name))
                .mapToLong(SchemaInfo::id)
                .findAny()
                .orElseThrow();
    }
}
