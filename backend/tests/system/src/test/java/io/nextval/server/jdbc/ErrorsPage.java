package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The table of errors of {@code docs/reference/errors.md}. */
final class ErrorsPage {
    private static final Path PAGE = SourceTree.DOCS.resolve("reference/errors.md");
    private static final String HEAD = "| situation | exception | SQLSTATE | HikariCP |";

    /** A row: the situation, the exception class, the SQLSTATEs, and the pool's reaction. */
    record Row(String situation, String type, String states, String pools) {}

    private ErrorsPage() {}

    static List<Row> rows() throws IOException {
        List<String> lines = Files.readAllLines(PAGE);
        List<Row> rows = new ArrayList<>();
        for (int i = lines.indexOf(HEAD) + 2; lines.get(i).startsWith("|"); i++) {
            String[] cells = lines.get(i).split("\\|", -1);
            rows.add(
                    new Row(
                            cells[1].strip(),
                            cells[2].strip(),
                            cells[3].strip(),
                            cells[4].strip()));
        }
        return rows;
    }

    /** Asserts that a matching row exists; {@code pools} is the start of its last cell. */
    static void assertSays(Class<? extends SQLException> type, String sqlState, String pools)
            throws IOException {
        assertRow(type, row -> row.states().contains("`" + sqlState + "`"), pools);
    }

    static void assertSaysOfItsCause(Class<? extends SQLException> type) throws IOException {
        assertRow(type, row -> row.states().equals("that of its cause"), "as for its cause");
    }

    private static void assertRow(
            Class<? extends SQLException> type, Predicate<Row> states, String pools)
            throws IOException {
        assertThat(rows())
                .anyMatch(
                        row ->
                                row.type().equals(type.getSimpleName())
                                        && states.test(row)
                                        && row.pools().startsWith(pools));
    }
}
