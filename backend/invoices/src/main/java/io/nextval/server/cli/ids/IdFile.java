package io.nextval.server.cli.ids;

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
 * each {@code sequence} is followed by its {@code columns}.
 */
final class IdFile {
    private static final String DATABASE = TableKey.DATABASE.key();
    private static final String SEQUENCE = TableKey.SEQUENCE.key();
    private static final String COLUMNS = "columns";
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
                            SEQUENCE,
                            COLUMNS));

    private IdFile() {}

    /** A column, and the line that names it. */
    record Column(ColumnName name, Line line) {}

    /** The columns of one sequence in one database, and the line that names the sequence. */
    record Entry(QualifiedName sequence, Line line, IdDatabase database, List<Column> columns) {}

    /**
     * Checks the file, without connecting to a database.
     *
     * @param schema of a sequence's name that has none
     */
    static List<Entry> read(Path file, String schema, TableSettings.Login login, boolean mayLag) {
        List<Line> lines = SYNTAX.read(file);
        if (lines.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    file + " names no column; it needs the keys database, sequence and columns");
        }
        List<Entry> entries = new ArrayList<>();
        for (List<Line> section : split(lines, DATABASE)) {
            IdDatabase database = database(section, file, login, mayLag);
            List<Line> rest = section.stream().filter(line -> !isLogin(line)).toList();
            if (rest.isEmpty()) {
                throw section.get(0)
                        .refusal(
                                "this database has no sequence; add sequence and columns below it");
            }
            for (List<Line> part : split(rest, SEQUENCE)) {
                entries.add(entry(part, database, schema));
            }
        }
        return entries;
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

    private static boolean isLogin(Line line) {
        return LOGIN.stream().anyMatch(key -> key.key().equals(line.key()));
    }

    private static IdDatabase database(
            List<Line> section, Path file, TableSettings.Login login, boolean mayLag) {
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
        return new IdDatabase(new TableSettings(values, file).database(login), first, mayLag);
    }

    private static Entry entry(List<Line> part, IdDatabase database, String schema) {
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
        columns.forEach(database::add);
        return new Entry(sequence, first, database, List.copyOf(columns));
    }
}
