package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Locale;

/** What differs between the applications' databases. Stateless. */
public final class Databases {
    private static final int DIGEST_BYTES = 6;

    private Databases() {}

    /**
     * Names a table among all that share a sequence. Two databases with one name would get the same
     * numbers, while one database with two names can only leave a number open. So the default
     * includes the server: PostgreSQL's system identifier, which survives a failover, or else the
     * URL's address.
     *
     * @param table with the column of the number
     * @param database the name that the user has given; null to derive one
     * @param tenant null unless each tenant has its own database or schema
     */
    public static String keyPrefix(
            Connection connection, String table, @Nullable String database, @Nullable Object tenant)
            throws SQLException {
        String name =
                database != null
                        ? database
                        : digest(
                                connection.getCatalog()
                                        + '\0'
                                        + connection.getSchema()
                                        + '\0'
                                        + server(connection));
        String folded = table.matches("[\\w$.]+") ? table.toLowerCase(Locale.ROOT) : table;
        return folded + '@' + name + (tenant == null ? "" : '/' + digest(tenant.toString())) + ':';
    }

    /** Whether a user's name for a database keeps the parts of a key apart. */
    public static boolean isName(String database) {
        return database.matches("[\\w.-]{1,63}");
    }

    private static String server(Connection connection) throws SQLException {
        // Without credentials and options, which may differ between instances.
        String address =
                String.valueOf(connection.getMetaData().getURL())
                        .replaceFirst("[?;].*", "")
                        .replaceFirst(".*@", "");
        if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            return address;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT system_identifier FROM pg_control_system()")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            if (!SqlStates.of(e).matches("(0A|42)...")) {
                throw e;
            }
            return address;
        }
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(text.getBytes(StandardCharsets.UTF_8)),
                            0,
                            DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void requireCommittedReads(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED) {
            throw new SQLException(
                    "the connection reads uncommitted rows, which do not prove a commit; use READ COMMITTED or a stricter level",
                    "25000");
        }
    }

    /**
     * A query that locks the rows of some ids. Where the database can, it skips locked rows, so it
     * neither waits for a transaction of the application nor deadlocks with one.
     */
    public static String locking(
            Connection connection, String columns, String table, String id, int count)
            throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String product = database.getDatabaseProductName();
        int version = database.getDatabaseMajorVersion() * 100 + database.getDatabaseMinorVersion();
        String select = "SELECT " + columns + " FROM " + table;
        String where = " WHERE " + id + " IN (" + Batches.marks(count) + ")";
        boolean skips =
                product.equals("PostgreSQL")
                        || product.equals("Oracle")
                        || (product.equals("MySQL") && version >= 800)
                        || (product.equals("MariaDB") && version >= 1006)
                        || (product.equals("H2") && version >= 202);
        return switch (product) {
            case "Microsoft SQL Server" -> select + " WITH (UPDLOCK, ROWLOCK, READPAST)" + where;
            case "SQLite" -> select + where;
            default -> select + where + " FOR UPDATE" + (skips ? " SKIP LOCKED" : "");
        };
    }

    /** Executes a batch that must change one row with each statement. */
    public static void updateEach(PreparedStatement update) throws SQLException {
        for (int count : update.executeBatch()) {
            if (count != 1 && count != Statement.SUCCESS_NO_INFO) {
                throw new SQLException(
                        "the UPDATE changed "
                                + count
                                + " rows instead of one; check that the id is unique, and the table's triggers and policies",
                        "27000");
            }
        }
    }

    /**
     * A stored number as {@link Document} has it: without the padding of CHAR or the fraction of
     * DECIMAL.
     */
    public static @Nullable String text(@Nullable Object value) {
        return value == null
                ? null
                : value instanceof BigDecimal decimal
                        ? decimal.stripTrailingZeros().toPlainString()
                        : value.toString().stripTrailing();
    }
}
