package io.nextval.benchmarks.comparison;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A PostgreSQL server, alone or with a synchronous standby. */
final class Postgres implements AutoCloseable {
    static final String SEQUENCES = "PostgreSQL `nextval`";

    private final List<EmbeddedPostgres> servers = new ArrayList<>();
    private final int port = FreePorts.next();
    private final String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";

    /** Starts one server with sequences, and returns the target that draws from them. */
    Target sequences() throws IOException, SQLException {
        startAlone("postgres");
        Sql.execute(
                url,
                IntStream.range(0, Target.COUNTERS)
                        .mapToObj(i -> "CREATE SEQUENCE s" + i)
                        .collect(Collectors.joining(";")));
        String all = " FROM pg_class WHERE relkind = 'S'";
        long[] oids =
                Sql.rows(url, "SELECT oid" + all).stream().mapToLong(Long::parseLong).toArray();
        return new Target(
                SEQUENCES,
                false,
                () -> {
                    Connection connection = connect();
                    // Fills this backend's caches, which a short warm-up would not do.
                    try (Statement statement = connection.createStatement()) {
                        statement.execute("SELECT count(nextval(oid))" + all);
                    }
                    // Like a statement with a literal name, this needs no lookup for each call.
                    PreparedStatement draw = connection.prepareStatement("SELECT nextval(?::oid)");
                    return Caller.owning(
                            counter -> {
                                draw.setLong(1, oids[counter]);
                                return Caller.number(draw);
                            },
                            connection);
                });
    }

    void startAlone(String name) throws IOException {
        servers.add(start(Servers.directory(name), port));
    }

    /** Returns the URL of the new database. */
    String createDatabase(String name) throws SQLException {
        Sql.execute(url, "CREATE DATABASE " + name);
        return url.replace("/postgres?", "/" + name + "?");
    }

    /** Starts a primary and a standby. Every commit waits for an fsync on both. */
    void startWithStandby(String name) throws IOException, InterruptedException, SQLException {
        Path primary = Servers.directory(name + "-primary");
        Path standby = Servers.directory(name + "-standby");
        // These binaries have no pg_basebackup, so the standby is a copy of the stopped primary.
        start(primary, port).close();
        new ProcessBuilder("cp", "-a", primary + "/.", standby.toString()).start().waitFor();
        Files.createFile(standby.resolve("standby.signal"));
        Files.writeString(
                standby.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 user=postgres port=" + port + "'\n");
        Files.writeString(
                primary.resolve("postgresql.auto.conf"), "synchronous_standby_names = '*'\n");
        servers.add(start(primary, port));
        servers.add(start(standby, FreePorts.next()));
        String synchronous = "SELECT 1 FROM pg_stat_replication WHERE sync_state = 'sync'";
        Servers.await("the standby", () -> Sql.rows(url, synchronous).get(0));
    }

    /** Creates a table of counters, and returns the statement that increments one of them. */
    String createCounters(String table) throws SQLException {
        Sql.execute(
                url,
                Page.format(
                        "CREATE TABLE %1$s (id int PRIMARY KEY, n bigint) WITH (fillfactor = 10);"
                                + "INSERT INTO %1$s SELECT generate_series(0, %2$d), 0;"
                                + "ANALYZE %1$s",
                        table, Target.COUNTERS - 1));
        return "UPDATE " + table + " SET n = n + 1 WHERE id = ? RETURNING n";
    }

    Target counterRows() throws SQLException {
        String increment = createCounters("counter");
        return new Target(
                "PostgreSQL counter row",
                true,
                () -> {
                    Connection connection = connect();
                    PreparedStatement draw = connection.prepareStatement(increment);
                    return Caller.owning(
                            counter -> {
                                draw.setInt(1, counter);
                                return Caller.number(draw);
                            },
                            connection);
                });
    }

    String url() {
        return url;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /** The version, or an empty text if the server did not start. */
    String describe() throws SQLException {
        return servers.isEmpty() ? "" : "PostgreSQL " + Sql.rows(url, "SHOW server_version").get(0);
    }

    private static EmbeddedPostgres start(Path directory, int port) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(directory)
                .setCleanDataDirectory(false)
                .setPort(port)
                .setPGStartupWait(Duration.ofSeconds(45))
                // The library turns these two off.
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("max_connections", "600")
                .setServerConfig("shared_buffers", "512MB")
                .setServerConfig("max_wal_size", "4GB")
                .start();
    }

    @Override
    public void close() throws IOException {
        for (EmbeddedPostgres server : servers) {
            server.close();
        }
        servers.clear();
    }
}
