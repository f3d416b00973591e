package io.nextval.server.cli.tables;

import io.nextval.server.config.StartupException;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the {@link SettingsFile} that describes one table. */
public final class TableFile {
    static final int CHARS_MAX = SettingsFile.CHARS_MAX;

    private static final SettingsFile SYNTAX =
            new SettingsFile(
                    "table file",
                    "--table-file takes a table's description, not its rows",
                    "table = invoice",
                    Arrays.stream(TableKey.values()).map(TableKey::key).toList());

    private TableFile() {}

    /**
     * Reads a file.
     *
     * @throws StartupException if it is unreadable, or has a line that is not allowed
     */
    public static TableSettings read(Path file) {
        return settings(SYNTAX.read(file), file);
    }

    static TableSettings parse(String text, Path file) {
        return settings(SYNTAX.parse(text, file), file);
    }

    private static TableSettings settings(List<SettingsFile.Line> lines, Path file) {
        Map<TableKey, String> values = new EnumMap<>(TableKey.class);
        for (SettingsFile.Line line : lines) {
            TableKey key = TableKey.valueOf(line.key().toUpperCase(Locale.ROOT).replace('-', '_'));
            if (values.put(key, line.value()) != null) {
                throw line.refusal(line.key() + " is given twice; a file describes one table");
            }
        }
        return new TableSettings(values, file);
    }
}
