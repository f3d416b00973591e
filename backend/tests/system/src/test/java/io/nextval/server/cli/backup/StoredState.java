package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One example of each kind of state that users store, and what must be seen of it after an event.
 * The expected values are written here; none is read from a node.
 */
public final class StoredState {
    /** What the release could store that wrote the state. */
    private enum Written {
        WITHOUT_KEYS,
        WITHOUT_DATES,
        COMPLETE
    }

    private static final String ACCOUNTS = " FROM nextval.numbers WHERE sequence_name = 'invoices'";

    private final Written written;
    private final Instant from;
    private final Instant until;
    private long nextOrder = 20;

    private StoredState(Written written, Instant from, Instant until) {
        this.written = written;
        this.from = from;
        this.until = until;
    }

    /** Stores the state in a cluster. */
    static StoredState create(String url) {
        Instant from = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        run(
                url,
                "CREATE USER anna PASSWORD 'hush'",
                "CREATE SEQUENCE orders AS integer START 10 INCREMENT 5 MAXVALUE 1000000",
                "SELECT nextval('orders') FROM generate_series(1, 2)",
                "GRANT USAGE ON SEQUENCE orders TO anna",
                "CREATE SEQUENCE builds KEEP KEYS '400 days'",
                "SELECT number_for('builds', 'commit a')",
                "SELECT number_for('builds', 'commit b')",
                "CREATE SEQUENCE invoices START 1000 WITH ACCOUNTS",
                "SELECT number_for('invoices', 'order 1')",
                "SELECT number_for('invoices', 'order 2')",
                "SELECT number_for('invoices', 'order 3')",
                "SELECT settle('invoices', 1000)",
                "SELECT void('invoices', 1001, 'customer''s wish')",
                "SELECT advance('invoices', 1010, 'paper forms')",
                "ALTER SEQUENCE invoices QUOTA KEYS 500 ACCOUNTS 600",
                "GRANT pg_monitor TO anna");
        StoredCounters.create(url);
        return new StoredState(Written.COMPLETE, from, Instant.now());
    }

    /**
     * Returns as much of that state as a release has stored in a data directory. Call it before a
     * node opens the directory, because the times of its files tell when that was.
     */
    static StoredState of(ReleasedData release, Path data) throws IOException {
        Written written =
                switch (release.version()) {
                    case "0.1.0-early" -> Written.WITHOUT_KEYS;
                    case "0.1.0" -> Written.WITHOUT_DATES;
                    default -> Written.COMPLETE;
                };
        try (Stream<Path> files = Files.walk(data)) {
            LongSummaryStatistics millis =
                    files.mapToLong(file -> file.toFile().lastModified()).summaryStatistics();
            // An archive keeps only whole seconds.
            Instant until = Instant.ofEpochMilli(millis.getMax()).plusSeconds(1);
            return new StoredState(written, Instant.ofEpochMilli(millis.getMin()), until);
        }
    }

    /** Asserts the counters, and first creates them if the release had none. */
    void assertCountersWork(String url) throws SQLException {
        if (written != Written.COMPLETE) {
            StoredCounters.create(url);
        }
        StoredCounters.assertKept("counters × upgrade", url, 0);
    }

    public static void run(String url, String... statements) {
        for (String sql : statements) {
            TestCluster.onceAllAreSeen(
                    () -> {
                        Sql.execute(url, sql);
                        return true;
                    });
        }
    }

    /** Asserts one row of the table, for an event that skips no numbers. */
    void assertKept(String event, String url) throws SQLException {
        assertKept(event, url, 0, true);
        nextOrder += 5;
    }

    /**
     * Asserts one row of the table in a copy of the cluster.
     *
     * @param margin how many numbers the event skips
     * @param withUsers whether it copies users and their privileges
     */
    void assertKept(String event, String url, long margin, boolean withUsers) throws SQLException {
        assertThat(Sql.next(url, "orders"))
                .as("position × %s", event)
                .isEqualTo(nextOrder + 5 * margin);
        assertOptions("options × " + event, url);
        assertGrants("grants × " + event, url, withUsers);
        if (written != Written.WITHOUT_KEYS) {
            assertKeys("keys × " + event, url);
            assertAccounts("accounts × " + event, url, margin);
        }
        if (written == Written.COMPLETE) {
            StoredCounters.assertKept("counters × " + event, url, margin);
        }
    }

