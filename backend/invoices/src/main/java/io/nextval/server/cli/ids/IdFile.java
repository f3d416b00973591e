package io.nextval.server.cli.ids;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.tables.SettingsFile;
import io.nextval.server.cli.tables.SettingsFile.Line;
import io.nextval.server.cli.tables.TableKey;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Reads an id file. Each {@code database} begins a section with a login of its own, and within it
 * each {@code sequence} is followed by its {@code columns}. The {@link SequencePatterns} may stand
 * anywhere in a section.
 */
public final class IdFile {
    private static final String DATABASE = TableKey.DATABASE.key();
    private static final String SEQUENCE = TableKey.SEQUENCE.key();
    private static final String COLUMNS = "columns";
    private static final String SEQUENCES = "sequences";
    private static final String EXCLUDE = "exclude";
    private static final List<TableKey> LOGIN =
            List.of(TableKey.DATABASE, TableKey.DATABASE_USER, TableKey.DATABASE_PASSWORD_FILE);
    private static final SettingsFile SYNTAX =
            new SettingsFile(
                    "id file",
                    "--id-file takes the names of columns, not their ids",
                    "columns = orders.id",
                    List.of(
                            DATABASE,
                            TableKey.DATABASE_USER.key(),
                            TableKey.DATABASE_PASSWORD_FILE.key(),
                            SEQUENCES,
                            EXCLUDE,
                            SEQUENCE,
                            COLUMNS));

    private IdFile() {}

    /** A column, and the line that names it. */
    record Column(ColumnName name, Line line) {}

    /** The columns of one sequence in one database, and the line that names the sequence. */
    record Entry(QualifiedName sequence, Line line, List<Column> columns) {}

    /**
     * Checks the files, without connecting to a database, and returns their databases in order.
     *
     * @param schema of a sequence's name that has none
     */
    public static List<IdSection> read(List<Path> files, String schema, TableSettings.Login login) {
        return files.stream().flatMap(file -> read(file, schema, login).stream()).toList();
    }

    private static List<IdSection> read(Path file, String schema, TableSettings.Login login) {
        List<Line> lines = SYNTAX.read(file);
        if (lines.isEmpty()) {
            throw StartupException.usage(
                    file + " names no column; it needs the keys database, sequence and columns");
        }
        return split(lines, DATABASE).stream()
                .map(section -> section(section, database(section, file, login), schema))
                .toList();
    }

    private static IdSection section(List<Line> section, SourceDatabase database, String schema) {
        List<Line> includes = withKeys(section, SEQUENCES);
        List<Line> excludes = withKeys(section, EXCLUDE);
        List<Line> named = withKeys(section, SEQUENCE, COLUMNS);
        if (includes.isEmpty() && !excludes.isEmpty()) {
            throw excludes.get(0)
                    .refusal("this database has no pattern; add sequences = *, or remove exclude");
        } else if (includes.isEmpty() && named.isEmpty()) {
            throw section.get(0)
                    .refusal(
                            "this database has no sequence; add sequence and columns below it, or sequences = * for PostgreSQL");
        }
        return new IdSection(
                database,
                section.get(0),
                split(named, SEQUENCE).stream().map(part -> entry(part, schema)).toList(),
                includes.isEmpty() ? null : SequencePatterns.of(includes, excludes));
    }

    private static List<Line> withKeys(List<Line> lines, String... keys) {
        return lines.stream().filter(line -> List.of(keys).contains(line.key())).toList();
    }

    /** Begins a new list at each line with this key. */
    private static List<List<Line>> split(List<Line> lines, String key) {
        List<List<Line>> parts = new ArrayList<>();
        for (Line line : lines) {
            if (line.key().equals(key)) {
                parts.add(new ArrayList<>());
            } else if (parts.isEmpty()) {
                throw line.refusal(
                        "%s belongs to no %s; write the line %s = ... above it"
                                .formatted(line.key(), key, key));
            }
            parts.get(parts.size() - 1).add(line);
        }
        return parts;
    }

    private static SourceDatabase database(
            List<Line> section, Path file, TableSettings.Login login) {
        Map<TableKey, String> values = new EnumMap<>(TableKey.class);
        for (Line line : section) {
            for (TableKey key : LOGIN) {
                if (key.key().equals(line.key()) && values.put(key, line.value()) != null) {
                    throw line.refusal(
                            line.key()
                                    + " is given twice for one database; write each login below its database");
                }
            }
        }
        Line first = section.get(0);
        TableSettings.requireUrl(
                first.value(), remedy -> first.refusal("bad value for database: " + remedy));
        return new TableSettings(values, file).database(login);
    }

    private static Entry entry(List<Line> part, String schema) {
        Line first = part.get(0);
        QualifiedName sequence =
                TableSettings.sequence(
                        first.value(),
                        schema,
                        remedy -> first.refusal("bad value for sequence: " + remedy));
        List<Column> columns = new ArrayList<>();
        for (Line line : part.subList(1, part.size())) {
            ColumnName.parseAll(line).forEach(name -> columns.add(new Column(name, line)));
        }
        if (columns.isEmpty()) {
            throw first.refusal(
                    "this sequence has no columns; add a line such as columns = orders.id below it");
        }
        return new Entry(sequence, first, List.copyOf(columns));
    }
}
