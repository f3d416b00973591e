package io.nextval.routing.url;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/** The cluster's side of a wrapping connection, which integrations reach with {@code unwrap}. */
public interface GlobalSequences {
    /** Resolves a name in the database's syntax; returns null for a local sequence. */
    @Nullable GlobalName find(String name) throws SQLException;

    /**
     * Returns the listed sequences of the columns that the database fills itself, by {@code
     * schema.table.column}. The caller must end the transaction.
     */
    Map<String, GlobalName> columnsFilledLocally() throws SQLException;

    /**
     * Returns the database's sequences that hold a range from a cluster, with and without a schema
     * that is on the search path, and their columns as {@code schema.table.column}. The names have
     * no quotes, and the set ignores case. The caller must end the transaction.
     */
    Set<String> namesWithRanges();

    /** Returns the reason for the cluster's outage; null if it has none. Takes seconds at most. */
    @Nullable String outage();

    /** Returns this connection's session with the cluster. The caller must not close it. */
    Connection clusterConnection() throws SQLException;
}
