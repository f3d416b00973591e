package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The retention of idempotency keys, the warnings when they are deleted, and their quotas. */
@Timeout(90)
@Tag("thorough")
class KeptKeysIT {
    private final String url = "jdbc:nextval:mem:KeptKeysIT-" + UUID.randomUUID();

    private String value(String sql) throws SQLException {
        return Sql.rows(url, sql).get(0);
    }

    /** The SQLSTATE and the text of each warning. */
    private String warnings(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            StringJoiner all = new StringJoiner("\n");
            for (SQLWarning w = statement.getWarnings(); w != null; w = w.getNextWarning()) {
                all.add(w.getSQLState() + " " + w.getMessage());
            }
            return all.toString();
        }
    }

    private void createWithKeys(String name, String options) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE " + name + " " + options);
        for (String key : List.of("a", "b", "c")) {
            value("SELECT number_for('" + name + "', '" + key + "')");
        }
    }

    @Test
    void aKeyStaysAsLongAsItsAccount() throws SQLException {
        createWithKeys("invoices", "KEEP KEYS '1 second' WITH ACCOUNTS");
        createWithKeys("builds", "KEEP KEYS '1 second'");
        await("the expiry of a later key without an account")
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1500))
                .until(() -> !value("SELECT number_for('builds', 'c')").equals("3"));
        assertThat(value("SELECT number_for('invoices', 'a')")).isEqualTo("1");

        assertThat(warnings("SELECT setval('invoices', 50)")).doesNotContain("01NV4");
        assertThat(warnings("ALTER SEQUENCE invoices RESTART WITH 70")).doesNotContain("01NV4");
        assertThat(value("SELECT number_for('invoices', 'b')")).isEqualTo("2");
        assertThat(value("SELECT number_for('invoices', 'd')")).isEqualTo("70");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT number, last_number FROM nextval.numbers WHERE state = 'skipped' ORDER BY number"))
                .containsExactly("4|50", "51|69");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "CACHE 1 | SELECT setval('s', 1) | 3 idempotency keys",
                "CACHE 1 | ALTER SEQUENCE s RESTART | 3 idempotency keys",
                "CACHE 1 | DROP SEQUENCE s | 3 idempotency keys",
                "WITH ACCOUNTS | DROP SEQUENCE s | 3 accounts",
                "WITH ACCOUNTS | ALTER SEQUENCE s WITHOUT ACCOUNTS | 3 accounts"
            })
    void statementsThatDeleteKeysReportTheCount(String options, String sql, String count)
            throws SQLException {
        createWithKeys("s", options);
        assertThat(warnings(sql)).contains("01NV4", count);
    }

    @Test
    void advanceKeepsKeysAndNeverGoesBack() throws SQLException {
        createWithKeys("up", "INCREMENT 10");
        assertThat(warnings("SELECT advance('up', 95)")).isEmpty();
        assertThat(value("SELECT advance('up', 5)")).isEqualTo("91");
        assertThat(value("SELECT number_for('up', 'b')")).isEqualTo("11");
        assertThat(Sql.next(url, "up")).isEqualTo(101);

        createWithKeys("down", "INCREMENT -1 MINVALUE -100");
        value("SELECT advance('down', -50)");
        value("SELECT advance('down', -7)");
        assertThat(Sql.next(url, "down")).isEqualTo(-51);
        assertThat(Sql.failure(url, "SELECT advance('down', -101)").getSQLState())
                .isEqualTo("22003");
    }

    @Test
    void advanceIsAtomicBesideDraws() throws Exception {
        Sql.execute(url, "CREATE SEQUENCE s");
        Set<Long> drawn = ConcurrentHashMap.newKeySet();
        Callable<Void> client =
                () -> {
                    for (int i = 0; i < 50; i++) {
                        long number = Sql.next(url, "s");
                        assertThat(drawn.add(number)).as("%d is new", number).isTrue();
                        value("SELECT advance('s', " + (number + 1) + ")");
                    }
                    return null;
                };
        ExecutorService clients = Executors.newFixedThreadPool(4);
        try {
            for (Future<Void> end : clients.invokeAll(Collections.nCopies(4, client))) {
                end.get();
            }
        } finally {
            clients.shutdownNow();
        }
        assertThat(drawn).hasSize(200);
    }

    @Test
    void settledPassesASkippedRangeAndReportsIt() throws SQLException {
        createWithKeys("s", "WITH ACCOUNTS");
        value("SELECT advance('s', 10, 'paper forms')");
        assertThat(value("SELECT settled('s')")).isEmpty();
        value("SELECT settle('s', 1, 2, 3)");
        assertThat(value("SELECT settled('s')")).isEqualTo("10");
        assertThat(warnings("SELECT settled('s')")).contains("4 to 10 were skipped: paper forms");
    }

    @Test
    void aQuotaRefusesOnlyWhatIsNewAndKeepsWhatIsAboveIt() throws SQLException {
        createWithKeys("s", "WITH ACCOUNTS");
        Sql.execute(url, "ALTER SEQUENCE s QUOTA KEYS 2");
        SQLException refusal = Sql.failure(url, "SELECT number_for('s', 'd')");
        assertThat(refusal.getSQLState()).isEqualTo("54000");
        assertThat(refusal.getMessage())
                .contains("quota of 2 idempotency keys")
                .doesNotContain("forget");
        assertThat(value("SELECT number_for('s', 'c')")).isEqualTo("3");
        assertThat(Sql.next(url, "s")).isEqualTo(4);

        Sql.execute(url, "ALTER SEQUENCE s QUOTA KEYS DEFAULT ACCOUNTS 4");
        assertThat(Sql.failure(url, "SELECT nextval('s')").getMessage())
                .contains("quota of 4 accounts");
        assertThat(value("SELECT void('s', 4, 'still possible')")).isEqualTo("1");
        Sql.execute(url, "ALTER SEQUENCE s QUOTA ACCOUNTS UNLIMITED");
        assertThat(value("SELECT number_for('s', 'd')")).isEqualTo("5");
    }

    @Test
    void aReachedQuotaIsAProblemUntilItsAdviceIsFollowed() throws SQLException {
        createWithKeys("s", "WITH ACCOUNTS PROTECTED");
        Sql.execute(url, "ALTER SEQUENCE s QUOTA ACCOUNTS 3");
        String refused =
                "SELECT problem || ': ' || advice FROM nextval.problems WHERE kind = 'draws_refused'";
        await().atMost(Duration.ofMinutes(1)).until(() -> !Sql.rows(url, refused).isEmpty());
        String problem = value(refused);
        assertThat(problem)
                .startsWith("draws of sequence s are refused: its quota of accounts is used up");

        Sql.execute(url, problem.substring(problem.indexOf("ALTER SEQUENCE")));

        assertThat(Sql.next(url, "s")).isEqualTo(4);
        await().atMost(Duration.ofMinutes(1)).until(() -> Sql.rows(url, refused).isEmpty());
    }

    @Test
    void aQueryFindsAKeyByAnySpellingOfItsUuid() throws SQLException {
        String uuid = "'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'::uuid";
        Sql.execute(url, "CREATE SEQUENCE s WITH ACCOUNTS");
        value("SELECT number_for('s', " + uuid + ")");
        assertThat(Sql.rows(url, "SELECT number FROM nextval.numbers WHERE key = " + uuid))
                .containsExactly("1");
        assertThat(
                        Sql.failure(
                                        url,
                                        "SELECT number FROM nextval.numbers WHERE key = 'zz'::uuid")
                                .getSQLState())
                .isEqualTo("22P02");
    }
}
