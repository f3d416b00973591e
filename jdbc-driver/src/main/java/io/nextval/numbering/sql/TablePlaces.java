package io.nextval.numbering.sql;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.database.Database;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Asks the server which table a name stands for. Thread-safe.
 *
 * <p>The answer need not survive a restart or a failover, but no other table may get it. Neither an
 * address nor PostgreSQL's system identifier is enough for that: servers that were made from one
 * image share both.
 */
public final class TablePlaces {
    private static final String THIS_JVM = UUID.randomUUID().toString();

    private final SqlTable rows;
    private final Database database;
    private final TableDescription table;

    /**
     * Where a table is.
     *
     * @param text is equal for two connections exactly if they lead to one table
     */
    public record Place(String text, boolean mayHideRows) {}

    public TablePlaces(SqlTable rows) {
        this.rows = rows;
        this.database = rows.database();
        this.table = rows.description();
    }

    public Place place() throws SQLException {
        TableName name = TableName.parse(table.table());
        boolean mayHideRows = rows.mayHideRows();
        if (database.isPostgres() && name != null) {
            List<String> row =
                    query(
                            "SELECT current_database(), extract(epoch FROM pg_postmaster_start_time()), oid FROM pg_class WHERE oid = to_regclass(?)",
                            name.sql());
            if (!row.isEmpty()) {
                return new Place(row.toString(), mayHideRows);
            }
        }
        List<String> server = server();
        boolean isQualified = name != null && name.schema() != null;
        boolean catalogIsSchema = database.product().matches("MySQL|MariaDB");
        String text =
                database.onPrimary(
                        connection ->
                                server
                                        + (isQualified && catalogIsSchema
                                                ? ""
                                                : "\0" + connection.getCatalog())
                                        + (isQualified ? "" : "\0" + connection.getSchema())
                                        + '\0'
                                        + table.table());
        return new Place(text, mayHideRows);
    }

    private List<String> server() throws SQLException {
        List<String> queries =
                switch (database.product()) {
                    case "PostgreSQL" ->
                            List.of("SELECT extract(epoch FROM pg_postmaster_start_time())");
                    case "MySQL", "MariaDB" ->
                            List.of(
                                    "SELECT @@hostname, @@port, @@datadir, @@server_uuid",
                                    "SELECT @@hostname, @@port, @@datadir, @@server_uid",
                                    "SELECT @@hostname, @@port, @@datadir, @@server_id");
                    case "Microsoft SQL Server" ->
                            List.of(
                                    "SELECT @@SERVERNAME, create_date FROM sys.databases WHERE name = 'tempdb'");
                    default -> List.of();
                };
        for (String sql : queries) {
            List<String> row = query(sql);
            if (!row.isEmpty()) {
                return row;
            }
        }
        String address = database.statement(false, TablePlaces::address);
        if (address.matches("(?i).*[:/]mem(ory)?(:.*)?") && !address.contains("//")) {
            return List.of(address, THIS_JVM);
        }
        // A file or a loopback address is another database on each machine.
        boolean isFile = address.startsWith("jdbc:") && !address.contains("//");
        boolean isLocal = isFile || address.matches(".*(localhost|127\\.0\\.0\\.1).*");
        return List.of(
                address, isLocal ? hostName() : "", isFile ? System.getProperty("user.dir") : "");
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return String.valueOf(e.getMessage()); // begins with the name
        }
    }

    /** Without credentials and options, which may differ between instances. */
    private static String address(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL())
                .replaceFirst("[?;].*", "")
                .replaceFirst(".*@", "");
    }

    /** The first row; empty if there is none, or if the server lacks a function or refuses it. */
    private List<String> query(String sql, String... values) throws SQLException {
        Database.Clauses unused = database.clauses(); // its errors are about the table
        try {
            return database.onPrimary(connection -> firstRow(connection, sql, values));
        } catch (SQLException e) {
            if (!database.isUnsupported(e)) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<String> firstRow(Connection connection, String sql, String... values)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            Jdbc.bind(query, Arrays.asList(values));
            List<String> columns = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                int count = row.next() ? row.getMetaData().getColumnCount() : 0;
                for (int i = 1; i <= count; i++) {
                    columns.add(String.valueOf(row.getObject(i)));
                }
            }
            return columns;
        }
    }
}
