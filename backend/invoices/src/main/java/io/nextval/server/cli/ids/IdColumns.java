package io.nextval.server.cli.ids;

import io.nextval.server.cli.tables.SettingsFile;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.OptimizerList;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * The columns that hold the ids of sequences, in any number of databases. Each refusal is a {@link
 * StartupException} that names the line of the id file. One thread.
 */
public final class IdColumns {
    private record Entry(
            SettingsFile.Line line, IdDatabase database, List<IdFile.Column> columns) {}

    private final Map<QualifiedName, List<Entry>> entries = new LinkedHashMap<>();

    /** The sequences that a line names, which must exist. A pattern may select others. */
    private final Set<QualifiedName> named = new LinkedHashSet<>();

    private final HeldRanges ranges;

    private IdColumns(HeldRanges ranges) {
        this.ranges = ranges;
    }

    /**
     * Reads the sequences and the ranges of the sections' PostgreSQL databases, but no ids yet.
     *
     * @param mayLag whether the user has said that the databases may lack rows
     * @param newName gives the name that a sequence of the cluster has after the user's changes
     */
    public static IdColumns of(
            List<IdSection> sections, boolean mayLag, UnaryOperator<QualifiedName> newName)
            throws IOException {
        IdColumns all = new IdColumns(new HeldRanges(newName));
        for (IdSection section : sections) {
            all.add(section, new IdDatabase(section.source(), section.line(), mayLag));
        }
        return all;
    }

    private void add(IdSection section, IdDatabase database) throws IOException {
        for (IdFile.Entry entry : section.entries()) {
            named.add(entry.sequence());
            add(entry.sequence(), new Entry(entry.line(), database, entry.columns()));
        }
        ResolvedFile file = database.resolve(section);
        if (file == null) {
            return;
        }
        ranges.add(section, file);
        SettingsFile.Line pattern = section.patternLine();
        for (ResolvedFile.Served served : file.served()) {
            if (pattern != null && !file.named().containsKey(served.clusterName())) {
                List<IdFile.Column> columns =
                        served.columns().stream()
                                .filter(LocalColumn::isInteger)
                                .map(column -> new IdFile.Column(ColumnName.of(column), pattern))
                                .toList();
                add(served.clusterName(), new Entry(pattern, database, columns));
                QualifiedName issuer = ranges.issuer(served.sequence());
                if (issuer != null && !issuer.equals(served.clusterName())) {
                    add(issuer, new Entry(pattern, database, columns)); // after a rename
                }
            }
        }
    }

    private void add(QualifiedName name, Entry entry) {
        entry.columns().forEach(entry.database()::add);
        entries.computeIfAbsent(name, first -> new ArrayList<>()).add(entry);
    }

    /** Returns the sequences that have columns or ranges. */
    Set<QualifiedName> sequences() {
        Set<QualifiedName> all = new LinkedHashSet<>(entries.keySet());
        all.addAll(ranges.recorded());
        return all;
    }

    public boolean has(QualifiedName name) {
        return entries.containsKey(name) || hasRanges(name);
    }

    boolean isNamed(QualifiedName name) {
        return named.contains(name);
    }

    /** Whether a database has the record of a range of this sequence. */
    public boolean hasRanges(QualifiedName name) {
        return ranges.isRecorded(name);
    }

    /** Returns the mark that a sequence with ranges and this comment must get. */
    public RangeMark mark(QualifiedName name, @Nullable String comment) {
        return ranges.mark(name, RangeMark.of(comment));
    }

    /** Whether the files show every database that the mark of a sequence names. */
    public boolean cover(QualifiedName name, RangeMark mark) {
        return ranges.cover(name, mark);
    }

    /**
     * Returns the statement that creates a sequence with ranges, for a cluster or a dump that is
     * older than its first range; null if the sequence has none.
     */
    @Nullable String creation(QualifiedName name) {
        Long increment = ranges.increments().get(name);
        return increment == null
                ? null
                : "CREATE SEQUENCE IF NOT EXISTS " + name.toSql() + " INCREMENT " + increment;
    }

    /** Gives the place in the file, and the SQL, of each {@link #creation}. */
    public void creations(BiConsumer<String, String> to) {
        for (QualifiedName name : ranges.increments().keySet()) {
            to.accept(line(name).place(), Objects.requireNonNull(creation(name)));
        }
    }

    /**
     * Refuses a named sequence that is not one of these.
     *
     * @param where what has the existing sequences, such as {@code the dump}
     */
    public void requireKnown(Collection<QualifiedName> existing, String where) {
        for (QualifiedName name : named) {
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
        IdRule rule = new IdRule(definition, optimizers(name, comment), lastValue, called);
        requirePlain(name, definition);
        Reading found = read(name, comment, rule);
        return rule.after(found.stored(), found.report());
    }

    /** A database with a range uses each value as one id, whatever an older comment says. */
    List<IdOptimizer> optimizers(QualifiedName name, @Nullable String comment) {
        OptimizerList list = OptimizerList.of(comment);
        return (hasRanges(name) && !list.optimizers().isEmpty()
                        ? list.with(IdOptimizer.NONE, List.of())
                        : list)
                .optimizers();
    }

    /** What the columns of one sequence hold, and where its ranges end. */
    record Reading(List<StoredIds> stored, List<String> report) {}

    Reading read(QualifiedName name, @Nullable String comment, IdRule rule) throws IOException {
        List<StoredIds> stored = new ArrayList<>();
        List<String> report = new ArrayList<>();
        for (Entry entry : entries.getOrDefault(name, List.of())) {
            for (IdFile.Column column : entry.columns()) {
                StoredIds ids = entry.database().read(column, rule);
                report.add(column.name() + " in " + entry.database() + ": " + describe(ids, rule));
                stored.add(ids);
            }
        }
        for (HeldRanges.End end : ranges.of(name, RangeMark.isIn(comment))) {
            BigInteger last = BigInteger.valueOf(end.last());
            report.add(end.holder() + ": its range ends at " + last);
            stored.add(new StoredIds(end.limit(), last, last));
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
                                    + " has CYCLE, so its ids do not show its position; remove it from the id file or exclude it there");
        } else if (definition.accounts() || !definition.numbering().isNone()) {
            throw line(name)
                    .refusal(
                            name.toSql()
                                    + " has accounts, series, periods or a format, so its numbers are not plain ids; remove it from the id file or exclude it there, and name its table with --table-file or --documents");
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

    /** The first line that stands for a sequence. */
    SettingsFile.Line line(QualifiedName name) {
        List<Entry> known = entries.get(name);
        return known != null ? known.get(0).line() : ranges.of(name, true).get(0).line();
    }
}
