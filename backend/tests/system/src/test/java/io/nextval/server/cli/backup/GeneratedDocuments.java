package io.nextval.server.cli.backup;

import io.nextval.server.state.model.Model;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The documents of a generated state. A sequence's own accounts are its documents, and the model
 * has those of its summarized numbers.
 *
 * @param directory where the exports go
 */
record GeneratedDocuments(String cluster, Model model, Path directory) {
    private static final String ANY_DATE = "2024-01-01";

    /** The sequences that have accounts. */
    List<String> sequences() throws SQLException {
        return Sql.rows(cluster, "SELECT DISTINCT sequence_name FROM nextval.numbers");
    }

    /**
     * The options that name the documents of a sequence: a query, or a file if it has summaries.
     *
     * @param prefix begins the value of each option
     */
    List<String> options(String name, String prefix) throws SQLException, IOException {
        if (model.summarized(name).isEmpty()) {
            return List.of(
                    "--documents=" + prefix + cluster, "--query=" + prefix + query("", name));
        }
        List<String> lines = new ArrayList<>(List.of("series,on_date,number,key,state"));
        for (Row row : rows(name)) {
            lines.add(line(row.series, row.date, Long.toString(row.number), row.key, row.state));
        }
        Path file = Files.write(Files.createTempFile(directory, "documents", ".csv"), lines);
        return List.of("--documents=" + prefix + file);
    }

    /**
     * Counts the documents that have an earlier date than the number before, although the sequence
     * forbids that. For example, the history has added WITH DATES IN ORDER after their draws.
     */
    int datesOutOfOrder(String name) throws SQLException {
        List<String> step =
                Sql.rows(
                        cluster,
                        "SELECT increment FROM nextval.sequences WHERE dates_in_order AND name = "
                                + literal(name));
        if (step.isEmpty()) {
            return 0;
        }
        Comparator<Row> ascending = Comparator.comparingLong(Row::number);
        List<Row> rows = rows(name);
        rows.removeIf(row -> row.state.equals("void"));
        rows.sort(step.get(0).startsWith("-") ? ascending.reversed() : ascending);
        Map<List<String>, String> previousDates = new HashMap<>();
        int count = 0;
        for (Row row : rows) {
            String previous = previousDates.put(List.of(row.series, row.period), row.date);
            if (previous != null && previous.compareTo(row.date) > 0) {
                count++;
            }
        }
        return count;
    }

    private record Row(
            String period, String series, String date, long number, String key, String state) {}

    private List<Row> rows(String name) throws SQLException {
        List<Row> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(cluster);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query("period_start, ", name))) {
            while (row.next()) {
                rows.add(
                        new Row(
                                Objects.requireNonNullElse(row.getString(1), ""),
                                Objects.requireNonNullElse(row.getString(2), ""),
                                row.getString(3),
                                row.getLong(4),
                                Objects.requireNonNullElse(row.getString(5), ""),
                                row.getString(6)));
            }
        }
        for (Model.Summarized one : model.summarized(name)) {
            Account account = one.account();
            rows.add(
                    new Row(
                            date(one.period(), ""),
                            one.series(),
                            date(
                                    account.day() == Days.NONE ? one.period() : account.day(),
                                    ANY_DATE),
                            account.number(),
                            Objects.requireNonNullElse(account.key(), ""),
                            "settled"));
        }
        return rows;
    }

    private static String query(String firstColumns, String name) {
        return "SELECT "
                + firstColumns
                + "series, coalesce(on_date, period_start, date '"
                + ANY_DATE
                + "') AS on_date, number, key, state FROM nextval.numbers WHERE state NOT IN ('skipped', 'summarized') AND sequence_name = "
                + literal(name);
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static String date(int day, String otherwise) {
        return Days.isValid(day) && day != Days.NONE ? Days.text(day) : otherwise;
    }

    private static String line(String... cells) {
        return Stream.of(cells)
                .map(cell -> '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
    }
}
