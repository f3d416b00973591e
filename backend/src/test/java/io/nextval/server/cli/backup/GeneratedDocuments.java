package io.nextval.server.cli.backup;

import io.nextval.server.state.model.Model;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;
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
import java.util.List;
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
        String query =
                "SELECT series, coalesce(on_date, period_start, date '"
                        + ANY_DATE
                        + "') AS on_date, number, key, state FROM nextval.numbers WHERE state NOT IN ('skipped', 'summarized') AND sequence_name = '"
                        + name.replace("'", "''")
                        + "'";
        List<Model.Summarized> summarized = model.summarized(name);
        if (summarized.isEmpty()) {
            return List.of("--documents=" + prefix + cluster, "--query=" + prefix + query);
        }
        List<String> lines = new ArrayList<>(List.of("series,on_date,number,key,state"));
        try (Connection connection = DriverManager.getConnection(cluster);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                lines.add(
                        line(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5)));
            }
        }
        for (Model.Summarized one : summarized) {
            Account account = one.account();
            int day = account.day() == Days.NONE ? one.period() : account.day();
            lines.add(
                    line(
                            one.series(),
                            Days.isValid(day) && day != Days.NONE ? Days.text(day) : ANY_DATE,
                            Long.toString(account.number()),
                            Objects.requireNonNullElse(account.key(), ""),
                            "settled"));
        }
        Path file = Files.write(Files.createTempFile(directory, "documents", ".csv"), lines);
        return List.of("--documents=" + prefix + file);
    }

    private static String line(String... cells) {
        return Stream.of(cells)
                .map(cell -> '"' + Objects.requireNonNullElse(cell, "").replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
    }
}
