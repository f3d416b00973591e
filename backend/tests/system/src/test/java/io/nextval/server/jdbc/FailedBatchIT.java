package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import static java.sql.Statement.EXECUTE_FAILED;
import static java.sql.Statement.SUCCESS_NO_INFO;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A batch that fails reports every number that it drew. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailedBatchIT {
    private static final String URL = "jdbc:nextval:mem:FailedBatchIT";
    private static final int OK = SUCCESS_NO_INFO;
    private static final int FAILED = EXECUTE_FAILED;

    private Connection connection;

    @BeforeAll
    void start() throws SQLException {
        connection = DriverManager.getConnection(URL);
    }

    @AfterAll
    void stop() throws SQLException {
        connection.close();
    }

    @Test
    void reportsTheKeysThatWereInFlightAndSendsNoMore() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE inv PER YEAR FORMAT '{YYYY}-{N:4}' WITH ACCOUNTS");
        Sql.execute(URL, "ALTER SEQUENCE inv CLOSE BEFORE '2026-01-01'");
        try (PreparedStatement draw =
                connection.prepareStatement("SELECT nextcode('inv', on_date => ?, key => ?)")) {
            for (int i = 0; i < 300; i++) {
                draw.setObject(1, LocalDate.of(i == 2 || i == 9 ? 2025 : 2026, 2, 1));
                draw.setString(2, "order " + i);
                draw.addBatch();
            }
            BatchUpdateException failure =
                    catchThrowableOfType(BatchUpdateException.class, draw::executeLargeBatch);

            long[] counts = failure.getLargeUpdateCounts();
            List<String> keys = keys(draw);
            List<String> reported = new ArrayList<>();
            for (int i = 0; i < counts.length; i++) {
                if (counts[i] == OK) {
                    reported.add("order " + i + "|" + keys.get(reported.size()));
                }
            }
            assertThat(reported)
                    .hasSameSizeAs(keys)
                    .isEqualTo(
                            Sql.rows(
                                    URL,
                                    "SELECT key, code FROM nextval.numbers"
                                            + " WHERE sequence_name = 'inv' ORDER BY number"));
            assertThat(counts).hasSize(300).startsWith(OK, OK, FAILED, OK);
            assertThat(Arrays.copyOfRange(counts, 257, 300)).containsOnly(FAILED);
            assertThat(failure.getSQLState()).isEqualTo("55000");
            assertThat((Throwable) failure)
                    .hasMessageStartingWith("statement 3 of the batch: ")
                    .hasMessageContaining("255 of the 300 statements succeeded");
            assertThat((Throwable) failure.getNextException().getNextException())
                    .hasMessageStartingWith("statement 10 of the batch: ");
        }
    }

    @Test
    void endsAtAKeyThatTheDriverCannotSend() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE unsent");
        try (PreparedStatement draw =
                connection.prepareStatement("SELECT number_for('unsent', ?)")) {
            for (String key : List.of("a", "b", "c", "x".repeat(70_000), "d")) {
                draw.setString(1, key);
                draw.addBatch();
            }
            assertThat(failure(draw).getUpdateCounts()).containsExactly(OK, OK, OK);
            assertThat(keys(draw)).containsExactly("1", "2", "3");
        }
        assertThat(Sql.next(URL, "unsent")).isEqualTo(4);
    }

    @Test
    void reportsTheNumbersOfOtherSequences() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE many START 10; CREATE SEQUENCE few MAXVALUE 2");
        Sql.execute(URL, "CREATE SEQUENCE later");
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("SELECT nextval('many')");
            batch.addBatch("SELECT nextval('many'), nextval('few') FROM generate_series(1, 3)");
            batch.addBatch("SELECT nextval('later')");
            batch.addBatch("SELECT nextval('many')");
            BatchUpdateException failure = failure(batch);

            assertThat(failure.getUpdateCounts()).containsExactly(OK, FAILED, FAILED, OK);
            assertThat(keys(batch)).containsExactly("10", "14");
            assertThat(failure.getSQLState()).isEqualTo("2200H");
            assertThat((Throwable) failure)
                    .hasMessageStartingWith("statement 2 of the batch: ")
                    .hasMessageContaining("had already drawn 11 to 13 of public.many");
        }
        assertThat(Sql.next(URL, "later")).isEqualTo(1);
    }

    @Test
    void reportsTheNumbersAroundAnExpressionThatFails() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE divisor");
        try (PreparedStatement draw =
                connection.prepareStatement("SELECT 60 / (nextval('divisor') - 2)")) {
            for (int i = 0; i < 4; i++) {
                draw.addBatch();
            }
            BatchUpdateException failure = failure(draw);

            assertThat(failure.getUpdateCounts()).containsExactly(OK, FAILED, OK, OK);
            assertThat(keys(draw)).containsExactly("-60", "60", "30");
            assertThat((Throwable) failure).hasMessageContaining("drawn 2 of public.divisor");
        }
    }

    @Test
    void reportsTheRowsOfAStatementThatFailsHalfway() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE halfway MAXVALUE 5");
        try (Statement batch = connection.createStatement()) {
            batch.setFetchSize(2);
            batch.addBatch("SELECT nextval('halfway'), lastval() FROM generate_series(1, 6)");

            assertThat(failure(batch).getUpdateCounts()).isEmpty();
            assertThat(keys(batch)).containsExactly("1", "2", "3", "4");
        }
    }

    @Test
    void settlesAndDrawsNothingWithoutAKeyAfterAnError() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE books WITH ACCOUNTS FORMAT 'B{N:1}'");
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("SELECT nextcode('books')");
            batch.addBatch("SELECT void('books', 7, 'never drawn')");
            batch.addBatch("SELECT settle('books', 1)");
            batch.addBatch("SELECT nextcode('books')");

            assertThat(failure(batch).getUpdateCounts()).containsExactly(OK);
            assertThat(keys(batch)).containsExactly("B1");
        }
        assertThat(Sql.rows(URL, "SELECT state FROM nextval.numbers WHERE sequence_name = 'books'"))
                .containsExactly("open");
    }

    private static BatchUpdateException failure(Statement batch) {
        return catchThrowableOfType(BatchUpdateException.class, batch::executeBatch);
    }

    private static List<String> keys(Statement batch) throws SQLException {
        List<String> keys = new ArrayList<>();
        try (ResultSet rows = batch.getGeneratedKeys()) {
            while (rows.next()) {
                keys.add(rows.getString(1));
            }
        }
        return keys;
    }
}
