package io.nextval.server.cli.ids;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.server.cli.tables.SettingsFile.Line;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One database of an id file, with the sequences that the file names or selects. Immutable. */
public final class IdSection {
    private final SourceDatabase source;
    private final Line line;
    private final List<IdFile.Entry> entries;
    private final @Nullable SequencePatterns patterns;

    IdSection(
            SourceDatabase source,
            Line line,
            List<IdFile.Entry> entries,
            @Nullable SequencePatterns patterns) {
        this.source = source;
        this.line = line;
        this.entries = entries;
        this.patterns = patterns;
    }

    public SourceDatabase source() {
        return source;
    }

    /** The line {@code database}, for refusals. */
    public Line line() {
        return line;
    }

    List<IdFile.Entry> entries() {
        return entries;
    }

    /** The line {@code sequences}; null if there is none. */
    @Nullable Line patternLine() {
        return patterns == null ? null : patterns.line();
    }

    /** Whether a pattern selects the sequence. */
    public boolean selects(LocalSequence sequence) {
        return patterns != null && patterns.select(sequence);
    }

    /** Whether a pattern matches a sequence of the user, but cannot tell its columns. */
    public boolean lacksColumnsOf(LocalSequence sequence) {
        return patterns != null
                && sequence.owner() == null
                && !sequence.isOfExtension()
                && patterns.match(sequence);
    }

    /** Returns the exclusions without a wildcard, and whether each matches in the database. */
    public Map<String, Boolean> exclusions(ResolvedFile file) {
        return patterns == null ? Map.of() : patterns.matches(file.sequences());
    }

    /**
     * Finds the sequences of a PostgreSQL database that this section stands for. It only reads the
     * catalog, within the connection's transaction if there is one.
     *
     * <p>A line {@code sequence} names a sequence of the cluster. It stands for the database's
     * sequence of that name, and for each one that fills its columns or is owned by one. A sequence
     * that only a pattern selects has its own name in the cluster.
     */
    public ResolvedFile resolve(Connection database) throws SQLException {
        LocalCatalog catalog = LocalCatalog.read(database);
        List<StartupException> problems = new ArrayList<>();
        Map<QualifiedName, List<LocalColumn>> named = named(database, problems);
        List<Served> served = new ArrayList<>();
        List<LocalSequence> others = new ArrayList<>();
        for (LocalSequence sequence : catalog.sequences()) {
            Set<LocalColumn> columns = new LinkedHashSet<>(sequence.filled());
            if (sequence.owner() != null) {
                columns.add(sequence.owner());
            }
            List<QualifiedName> names = new ArrayList<>();
            named.forEach(
                    (name, listed) -> {
                        if (name.equals(sequence.name())
                                || !Collections.disjoint(listed, columns)) {
                            names.add(name);
                        }
                    });
            if (names.isEmpty() && selects(sequence)) {
                names.add(sequence.name());
            }
            if (names.size() == 1) {
                columns.addAll(named.getOrDefault(names.get(0), List.of()));
                served.add(
                        new Served(
                                names.get(0),
                                sequence,
                                List.copyOf(columns),
                                catalog.references(columns)));
            } else {
                others.add(sequence);
            }
            if (names.size() > 1) {
                problems.add(
                        line.refusal(
                                "the sequence %s of %s belongs to both %s and %s; name it and its columns below only one of them"
                                        .formatted(
                                                sequence.name().toSql(),
                                                source.shown(),
                                                names.get(0).toSql(),
                                                names.get(1).toSql())));
            }
        }
        return new ResolvedFile(served, others, named, problems);
    }

    private Map<QualifiedName, List<LocalColumn>> named(
            Connection database, List<StartupException> problems) throws SQLException {
        Map<QualifiedName, List<LocalColumn>> named = new LinkedHashMap<>();
        for (IdFile.Entry entry : entries) {
            List<LocalColumn> columns =
                    named.computeIfAbsent(entry.sequence(), name -> new ArrayList<>());
            for (IdFile.Column column : entry.columns()) {
                LocalColumn found = LocalCatalog.find(database, column.name());
                if (found != null) {
                    columns.add(found);
                } else {
                    problems.add(
                            column.line()
                                    .refusal(
                                            "%s has no column %s; correct the name, or migrate the database first"
                                                    .formatted(source.shown(), column.name())));
                }
            }
        }
        return named;
    }
}
