package io.nextval.routing.url;

import java.sql.Connection;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Properties;

/** The Nextval driver, as the wrapping driver uses it. Thread-safe. */
public interface ClusterDriver {
    /**
     * Opens a cluster connection on behalf of a database connection.
     *
     * @param owner whether the application may move back and drop sequences that have issued
     *     numbers
     */
    Connection connect(String url, Properties info, boolean owner) throws SQLException;

    /**
     * Returns whether a connection of {@link #connect} can run {@code sql}, which draws values of
     * the sequence, without the cluster.
     */
    boolean servesFromReserve(Connection cluster, GlobalName sequence, String sql)
            throws SQLException;

    /** Has the effect of DISCARD SEQUENCES on such a connection, and needs no cluster. */
    void forgetDraws(Connection cluster) throws SQLException;

    /**
     * Returns all connection properties.
     *
     * @throws SQLException the error that connecting would raise for an invalid URL or property
     */
    DriverPropertyInfo[] properties(String url, Properties info) throws SQLException;
}
