package io.nextval.server.cli.ranges;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.tables.PrimaryCheck;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * One database of the id files, for one round. Every use is one transaction that leaves nothing in
 * the session, so a pooler may serve each from another one. One thread at a time.
 */
final class Database implements AutoCloseable {
    /** Further databases connect for each use, because a server may have one for each tenant. */
    private static final int KEPT_CONNECTIONS_MAX = 16;

    private static final int LOGIN_TIMEOUT_SECONDS = 10;
    private static final int NETWORK_TIMEOUT_MILLIS = 40_000;
    private static final int VERSION_MIN = 13;
    static final String READ_ONLY = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED, READ ONLY; ";

    /** Also the least timeout that the server, the database or a role sets for its statements. */
    private static final String IDENTITY =
            """
            SELECT d.oid, to_regnamespace('id_reserve') IS NOT NULL,
                   d.oid || ' ' || extract(epoch FROM pg_postmaster_start_time()),
                   (SELECT min(nullif(extract(epoch FROM (timeout || CASE WHEN timeout ~ '[0-9]$' THEN 'ms' ELSE '' END)::interval), 0)) * 1000
                    FROM (SELECT reset_val FROM pg_catalog.pg_settings
                          WHERE name IN ('lock_timeout', 'statement_timeout')
                          UNION ALL
                          SELECT substring(setting FROM '^(?:lock|statement)_timeout=([0-9.]+ ?(?:ms|s|min)?)$')
                          FROM pg_catalog.pg_db_role_setting, unnest(setconfig) setting
                          WHERE setdatabase IN (0, d.oid)) t (timeout))
            FROM pg_catalog.pg_database d WHERE datname = current_database()""";

    private final int index;
    private final IdSection section;
    private final SourceDatabase source;
    private @Nullable Connection kept;
    private @Nullable SQLException outage;

    interface Work<T> {
        T run(Statement statement) throws SQLException;
    }

    /**
     * What a database says about itself.
     *
     * @param server equal for two addresses of one database, and rarely for any others
     */
    record Identity(Site site, String server) {}

    Database(int index, IdSection section) {
        this.index = index;
        this.section = section;
        this.source = section.source().withCurrentPassword();
    }

    IdSection section() {
        return section;
    }

    /** Returns the name of this database in the record of a range. */
    String holder() {
        UUID digest = UUID.nameUUIDFromBytes(source.shown().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(digest.getLeastSignificantBits());
    }

    /** Fails for a standby, whose positions lag. */
    Identity identify(Statement statement) throws SQLException {
        PrimaryCheck.requireAllRows(statement.getConnection(), "SELECT 1");
        if (statement.getConnection().getMetaData().getDatabaseMajorVersion() < VERSION_MIN) {
            throw new SQLException("ranges require PostgreSQL " + VERSION_MIN + " or later");
        }
        return one(
                statement,
                IDENTITY,
                row ->
                        new Identity(
                                new Site(
                                        index,
                                        source.shown(),
                                        holder(),
                                        row.getLong(1),
                                        row.getBoolean(2),
                                        row.getLong(4)),
                                row.getString(3)));
    }

    /** Runs queries in a read-only transaction. */
    <T> T read(Work<T> work) throws SQLException {
        return use(
                statement -> {
                    statement.execute(
                            READ_ONLY
                                    + "SET LOCAL lock_timeout = '2s'; SET LOCAL statement_timeout = '30s'");
                    return work.run(statement);
                });
    }

    /** Runs statements in a transaction, and rolls back what they have not committed. */
    <T> T use(Work<T> work) throws SQLException {
        if (outage != null) {
            throw outage;
        }
        Connection connection = kept != null ? kept : connect();
        kept = connection;
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            return work.run(statement);
        } finally {
            try {
                connection.rollback();
            } catch (SQLException e) {
                outage = e; // Each further attempt would delay the other databases.
            }
            if (!keepsConnection()) {
                close();
            }
        }
    }

    boolean keepsConnection() {
        return index < KEPT_CONNECTIONS_MAX;
    }

    private Connection connect() throws SQLException {
        try {
            Connection connection = source.connect(LOGIN_TIMEOUT_SECONDS);
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            connection.setAutoCommit(false);
            return connection;
        } catch (StartupException | IOException e) {
            SQLException failure = new SQLException(e.getMessage(), e);
            outage = failure;
            throw failure;
        }
    }

    /** Returns the words of a failure, without a password or the text of a statement. */
    String words(SQLException e) {
        return source.words(e).replaceFirst(" (Where|Hint|Position): .*", "")
                + PrimaryCheck.remedy(e);
    }

    static <T> List<T> all(Statement statement, String query, Jdbc.Reader<T> reader)
            throws SQLException {
        List<T> all = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    static <T> T one(Statement statement, String query, Jdbc.Reader<T> reader) throws SQLException {
        List<T> all = all(statement, query, reader);
        if (all.isEmpty()) {
            throw new SQLException("it was changed or dropped while the command read it");
        }
        return all.get(0);
    }

    @Override
    public void close() {
        Connection connection = kept;
        kept = null;
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            outage = e;
        }
    }

    @Override
    public String toString() {
        return source.shown();
    }
}
