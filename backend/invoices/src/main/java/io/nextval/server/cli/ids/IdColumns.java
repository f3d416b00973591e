package io.nextval.server.cli.ids;

import io.nextval.server.cli.tables.SettingsFile;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.optimizers.OptimizerList;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The columns that hold the ids of sequences, in any number of databases. Each refusal is a {@link
 * StartupException} that names the line of the id file. One thread.
 */
public final class IdColumns {
    private record Entry(SettingsFile.Line line, IdDatabase database, List<IdFile.Column> columns) {}

    private final Map<QualifiedName, List<Entry>> entries = new LinkedHashMap<>();

    private IdColumns() {}

    /**
     * Takes the columns that the sections name.
     *
     * @param mayLag whether the user has said that the databases may lack rows
     */
    public static IdColumns of(List<IdSection> sections, boolean mayLag) {
        IdColumns all = new IdColumns();
        for (IdSection section : sections) {
            IdDatabase database = new IdDatabase(section.source(), section.line(), mayLag);
            for (IdFile.Entry entry : section.entries()) {
                entry.columns().forEach(database::add);
                all.entries.computeIfAbsent(entry.sequence(), name -> new ArrayList<>()).add(new Entry(entry.line(), database, entry.columns()));
            }
        }
        return all;
    }

    /** Returns the sequences, in the order of the files. */
    public Set<QualifiedName> sequences() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    public boolean has(QualifiedName name) {
        return entries.containsKey(name);
    }

    /**
     * Refuses a sequence that is not one of these.
     *
     * @param where what has the existing sequences, such as {@code the dump}
     */
    public void requireKnown(Collection<QualifiedName> existing, String where) {
        for (QualifiedName name : entries.keySet()) {
            if (!existing.contains(name)) {
                List<String> names = existing.stream().map(QualifiedName::toSql).toList();
                String hint = NearestName.hint(name.toSql(), names);
                throw line(name)
                        .refusal(
                                "%s has no sequence %s; correct the name, or see docs/reference/disasters.md#changes-since-the-backup if it is newer%s"
                                        .formatted(where, name.toSql(), hint));
            }
        }
    }

    /**
     * Reads the columns of a sequence that this {@link #has}, and returns its position after them.
     *
     * @param comment the sequence's comment, which records its optimizers
     * @param lastValue the known position, without a margin
     * @param called whether {@code lastValue} was issued
     */
    public IdEvidence evidence(
            QualifiedName name,
            SequenceDefinition definition,
            @Nullable String comment,
            long lastValue,
            boolean called)
            throws IOException {
        IdRule rule =
                new IdRule(definition, OptimizerList.of(comment).optimizers(), lastValue, called);
        requirePlain(name, definition);
        Reading found = read(name, rule);
        return rule.after(found.stored(), found.report());
    }

    /** What the columns of one sequence hold. */
    record Reading(List<StoredIds> stored, List<String> report) {}

    Reading read(QualifiedName name, IdRule rule) throws IOException {
        List<StoredIds> stored = new ArrayList<>();
        List<String> report = new ArrayList<>();
        for (Entry entry : entriesOf(name)) {
            for (IdFile.Column column : entry.columns()) {
                StoredIds ids = entry.database().read(column, rule);
                report.add(column.name() + " in " + entry.database() + ": " + describe(ids, rule));
                stored.add(ids);
            }
        }
        if (rule.exhausts(stored) && stored.stream().anyMatch(StoredIds::passesBound)) {
            throw line(name)
                    .refusal(
                            "the ids of %s reach its %s, and go on beyond it (%s). If that bound was changed, repeat the ALTER SEQUENCE, in a restore or a recovery with --changes; otherwise name a view that has only this sequence's ids"
                                    .formatted(
                                            name.toSql(),
                                            rule.boundInSql(),
                                            String.join("; ", report)));
        }
        return new Reading(stored, List.copyOf(report));
    }

    /** Refuses a sequence whose position does not follow from its ids. */
    void requirePlain(QualifiedName name, SequenceDefinition definition) {
        if (definition.cycle()) {
            throw line(name)
                    .refusal(
                            name.toSql()
                                    + " has CYCLE, so its ids do not show its position; remove it from the id file");
        } else if (definition.accounts() || !definition.numbering().isNone()) {
            throw line(name)
                    .refusal(
                            name.toSql()
                                    + " has accounts, series, periods or a format, so its numbers are not plain ids; remove it from the id file, and name its table with --table-file or --documents");
        }
    }

    private static String describe(StoredIds ids, IdRule rule) {
        if (ids.last() == null) {
            return "empty";
        }
        String last =
                ids.lastInReach() == null
                        ? "no id"
                        : (rule.ascends() ? "greatest id " : "least id ") + ids.lastInReach();
        return ids.passesBound()
                ? last + ", apart from those beyond " + rule.boundInSql() + ", up to " + ids.last()
                : last;
    }

    /** The first line that names a sequence. */
    SettingsFile.Line line(QualifiedName name) {
        return entriesOf(name).get(0).line();
    }

    private List<Entry> entriesOf(QualifiedName name) {
        return Objects.requireNonNull(entries.get(name));
    }
}
