package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.jdbc.SqlErrorDetail;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Multi-statement strings: their effect when one statement fails, and their use in batches. */
@Timeout(60)
class SeveralStatementsIT {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection("jdbc:nextval:mem:several-statements");
        statement = connection.createStatement();
        statement.execute("DROP SEQUENCE IF EXISTS a, b, c; CREATE SEQUENCE a; CREATE SEQUENCE b");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void statementsBeforeTheFailingOneStayInEffect() throws SQLException {
        String text = "SELECT nextval('a'); SELECT nextval('missing'); SELECT nextval('a')";
        SQLException failure =
                catchThrowableOfType(SQLException.class, () -> statement.execute(text));
        assertThat(failure.getSQLState()).isEqualTo("42P01");
        SqlErrorDetail detail = SqlErrorDetail.of(failure);
        assertThat(detail.position()).isEqualTo(text.indexOf("'missing'") + 1);
        assertThat(detail.detail()).isEqualTo("the statement before it was executed");
        assertThat(statement.getResultSet()).isNull();
        assertThat(numbers("SELECT nextval('a')")).containsExactly(2L);
    }

    @Test
    void aRefusalByTheDriverReportsHowManyWereExecuted() {
        SQLException failure =
                catchThrowableOfType(
                        SQLException.class,
                        () ->
                                statement.execute(
                                        "SET default_transaction_read_only = on; SHOW"
                                                + " search_path; CREATE SEQUENCE c"));
        assertThat(failure.getSQLState()).isEqualTo("25006");
        assertThat(failure.getMessage()).contains("the 2 statements before it were executed");
    }

    @Test
    void noneRunsIfOneHasASyntaxError() throws SQLException {
        String text = "SELECT nextval('a'); SELEC 2";
        SQLException failure =
                catchThrowableOfType(SQLException.class, () -> statement.execute(text));
        assertThat(failure.getSQLState()).isEqualTo("42601");
        assertThat(SqlErrorDetail.of(failure).position()).isEqualTo(text.indexOf("SELEC 2") + 1);
        assertThat(numbers("SELECT nextval('a')")).containsExactly(1L);
    }

    @Test
    void doNothingIfTheCallerTakesOnlyOneResult() throws SQLException {
        for (String text :
                List.of(
                        "SELECT nextval('a'); SELECT nextval('a')",
                        "CREATE SEQUENCE c; SELECT nextval('a')")) {
            SQLException rows =
                    catchThrowableOfType(SQLException.class, () -> statement.executeQuery(text));
            SQLException counts =
                    catchThrowableOfType(SQLException.class, () -> statement.executeUpdate(text));
            assertThat(rows.getSQLState()).isIn("0100E", "02000");
            assertThat(counts.getSQLState()).isEqualTo("0100E");
        }
        assertThat(numbers("SELECT nextval('a')")).containsExactly(1L);
        assertThat(statement.executeUpdate("CREATE SEQUENCE c")).isZero();
    }

    @Test
    void haveOneUpdateCountInABatchAndAllTheirNumbersAreKeys() throws SQLException {
        statement.addBatch("SELECT nextval('a')");
        statement.addBatch("CREATE SEQUENCE c; SELECT nextval('c'); SELECT nextval('a')");
        statement.addBatch("COMMENT ON SEQUENCE c IS 'x;y'; DROP SEQUENCE c;");
        statement.addBatch(" -- nothing");
        assertThat(statement.executeBatch())
                .containsExactly(Statement.SUCCESS_NO_INFO, Statement.SUCCESS_NO_INFO, 0, 0);
        assertThat(numbers(statement.getGeneratedKeys())).containsExactly(1L, 1L, 2L);
    }

    @Test
    void countInABatchOnlyWhenAllOfThemWereExecuted() throws SQLException {
        statement.addBatch("SET application_name = 'a'");
        statement.addBatch("SELECT nextval('a'); SELECT nextval('missing')");
        statement.addBatch("SELECT nextval('a')");
        BatchUpdateException failure =
                catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
        assertThat(failure.getSQLState()).isEqualTo("42P01");
        assertThat(failure.getUpdateCounts()).containsExactly(0);
        assertThat(failure.getMessage()).startsWith("statement 2 of the batch");
        assertThat(numbers(statement.getGeneratedKeys())).containsExactly(1L);
        assertThat(numbers(statement.executeQuery("SELECT nextval('a')"))).containsExactly(2L);
    }

    @Test
    void takeNamesOfSequencesAsParametersToo() throws SQLException {
        try (PreparedStatement both =
                connection.prepareStatement("SELECT nextval(?); SELECT nextval(?), ?::int")) {
            both.setString(1, "a");
            both.setString(2, "b");
            both.setInt(3, 7);
            for (long expected = 1; expected <= 3; expected++) {
                assertThat(both.execute()).isTrue();
                assertThat(numbers(both.getResultSet())).containsExactly(expected);
                assertThat(both.getMoreResults(Statement.KEEP_CURRENT_RESULT)).isTrue();
                assertThat(numbers(both.getResultSet())).containsExactly(expected);
            }
            both.addBatch();
            both.setString(1, "b");
            both.addBatch();
            assertThat(both.executeBatch())
                    .containsExactly(Statement.SUCCESS_NO_INFO, Statement.SUCCESS_NO_INFO);
            assertThat(numbers(both.getGeneratedKeys())).containsExactly(4L, 4L, 5L, 6L);
            both.clearParameters();
            assertThat(catchThrowableOfType(SQLException.class, both::execute).getSQLState())
                    .isEqualTo("22023");
        }
    }

    @Test
    void keepTheStatementOpenUntilTheirLastResultIsClosed() throws SQLException {
        statement.closeOnCompletion();
        assertThat(statement.execute("SELECT 1; SELECT 2")).isTrue();
        statement.getResultSet().close();
        assertThat(statement.getMoreResults()).isTrue();
        statement.getResultSet().close();
        assertThat(statement.isClosed()).isTrue();
    }

    private List<Long> numbers(String query) throws SQLException {
        return numbers(statement.executeQuery(query));
    }

    private static List<Long> numbers(ResultSet rows) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        while (rows.next()) {
            numbers.add(rows.getLong(1));
        }
        return numbers;
    }
}
