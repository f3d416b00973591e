package io.nextval.jdbc;

import io.nextval.jdbc.connection.NextvalPooledConnection;
import io.nextval.jdbc.metadata.NextvalDatabaseMetaData;
import io.nextval.jdbc.values.Errors;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

import javax.sql.ConnectionPoolDataSource;
import javax.sql.PooledConnection;
import javax.sql.PooledConnectionBuilder;

/**
 * A data source for connection pools that use {@link PooledConnection} to be notified when a
 * connection is closed or fails. It does not support wrapping URLs.
 */
public final class NextvalConnectionPoolDataSource extends NextvalCommonDataSource
        implements ConnectionPoolDataSource {
    private static final long serialVersionUID = 1L;

    @Override
    public PooledConnection getPooledConnection() throws SQLException {
        return open(target(null, null));
    }

    @Override
    public PooledConnection getPooledConnection(@Nullable String user, @Nullable String password)
            throws SQLException {
        return open(target(user, password));
    }

    @Override
    public PooledConnectionBuilder createPooledConnectionBuilder() throws SQLException {
        throw Errors.unsupported("ConnectionPoolDataSource.createPooledConnectionBuilder");
    }

    private static PooledConnection open(ConnectionUrl url) throws SQLException {
        return new NextvalPooledConnection(
                url.connection(), NextvalDriver.lease(url, 0), NextvalDatabaseMetaData::new);
    }
}
