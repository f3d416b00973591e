package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The column "counters" of the table of state × event: a sequence with series, fiscal years and a
 * format, and what must be seen of it after an event. The expected values are written here.
 */
final class StoredCounters {
    private StoredCounters() {}

    static void create(String url) {
        StoredState.run(
                url,
                "CREATE SEQUENCE codes WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT 'INV/{YY}-{EE}/{MM}/{N:6}' WITH ACCOUNTS",
                "SELECT " + call("nextcode", "acme", "2026-03-31", ", key => 'order 1'"),
                "SELECT " + call("nextcode", "acme", "2026-05-01", ", key => 'order 2'"),
                "SELECT " + call("nextcode", "acme", "2026-06-01", ""),
                "SELECT void('codes', 2, 'typo', series => 'acme', on_date => '2026-06-01')",
                "ALTER SEQUENCE codes ADVANCE COUNTERS ('beta', '2026-04-01', 41), ('freed', '2025-04-01', 7)",
                "ALTER SEQUENCE codes CLOSE BEFORE '2026-04-01'",
                "ALTER SEQUENCE codes QUOTA COUNTERS 50");
    }

    private static String call(String function, String series, String date, String more) {
        return function
                + "('codes', series => '"
                + series
                + "', on_date => '"
                + date
                + "'"
                + more
                + ")";
    }

    private static String value(String url, String call) throws SQLException {
        return Sql.rows(url, "SELECT " + call).get(0);
    }

    /**
     * Asserts the cell of an event. It draws only if there is a margin, which means in a copy.
     *
     * @param margin how many numbers the event skips
     */
    static void assertKept(String cell, String url, long margin) throws SQLException {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT with_series, per, starting_month, time_zone, format, closed_before, new_counters_skip, counters FROM nextval.sequences WHERE name = 'codes'"))
                .as(cell)
                .singleElement()
                .asString()
                .matches(
                        "t(rue)?\\Q|year|4|Asia/Kolkata|INV/{YY}-{EE}/{MM}/{N:6}|2026-04-01|"
                                + margin
                                + "|3\\E");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT counters_quota FROM nextval.sequence_usage WHERE name = 'codes'"))
                .as(cell)
                .containsExactly("50");
        assertThat(value(url, call("peekcode", "acme", "2026-07-01", "")))
                .as(cell)
                .isEqualTo("INV/26-27/07/%06d", 3 + margin);
        assertThat(value(url, call("peekcode", "beta", "2027-03-31", "")))
                .as(cell)
                .isEqualTo("INV/26-27/03/%06d", 42 + margin);
        assertThat(value(url, call("nextcode", "acme", "2030-01-01", ", key => 'order 1'")))
                .as(cell)
                .isEqualTo("INV/25-26/03/000001");
        assertThat(value(url, call("nextcode", "acme", "2030-01-01", ", key => 'order 2'")))
                .as(cell)
                .isEqualTo("INV/26-27/05/000001");
        assertThat(
                        Sql.failure(url, "SELECT " + call("nextcode", "freed", "2026-03-31", ""))
                                .getSQLState())
                .as(cell)
                .isEqualTo("55000");

        List<String> accounts =
                new ArrayList<>(
                        List.of(
                                "acme|1|1|open|order 1|2026-03-31",
                                "acme|1|1|open|order 2|2026-05-01",
                                "acme|2|2|void||2026-06-01"));
        if (margin > 0) {
            assertThat(value(url, call("nextcode", "unknown", "2026-07-01", "")))
                    .as(cell)
                    .isEqualTo("INV/26-27/07/%06d", 1 + margin);
            accounts.add("acme|3|" + (2 + margin) + "|skipped||");
            accounts.add("beta|42|" + (41 + margin) + "|skipped||");
            accounts.add("unknown|1|" + margin + "|skipped||");
            accounts.add("unknown|" + (1 + margin) + "|" + (1 + margin) + "|open||2026-07-01");
        }
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT series, number, last_number, state, key, on_date FROM nextval.numbers WHERE sequence_name = 'codes' ORDER BY series, period_start, number"))
                .as(cell)
                .isEqualTo(accounts);
    }
}