    private void assertOptions(String cell, String url) throws SQLException {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT data_type, start_value, increment, max_value FROM nextval.sequences WHERE name = 'orders'"))
                .as(cell)
                .containsExactly("integer|10|5|1000000");
        if (written != Written.WITHOUT_KEYS) {
            assertThat(
                            Sql.rows(
                                    url,
                                    "SELECT keep_keys FROM nextval.sequences WHERE name = 'builds'"))
                    .as(cell)
                    .containsExactly("400 days");
            assertThat(
                            Sql.rows(
                                    url,
                                    "SELECT keys_quota, accounts_quota FROM nextval.sequence_usage WHERE name = 'invoices' AND accounts IS NOT NULL"))
                    .as(cell)
                    .containsExactly(written == Written.COMPLETE ? "500|600" : "default|default");
        }
    }

    private void assertGrants(String cell, String url, boolean withUsers) throws SQLException {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT grantee, privilege_type FROM information_schema.usage_privileges WHERE object_name = 'orders' AND grantee = 'anna'"))
                .as(cell)
                .isEqualTo(withUsers ? List.of("anna|USAGE") : List.of());
        assertThat(Run.of("dump", url).done().out().contains("GRANT pg_monitor TO anna"))
                .as(cell)
                .isEqualTo(withUsers && written == Written.COMPLETE);
    }

    private static void assertKeys(String cell, String url) throws SQLException {
        assertThat(Sql.rows(url, "SELECT number_for('builds', 'commit b')"))
                .as(cell)
                .containsExactly("2");
        assertThat(Sql.rows(url, "SELECT number_for('invoices', 'order 3')"))
                .as(cell)
                .containsExactly("1002");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT name, keys FROM nextval.sequence_usage WHERE keys > 0 AND name <> 'codes' ORDER BY name"))
                .as(cell)
                .containsExactly("builds|2", "invoices|3");
    }

    private void assertAccounts(String cell, String url, long margin) throws SQLException {
        List<String> expected =
                new ArrayList<>(
                        List.of(
                                "1000|1000|settled|order 1",
                                "1001|1001|void|order 2",
                                "1002|1002|open|order 3"));
        long next = 1003;
        if (written == Written.COMPLETE) {
            expected.add("1003|1010|skipped|");
            next = 1011;
        }
        if (margin > 0) {
            expected.add(next + "|" + (next + margin - 1) + "|skipped|");
        }
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT number, last_number, state, key"
                                        + ACCOUNTS
                                        + " ORDER BY number"))
                .as(cell)
                .isEqualTo(expected);
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT reason"
                                        + ACCOUNTS
                                        + " AND state IN ('void', 'skipped') ORDER BY number"))
                .as(cell)
                .startsWith("customer's wish")
                .doesNotContain("");
        assertThat(Sql.rows(url, "SELECT settled('invoices')")).as(cell).containsExactly("1001");
        List<Optional<Instant>> dates = dates(url, 1001);
        if (written == Written.COMPLETE) {
            assertThat(dates)
                    .as(cell)
                    .allSatisfy(date -> assertThat(date.orElseThrow()).isBetween(from, until));
        } else {
            assertThat(dates).as(cell).allMatch(Optional::isEmpty);
        }
    }

    /** When an invoice's number was drawn, and when it ended. */
    static List<Optional<Instant>> dates(String url, long number) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT drawn_at, ended_at"
                                        + ACCOUNTS
                                        + " AND number = "
                                        + number)) {
            assertThat(row.next()).isTrue();
            return List.of(
                    Optional.ofNullable(row.getTimestamp(1)).map(Timestamp::toInstant),
                    Optional.ofNullable(row.getTimestamp(2)).map(Timestamp::toInstant));
        }
    }
}
