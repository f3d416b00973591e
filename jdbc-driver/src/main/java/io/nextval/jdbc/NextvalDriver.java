package io.nextval.jdbc;

import io.nextval.client.ClientException;
import io.nextval.client.DriverVersion;
import io.nextval.client.IdWait;
import io.nextval.client.StartupProbe;
import io.nextval.client.calls.Clients;
import io.nextval.client.calls.GuardedChanges;
import io.nextval.client.reserve.ReserveNotice;
import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.metadata.NextvalDatabaseMetaData;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Routing;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Logger;

/**
 * The Nextval JDBC driver. {@link DriverManager} finds it through its service file. Thread-safe.
 *
 * <p>If another database's URL follows {@code jdbc:nextval:}, as in {@code
 * jdbc:nextval:postgresql://…}, the driver wraps a connection to that database and routes
 * statements about the listed sequences to the cluster.
 */
public final class NextvalDriver implements Driver {
    /** The parent of all loggers of the driver. */
    static final String LOGGER = "io.nextval";

    /**
     * The wrapping driver's access to the cluster. It can validate the cluster's address without
     * connecting. The wrapping driver connects when a statement first needs the cluster; that
     * statement waits for the nodes and reports those that are unreachable.
     */
    static final ClusterDriver CLUSTER =
            new ClusterDriver() {
                @Override
                public Connection connect(String url, Properties info, boolean owner)
                        throws SQLException {
                    ConnectionUrl parsed = ConnectionUrl.parse(url, info);
                    ReserveNotice.log(parsed.text(), parsed.reserved());
                    int loginSeconds = DriverManager.getLoginTimeout();
                    NextvalConnection opened = connection(parsed, lightLease(parsed, loginSeconds));
                    opened.session().guard(new GuardedChanges(opened.client(), owner));
                    return opened;
                }

                @Override
                public boolean servesFromReserve(
                        Connection cluster, GlobalName sequence, String sql) throws SQLException {
                    NextvalConnection own = (NextvalConnection) cluster;
                    return own.client().known(own.session().schema(), sql) != null
                            && own.session()
                                    .hasReservedValue(
                                            own.client(), sequence.schema(), sequence.name());
                }

                @Override
                public void forgetDraws(Connection cluster) throws SQLException {
                    ((NextvalConnection) cluster).session().numbers().forgetAll();
                }

                @Override
                public DriverPropertyInfo[] properties(String url, Properties info)
                        throws SQLException {
                    return infos(ConnectionUrl.parse(url, info).values());
                }
            };

    static {
        try {
            DriverManager.registerDriver(new NextvalDriver(), Clients::unload);
        } catch (SQLException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Creates the driver; called by the service loader. */
    public NextvalDriver() {}

    @Override
    public @Nullable Connection connect(@Nullable String url, @Nullable Properties info)
            throws SQLException {
        if (url == null) {
            throw Errors.missing("the URL");
        }
        if (Routing.isOurs(url)) {
            return Routing.connect(CLUSTER, url, info);
        }
        if (!ConnectionUrl.isOurs(url)) {
            return null;
        }
        return open(ConnectionUrl.parse(url, info), DriverManager.getLoginTimeout());
    }

    /**
     * Opens a connection. {@code loginSeconds} applies unless the URL sets a login timeout; 0 means
     * not set.
     */
    static NextvalConnection open(ConnectionUrl url, int loginSeconds) throws SQLException {
        return connection(url, lease(url, loginSeconds));
    }

    private static NextvalConnection connection(ConnectionUrl url, Clients.Lease lease) {
        return new NextvalConnection(
                url.connection(), lease.client(), lease::close, NextvalDatabaseMetaData::new);
    }

    /** Leases the shared client and waits until it can reach a node. */
    static Clients.Lease lease(ConnectionUrl url, int loginSeconds) throws SQLException {
        if (!url.reserved().isEmpty() || StartupProbe.isUnderWay()) {
            ReserveNotice.log(url.text(), url.reserved());
        }
        Clients.Lease lease = lightLease(url, loginSeconds);
        boolean reached = false;
        try {
            if (!IdWait.isUnderWay()) { // else the draw that follows waits, with its own timeout
                lease.client().reach(url.patienceNanos(loginSeconds));
            }
            reached = true;
            return lease;
        } catch (ClientException e) {
            throw Errors.of(e);
        } finally {
            if (!reached) {
                lease.close();
            }
        }
    }

    /** Leases the shared client; contacts the nodes only if the client is new. */
    private static Clients.Lease lightLease(ConnectionUrl url, int loginSeconds)
            throws SQLException {
        if (url.setsFailFast()) {
            IdWait.exempt();
        }
        try {
            return Clients.lease(url.settings(), url.loginNanos(loginSeconds));
        } catch (ClientException e) {
            throw Errors.of(e);
        }
    }

    @Override
    public boolean acceptsURL(@Nullable String url) throws SQLException {
        if (url == null) {
            throw Errors.missing("the URL");
        }
        return ConnectionUrl.isOurs(url) || Routing.isOurs(url);
    }

    /**
     * Returns all connection properties, with the values from the URL and {@code info}, except the
     * password. The URL may be incomplete, because tools call this method to find out what to
     * prompt for.
     */
    @Override
    public DriverPropertyInfo[] getPropertyInfo(@Nullable String url, @Nullable Properties info)
            throws SQLException {
        if (url != null && Routing.isOurs(url)) {
            return Routing.propertyInfo(CLUSTER, url, info);
        }
        return infos(
                url != null && ConnectionUrl.isOurs(url)
                        ? given(url, info)
                        : new EnumMap<>(DriverProperty.class));
    }

    private static Map<DriverProperty, String> given(String url, @Nullable Properties info) {
        try {
            return ConnectionUrl.parse(url, info).values();
        } catch (SQLException e) {
            return info == null ? new EnumMap<>(DriverProperty.class) : DriverProperty.right(info);
        }
    }

    private static DriverPropertyInfo[] infos(Map<DriverProperty, String> values) {
        return Arrays.stream(DriverProperty.values())
                .map(property -> property.info(values))
                .toArray(DriverPropertyInfo[]::new);
    }

    @Override
    public int getMajorVersion() {
        return DriverVersion.MAJOR;
    }

    @Override
    public int getMinorVersion() {
        return DriverVersion.MINOR;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return Logger.getLogger(LOGGER);
    }
}
