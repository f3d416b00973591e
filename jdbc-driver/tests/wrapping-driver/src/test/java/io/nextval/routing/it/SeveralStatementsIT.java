package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.postgres.PostgresServer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** Compares the handling of multi-statement strings with PostgreSQL's driver. */
@Timeout(120)
final class SeveralStatementsIT {
    private static EmbeddedPostgres postgres;
    private static Connection theirs;
    private static Connection ours;

    @BeforeAll
    static void start() throws IOException, SQLException {
        postgres = PostgresServer.start();
        theirs = postgres.getPostgresDatabase().getConnection();
        ours = DriverManager.getConnection("jdbc:nextval:mem:SeveralStatementsIT");
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        ours.close();
        theirs.close();
        postgres.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1",
                "SELECT 1;",
                "SELECT 1 ; ; ",
                ";SELECT 1",
                "",
                " ;; ",
                "-- nothing",
                "/* a; /* b; */ */;",
                "SELECT 1; SELECT 2",
                "SELECT 1;;SELECT 2;",
                "SELECT 1; SELECT 2; SET application_name = 'a'; SELECT 3",
                "SET application_name = 'a;b'; SHOW application_name",
                "SHOW application_name; SET application_name = 'c'",
                "SET application_name = 'a'; SET application_name = 'b'",
                "SELECT 1 AS \"a;b\"; /* ; /* x */ ; */ SELECT 'it''s;' -- ;",
                "CREATE SEQUENCE s; COMMENT ON SEQUENCE s IS 'a;b'; SELECT nextval('s'); DROP"
                        + " SEQUENCE s",
                "CREATE SEQUENCE s; SELECT nextval('s'), currval('s') FROM generate_series(1, 3);"
                        + " SELECT setval('s', 9); SELECT lastval(); DROP SEQUENCE s",
                "CREATE SCHEMA x; CREATE SEQUENCE x.s START 7; SET search_path TO x; SELECT"
                        + " nextval('s'); RESET search_path; DROP SEQUENCE x.s; DROP SCHEMA x",
                "CREATE SCHEMA x; CREATE SEQUENCE x.s START 7; CREATE SEQUENCE s START 70; CREATE"
                        + " SEQUENCE t START 90; SET search_path TO nowhere, \"x\", public; SHOW"
                        + " search_path; SELECT nextval('s'); SELECT nextval('t'); SELECT"
                        + " currval('t'); CREATE SEQUENCE t START 5; SELECT nextval('t'); DROP"
                        + " SEQUENCE t; SELECT nextval('t'); ALTER SEQUENCE t RESTART 80; SELECT"
                        + " nextval('t'); DROP SEQUENCE IF EXISTS t; SELECT last_value FROM s;"
                        + " DROP SEQUENCE x.s, public.s; RESET search_path; DROP SCHEMA x",
                "SELECT 1; SELECT nextval('nowhere'); SELECT 2",
                "SELECT 1; SELEC 2",
            })
    void giveTheSameResultsInTheSameOrder(String text) throws SQLException {
        for (int way = Statement.CLOSE_CURRENT_RESULT; way <= Statement.CLOSE_ALL_RESULTS; way++) {
            assertSame(text, statement -> statement.execute(text), way);
        }
        assertSamePrepared(text, PreparedStatement::execute);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1;;",
                "",
                "SELECT 1; SELECT 2",
                "SELECT 1; SET application_name = 'a'",
                "SET application_name = 'a'; SELECT 1",
                "SET application_name = 'a'; SET application_name = 'b'",
            })
    void executeQueryAndExecuteUpdateBehaveAsInPostgres(String text) throws SQLException {
        assertSame(text, statement -> statement.executeQuery(text), 1);
        assertSame(text, statement -> statement.executeUpdate(text), 1);
        assertSamePrepared(text, PreparedStatement::executeQuery);
        assertSamePrepared(text, PreparedStatement::executeUpdate);
    }

    @Test
    void shareTheParametersInOrder() throws SQLException {
        assertSamePrepared(
                "SELECT ?::int; SELECT ?::text, ?::int; SET application_name = 'a'",
                prepared -> {
                    prepared.setInt(1, 5);
                    prepared.setString(2, "x;?");
                    prepared.setInt(3, 7);
                    return prepared.execute()
                            + " "
                            + prepared.getParameterMetaData().getParameterCount()
                            + " "
                            + prepared.getMetaData().getColumnCount();
                });
    }

    private static void assertSame(String text, Transcript.Call<Statement> call, int way)
            throws SQLException {
        try (Statement own = ours.createStatement();
                Statement other = theirs.createStatement()) {
            assertThat(Transcript.of(own, call, way))
                    .as("%s, way %d", text, way)
                    .isEqualTo(Transcript.of(other, call, way));
        }
    }

    private static void assertSamePrepared(String text, Transcript.Call<PreparedStatement> call)
            throws SQLException {
        try (PreparedStatement own = ours.prepareStatement(text);
                PreparedStatement other = theirs.prepareStatement(text)) {
            assertThat(Transcript.of(own, call, Statement.CLOSE_CURRENT_RESULT))
                    .as(text)
                    .isEqualTo(Transcript.of(other, call, Statement.CLOSE_CURRENT_RESULT));
        }
    }
}
