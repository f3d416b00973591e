package io.nextval.server.cli.importing;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.IdColumn;
import io.nextval.server.cli.importing.source.Source;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.QualifiedName;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The id file that names the columns which an import has found. One thread. */
final class IdFileText {
    /** The columns of each sequence, by its name in the cluster. */
    private record Section(
            SourceDatabase database,
            Map<String, List<IdColumn>> columns,
            Map<String, List<IdColumn>> guesses) {}

    private final List<Section> sections = new ArrayList<>();

    /** Adds the sequences of a database, except those with CYCLE, which an id file refuses. */
    void add(SourceDatabase database, Source source, List<Finding> findings) {
        Map<String, List<IdColumn>> columns = new LinkedHashMap<>();
        Map<String, List<IdColumn>> guesses = new LinkedHashMap<>();
        for (Finding finding : findings) {
            if (!(finding instanceof SourceSequence sequence && sequence.cycle())) {
                columns.put(finding.name(), source.filledColumns(finding.name()));
                guesses.put(finding.name(), source.namesakeColumns(finding.name()));
            }
        }
        sections.add(new Section(database, columns, guesses));
    }

    /**
     * Returns the file for sequences in this schema. What is incomplete or a guess is a comment.
     */
    List<String> lines(String schema) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "# Written by nextval import. Check and complete the lines that are comments, and add the URL properties.");
        for (Section section : sections) {
            boolean hasColumns = !section.columns().values().stream().allMatch(List::isEmpty);
            lines.add("");
            login(section.database()).forEach(line -> lines.add((hasColumns ? "" : "# ") + line));
            section.columns()
                    .forEach(
                            (name, columns) -> {
                                String mark = columns.isEmpty() ? "# " : "";
                                String sequence = new QualifiedName(schema, name).toSql();
                                lines.add(mark + "sequence = " + sequence);
                                lines.add(
                                        mark
                                                + "columns = "
                                                + names(
                                                        columns.isEmpty()
                                                                ? section.guesses()
                                                                        .getOrDefault(
                                                                                name, List.of())
                                                                : columns));
                            });
        }
        return lines.stream().map(PlainText::oneLine).toList();
    }

    /** The URL loses its properties, because they may hold a password. */
    private static List<String> login(SourceDatabase database) {
        List<String> lines = new ArrayList<>(List.of("database = " + database.shown()));
        if (database.user() != null) {
            lines.add("database-user = " + database.user());
        }
        Path passwordFile = database.passwordFile();
        if (passwordFile != null) {
            lines.add("database-password-file = " + passwordFile.toAbsolutePath());
        } else {
            lines.add("# database-password-file =");
        }
        return lines;
    }

    private static String names(List<IdColumn> columns) {
        return columns.stream()
                .map(
                        each ->
                                Stream.of(each.schema(), each.table(), each.column())
                                        .map(part -> SqlQuotes.identifier(part, "\""))
                                        .collect(Collectors.joining(".")))
                .collect(Collectors.joining(", "));
    }
}
