package io.nextval.routing.database;

import io.nextval.client.sequences.SequencePosition;
import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.Vendor;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Set;

/** The numbers from {@code first} to {@code last} that a sequence of the database has passed. */
public record LocalSequence(BigInteger first, BigInteger last) {
    private static final int TIMEOUT_SECONDS = 5;

    /** A standby shows a position up to 32 values ahead of the primary's, which is no evidence. */
    private static final String POSTGRESQL =
            """
            SELECT seqrelid::regclass::text, seqstart, seqincrement,
                   pg_catalog.has_sequence_privilege(seqrelid, 'SELECT'),
                   CASE WHEN pg_catalog.obj_description(seqrelid, 'pg_class') ~ '[[]nextval range: [0-9]' THEN seqmax END
              FROM pg_catalog.pg_sequence
             WHERE seqrelid = pg_catalog.to_regclass(?) AND NOT pg_catalog.pg_is_in_recovery()""";

    private static final String MARIADB =
            """
            SELECT table_schema, table_name FROM information_schema.tables
             WHERE table_type = 'SEQUENCE' AND lower(table_name) = lower(?)
               AND lower(table_schema) = lower(coalesce(?, database()))""";

    // The other queries return the start, the increment and the next value.
    private static final String H2 =
            """
            SELECT start_value, increment, base_value FROM information_schema.sequences
             WHERE lower(sequence_name) = lower(?)
               AND lower(sequence_schema) = lower(coalesce(?, current_schema))""";

    /** Oracle does not keep the start, so its limit stands in for it. */
    private static final String ORACLE =
            """
            SELECT CASE WHEN increment_by > 0 THEN min_value ELSE max_value END, increment_by,
                   last_number FROM all_sequences
             WHERE lower(sequence_name) = lower(?) AND lower(sequence_owner)
                   = lower(coalesce(?, sys_context('USERENV', 'CURRENT_SCHEMA')))""";

    private static final String SQLSERVER =
            """
            SELECT CAST(start_value AS decimal(38)), CAST(increment AS decimal(38)),
                   CAST(last_used_value AS decimal(38)) + CAST(increment AS decimal(38))
              FROM sys.sequences WHERE lower(name) = lower(?)
               AND lower(schema_name(schema_id)) = lower(coalesce(?, schema_name()))""";

    /**
     * Reads the sequence that the database would have used for this name, and keeps the
     * application's transaction. Returns null if there is none, or if it is still at its start.
     */
    public static @Nullable LocalSequence read(
            Connection database, Vendor vendor, NamedSequence name) throws SQLException {
        return switch (vendor) {
            case POSTGRESQL -> Savepoints.around(database, () -> ofPostgres(database, name));
            case MARIADB -> ofMariaDb(database, name);
            case H2 -> ofCatalog(database, H2, name);
            case ORACLE -> ofCatalog(database, ORACLE, name);
            case SQLSERVER -> ofCatalog(database, SQLSERVER, name);
            case NEXTVAL, OTHER ->
                    throw new SQLException("the driver does not know this database's catalog");
        };
    }

    /**
     * Whether it stands where a cut-over without a cap leaves it: at the limit of an integer type,
     * or at the limit that it shares with a global sequence that has left its start.
     */
    public boolean isDisabledFor(SequencePosition global) {
        if (!global.untouched() && last.equals(BigInteger.valueOf(global.end()))) {
            return true;
        }
        BigInteger magnitude = last.signum() < 0 ? last.not() : last;
        return Set.of(15, 31, 63).contains(last.bitLength())
                && magnitude.bitCount() == last.bitLength();
    }

    /** Returns the passed number that lies farthest in the direction of this increment. */
    public BigInteger farthest(long increment) {
        return increment > 0 ? first.max(last) : first.min(last);
    }

    /** Returns the name that PostgreSQL would have looked up. */
    static String inPostgres(NamedSequence name) {
        String schema = name.qualifier();
        String prefix = schema == null ? "" : SqlQuotes.identifier(schema) + '.';
        return prefix + SqlQuotes.identifier(name.global().name());
    }

    private static @Nullable LocalSequence ofPostgres(Connection database, NamedSequence name)
            throws SQLException {
        try (PreparedStatement query = database.prepareStatement(POSTGRESQL)) {
            query.setString(1, inPostgres(name));
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    return null;
                }
                if (row.getObject(5) != null) { // It will pass its whole range.
                    return new LocalSequence(
                            BigInteger.valueOf(row.getLong(2)), BigInteger.valueOf(row.getLong(5)));
                }
                // The function needs only USAGE, but does not show the position after a restart.
                String position =
                        row.getBoolean(4)
                                ? "last_value::numeric + is_called::int * %2$d FROM %3$s"
                                : "pg_catalog.pg_sequence_last_value(%4$s)::numeric + %2$d";
                return ofQuery(
                        database,
                        String.format(
                                Locale.ROOT,
                                "SELECT %1$d, %2$d, " + position,
                                row.getLong(2),
                                row.getLong(3),
                                row.getString(1),
                                SqlQuotes.literal(row.getString(1))));
            }
        }
    }

    private static @Nullable LocalSequence ofMariaDb(Connection database, NamedSequence name)
            throws SQLException {
        String table;
        try (PreparedStatement query = database.prepareStatement(MARIADB);
                ResultSet row = lookUp(query, name)) {
            if (!row.next()) {
                return null;
            }
            table = backticks(row.getString(1)) + '.' + backticks(row.getString(2));
        }
        return ofQuery(
                database, "SELECT start_value, increment, next_not_cached_value FROM " + table);
    }

    private static String backticks(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    private static @Nullable LocalSequence ofCatalog(
            Connection database, String sql, NamedSequence name) throws SQLException {
        try (PreparedStatement query = database.prepareStatement(sql);
                ResultSet row = lookUp(query, name)) {
            return of(row);
        }
    }

    private static ResultSet lookUp(PreparedStatement query, NamedSequence name)
            throws SQLException {
        query.setString(1, name.global().name());
        query.setString(2, name.qualifier());
        return query.executeQuery();
    }

    /** Reads the sequence itself, which may have to wait for a lock. */
    private static @Nullable LocalSequence ofQuery(Connection database, String sql)
            throws SQLException {
        try (Statement query = database.createStatement()) {
            query.setQueryTimeout(TIMEOUT_SECONDS);
            try (ResultSet row = query.executeQuery(sql)) {
                return of(row);
            }
        }
    }

    private static @Nullable LocalSequence of(ResultSet row) throws SQLException {
        BigDecimal next = row.next() ? row.getBigDecimal(3) : null;
        if (next == null) {
            return null;
        }
        BigInteger first = row.getBigDecimal(1).toBigInteger();
        BigInteger increment = row.getBigDecimal(2).toBigInteger();
        return next.toBigInteger().equals(first)
                ? null
                : new LocalSequence(first, next.toBigInteger().subtract(increment));
    }
}
