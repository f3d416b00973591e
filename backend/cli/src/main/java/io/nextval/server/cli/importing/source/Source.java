package io.nextval.server.cli.importing.source;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * Reads a database in one read-only transaction, from one snapshot if the vendor supports that.
 * Sequence positions are never transactional: each is current when it is read, which is after the
 * snapshot began.
 */
public final class Source {
    private final Connection connection;
    private final SourceCatalog catalog;
    private final String quote;
    private @Nullable SourceReader lastReader;

    private Source(Connection connection, SourceCatalog catalog, String quote) {
        this.connection = connection;
        this.catalog = catalog;
        this.quote = quote;
    }

    public static Source of(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String product = database.getDatabaseProductName();
        int version = database.getDatabaseMajorVersion();
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> {
                atLeast(product, version, 10);
                yield new Source(connection, new PostgresCatalog(), "\"");
            }
            case "nextval" -> new Source(connection, new NextvalCatalog(), "\"");
            case "mysql", "mariadb" -> {
                String exact = product + " " + database.getDatabaseProductVersion();
                boolean mariaDb = exact.toLowerCase(Locale.ROOT).contains("mariadb");
                yield new Source(connection, new MySqlCatalog(!mariaDb), "`");
            }
            case "oracle" -> {
                atLeast(product, version, 12);
                yield new Source(connection, new OracleCatalog(), "\"");
            }
            case "h2" -> {
                atLeast(product, version, 2);
                yield new Source(connection, new H2Catalog(), "\"");
            }
            default ->
                    throw StartupException.usage(
                            "cannot import from "
                                    + product
                                    + "; the supported databases are PostgreSQL, MariaDB, MySQL,"
                                    + " Oracle and H2");
        };
    }

    private static void atLeast(String product, int version, int least) {
        if (version < least) {
            throw StartupException.usage(
                    "cannot import from "
                            + product
                            + " "
                            + version
                            + ": version "
                            + least
                            + " or later is required");
        }
    }

    public boolean isNextval() {
        return catalog instanceof NextvalCatalog;
    }

    /**
     * Reads the given schemas, or the connection's schema if the list is empty. Ends the
     * transaction before returning.
     */
    public List<Finding> read(List<String> schemas, ReadOptions options) throws SQLException {
        makeReadOnly();
        int isolation = Connection.TRANSACTION_REPEATABLE_READ;
        if (!connection.getMetaData().supportsTransactionIsolationLevel(isolation)) {
            isolation = Connection.TRANSACTION_SERIALIZABLE;
        }
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        try {
            return read(catalog, schemas.isEmpty() ? List.of(current()) : schemas, options);
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    /**
     * MySQL's driver rejects savepoints on a read-only connection. So for MySQL this sets the mode
     * on the server, which rejects only writes.
     */
    private void makeReadOnly() throws SQLException {
        if (!(catalog instanceof MySqlCatalog)) {
            connection.setReadOnly(true);
            return;
        }
        Jdbc.execute(connection, "SET SESSION TRANSACTION READ ONLY");
    }

    /** Reads the schemas through the given catalog. */
    public List<Finding> read(SourceCatalog through, List<String> schemas, ReadOptions options)
            throws SQLException {
        SourceReader reader = new SourceReader(connection, options, quote);
        lastReader = reader;
        for (String name : schemas) {
            String schema = through.schema(reader, name);
            if (schema == null) {
                throw StartupException.usage(
                        "the source has no schema '" + name + "' that this user can see");
            }
            through.read(reader, schema);
        }
        return reader.findings();
    }

    /** The ids in the columns of a sequence that was read; null if it has no known column. */
    public @Nullable StoredIds ids(String name) {
        return lastReader == null ? null : lastReader.ids(name);
    }

    /** The columns that a sequence only seems to fill, because it has their table's name. */
    public List<IdColumn> namesakeColumns(String name) {
        return lastReader == null ? List.of() : lastReader.namesakeColumns(name);
    }

    /** The columns that a sequence fills. */
    public List<IdColumn> filledColumns(String name) {
        return lastReader == null ? List.of() : lastReader.filledColumns(name);
    }

    /** The quoted schema and name of a PostgreSQL sequence that was read; otherwise null. */
    public @Nullable String sqlName(String name) {
        return lastReader == null ? null : lastReader.sqlName(name);
    }

    /** The counter of a column that was read; null unless it can be moved. */
    public @Nullable MovableCounter counter(String name) {
        return lastReader == null ? null : lastReader.counter(name);
    }

    private String current() throws SQLException {
        boolean catalogs = catalog instanceof MySqlCatalog;
        @Nullable String schema = catalogs ? connection.getCatalog() : connection.getSchema();
        if (schema == null || schema.isEmpty()) {
            throw StartupException.usage(
                    "the connection to the source has no schema; specify one with --schema");
        }
        return schema;
    }
}
