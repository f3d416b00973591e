package io.nextval.server.postgres;

import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The lease of a PostgreSQL server that looks new. Closing it drops all databases and roles, and
 * keeps the server for the next test in this JVM. A test that stops or configures a server starts
 * its own.
 */
public final class SharedPostgres implements AutoCloseable {
    /** They stop when the JVM exits. */
    private static final Deque<EmbeddedPostgres> IDLE = new ConcurrentLinkedDeque<>();

    private final EmbeddedPostgres server;

    private SharedPostgres(EmbeddedPostgres server) {
        this.server = server;
    }

    public static SharedPostgres lease() throws IOException {
        EmbeddedPostgres idle = IDLE.poll();
        return new SharedPostgres(
                idle != null
                        ? idle
                        : EmbeddedPostgres.builder()
                                .setPGStartupWait(Duration.ofSeconds(60))
                                .start());
    }

    public int port() {
        return server.getPort();
    }

    public String url(String user, String database) {
        return server.getJdbcUrl(user, database);
    }

    /** Connects the superuser to the database {@code postgres}. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url("postgres", "postgres"));
    }

    @Override
    public void close() throws IOException {
        try {
            run(
                    "SELECT format('DROP DATABASE %I (FORCE)', datname) FROM pg_database WHERE NOT datistemplate");
            run(
                    "SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE rolname !~ '^(pg_|postgres$)'");
            run("VALUES ('ALTER ROLE postgres RESET ALL'), ('CREATE DATABASE postgres')");
            IDLE.push(server);
        } catch (SQLException e) {
            server.close();
            throw new IOException("the test has left its PostgreSQL server unusable", e);
        }
    }

    /** Runs the statements that a query returns. */
    private void run(String query) throws SQLException {
        String url = url("postgres", "template1");
        for (String statement : Sql.rows(url, query)) {
            Sql.execute(url, statement);
        }
    }
}
