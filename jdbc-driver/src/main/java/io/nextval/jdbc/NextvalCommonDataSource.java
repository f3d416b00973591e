package io.nextval.jdbc;

import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Routing;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.io.Serializable;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.ShardingKeyBuilder;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Logger;

import javax.sql.CommonDataSource;

/**
 * The base class of the data sources: the cluster's address, and a bean property for each {@link
 * DriverProperty}. Values are validated when a connection is requested. Configure a data source in
 * one thread; after that it is thread-safe. The serialized form contains the password, but {@link
 * #toString} does not.
 */
abstract class NextvalCommonDataSource implements CommonDataSource, Serializable {
    private static final long serialVersionUID = 1L;

    private final EnumMap<DriverProperty, String> values = new EnumMap<>(DriverProperty.class);
    private String url = "";
    private String serverName = "localhost";
    private int portNumber;
    private String description = "";
    private transient @Nullable PrintWriter logWriter;

    /**
     * Returns the JDBC URL, or an empty string if it is not set. Settings in the URL take
     * precedence over the other properties. With a wrapping URL, {@code user} and {@code password}
     * apply to the database, and all other properties apply to the connection to the cluster.
     */
    public String getUrl() {
        return url;
    }

    public void setUrl(@Nullable String url) {
        this.url = url == null ? "" : url;
    }

    /**
     * Returns the comma-separated hosts, each with an optional port. Used only if no URL is set.
     */
    public String getServerName() {
        return serverName;
    }

    public void setServerName(@Nullable String serverName) {
        this.serverName = serverName == null ? "localhost" : serverName;
    }

    /** Returns the port for hosts that specify none; 0 means the default port. */
    public int getPortNumber() {
        return portNumber;
    }

    public void setPortNumber(int portNumber) {
        this.portNumber = portNumber;
    }

    /** Returns the description of this data source, which the driver does not use. */
    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = description == null ? "" : description;
    }

    /** See {@link DriverProperty#USER}. */
    public String getUser() {
        return text(DriverProperty.USER);
    }

    public void setUser(@Nullable String value) {
        put(DriverProperty.USER, value);
    }

    /** See {@link DriverProperty#PASSWORD}; there is no getter. */
    public void setPassword(@Nullable String value) {
        put(DriverProperty.PASSWORD, value);
    }

    /** See {@link DriverProperty#PASSWORD_FILE}. */
    public String getPasswordFile() {
        return text(DriverProperty.PASSWORD_FILE);
    }

    public void setPasswordFile(@Nullable String value) {
        put(DriverProperty.PASSWORD_FILE, value);
    }

    /** See {@link DriverProperty#CURRENT_SCHEMA}. */
    public String getCurrentSchema() {
        return text(DriverProperty.CURRENT_SCHEMA);
    }

    public void setCurrentSchema(@Nullable String value) {
        put(DriverProperty.CURRENT_SCHEMA, value);
    }

    /** See {@link DriverProperty#APPLICATION_NAME}. */
    public String getApplicationName() {
        return text(DriverProperty.APPLICATION_NAME);
    }

    public void setApplicationName(@Nullable String value) {
        put(DriverProperty.APPLICATION_NAME, value);
    }

    /** See {@link DriverProperty#CLUSTER_ID}. */
    public String getClusterId() {
        return text(DriverProperty.CLUSTER_ID);
    }

    public void setClusterId(@Nullable String value) {
        put(DriverProperty.CLUSTER_ID, value);
    }

    /** See {@link DriverProperty#CONNECT_TIMEOUT}. */
    public int getConnectTimeout() {
        return Integer.parseInt(text(DriverProperty.CONNECT_TIMEOUT));
    }

    public void setConnectTimeout(int value) {
        put(DriverProperty.CONNECT_TIMEOUT, Integer.toString(value));
    }

    /** See {@link DriverProperty#SOCKET_TIMEOUT}. */
    public int getSocketTimeout() {
        return Integer.parseInt(text(DriverProperty.SOCKET_TIMEOUT));
    }

    public void setSocketTimeout(int value) {
        put(DriverProperty.SOCKET_TIMEOUT, Integer.toString(value));
    }

    /** See {@link DriverProperty#RETRY_TIMEOUT}. */
    public int getRetryTimeout() {
        return Integer.parseInt(text(DriverProperty.RETRY_TIMEOUT));
    }

    public void setRetryTimeout(int value) {
        put(DriverProperty.RETRY_TIMEOUT, Integer.toString(value));
    }

    /** See {@link DriverProperty#FAIL_FAST_AFTER}. */
    public int getFailFastAfter() {
        return Integer.parseInt(text(DriverProperty.FAIL_FAST_AFTER));
    }

    public void setFailFastAfter(int value) {
        put(DriverProperty.FAIL_FAST_AFTER, Integer.toString(value));
    }

    /** See {@link DriverProperty#RESERVE_TIME}. */
    public int getReserveTime() {
        return Integer.parseInt(text(DriverProperty.RESERVE_TIME));
    }

    public void setReserveTime(int value) {
        put(DriverProperty.RESERVE_TIME, Integer.toString(value));
    }

    /** See {@link DriverProperty#RESERVE_MAX}. */
    public int getReserveMax() {
        return Integer.parseInt(text(DriverProperty.RESERVE_MAX));
    }

    public void setReserveMax(int value) {
        put(DriverProperty.RESERVE_MAX, Integer.toString(value));
    }

    /** See {@link DriverProperty#RESERVE_SEQUENCES}. */
    public String getReserveSequences() {
        return text(DriverProperty.RESERVE_SEQUENCES);
    }

    public void setReserveSequences(@Nullable String value) {
        put(DriverProperty.RESERVE_SEQUENCES, value);
    }

    /** See {@link DriverProperty#ANSWER_TIMEOUT}. */
    public int getAnswerTimeout() {
        return Integer.parseInt(text(DriverProperty.ANSWER_TIMEOUT));
    }

    public void setAnswerTimeout(int value) {
        put(DriverProperty.ANSWER_TIMEOUT, Integer.toString(value));
    }

    /** See {@link DriverProperty#TCP_KEEP_ALIVE}. */
    public boolean isTcpKeepAlive() {
        return Boolean.parseBoolean(text(DriverProperty.TCP_KEEP_ALIVE));
    }

    public void setTcpKeepAlive(boolean value) {
        put(DriverProperty.TCP_KEEP_ALIVE, Boolean.toString(value));
    }

    /** See {@link DriverProperty#TLS}. */
    public String getTls() {
        return text(DriverProperty.TLS);
    }

    public void setTls(@Nullable String value) {
        put(DriverProperty.TLS, value);
    }

    /** See {@link DriverProperty#TLS_ROOT_CERT}. */
    public String getTlsRootCert() {
        return text(DriverProperty.TLS_ROOT_CERT);
    }

    public void setTlsRootCert(@Nullable String value) {
        put(DriverProperty.TLS_ROOT_CERT, value);
    }

    /** See {@link DriverProperty#TLS_CERT}. */
    public String getTlsCert() {
        return text(DriverProperty.TLS_CERT);
    }

    public void setTlsCert(@Nullable String value) {
        put(DriverProperty.TLS_CERT, value);
    }

    /** See {@link DriverProperty#TLS_KEY}. */
    public String getTlsKey() {
        return text(DriverProperty.TLS_KEY);
    }

    public void setTlsKey(@Nullable String value) {
        put(DriverProperty.TLS_KEY, value);
    }

    /** See {@link DriverProperty#CHANNEL_BINDING}. */
    public String getChannelBinding() {
        return text(DriverProperty.CHANNEL_BINDING);
    }

    public void setChannelBinding(@Nullable String value) {
        put(DriverProperty.CHANNEL_BINDING, value);
    }

    /** Returns the login timeout in seconds; see {@link DriverProperty#LOGIN_TIMEOUT}. */
    @Override
    public int getLoginTimeout() throws SQLException {
        return Integer.parseInt(text(DriverProperty.LOGIN_TIMEOUT));
    }

    /**
     * Sets the login timeout in seconds. A value above 600 is reduced to 600 instead of being
     * rejected, because connection pools pass their own timeout.
     */
    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        int taken = Math.min(seconds, DriverProperty.LOGIN_SECONDS_MAX);
        put(DriverProperty.LOGIN_TIMEOUT, Integer.toString(taken));
    }

    @Override
    public @Nullable PrintWriter getLogWriter() throws SQLException {
        return logWriter;
    }

    /** Stores the log writer. The driver never writes to it. */
    @Override
    public void setLogWriter(@Nullable PrintWriter writer) throws SQLException {
        logWriter = writer;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return Logger.getLogger(NextvalDriver.LOGGER);
    }

    @Override
    public ShardingKeyBuilder createShardingKeyBuilder() throws SQLException {
        throw Errors.unsupported("CommonDataSource.createShardingKeyBuilder");
    }

    /** Returns the class name and the URL without its parameters, which may contain a password. */
    @Override
    public String toString() {
        String shown = isWrapping() ? Routing.shown(url) : ConnectionUrl.shown(url());
        return getClass().getSimpleName() + '[' + shown + ']';
    }

    /** Returns whether the URL is a wrapping URL. */
    final boolean isWrapping() {
        return Routing.isOurs(url);
    }

    /** The properties for the wrapping driver, with this user and password for the database. */
    final Properties wrapping(@Nullable String user, @Nullable String password) {
        Properties properties = new Properties();
        values.forEach(
                (property, value) ->
                        properties.setProperty(
                                property == DriverProperty.USER
                                                || property == DriverProperty.PASSWORD
                                        ? property.key()
                                        : "nextval." + property.key(),
                                value));
        if (user != null) {
            properties.setProperty(DriverProperty.USER.key(), user);
            properties.setProperty(DriverProperty.PASSWORD.key(), password == null ? "" : password);
        }
        return properties;
    }

    /** Parses the properties; a non-null {@code user} overrides the configured credentials. */
    final ConnectionUrl target(@Nullable String user, @Nullable String password)
            throws SQLException {
        Properties properties = new Properties();
        for (Map.Entry<DriverProperty, String> value : values.entrySet()) {
            properties.setProperty(value.getKey().key(), value.getValue());
        }
        String text = url();
        if (isWrapping()) {
            throw Errors.badUrl(
                    "this data source does not support wrapping URLs; use"
                            + " NextvalDataSource, with a connection pool if needed");
        }
        if (!ConnectionUrl.isOurs(text)) {
            throw Errors.badUrl("the property url is not a Nextval URL");
        }
        ConnectionUrl parsed = ConnectionUrl.parse(text, properties);
        return user == null ? parsed : parsed.as(user, password == null ? "" : password);
    }

    private String url() {
        if (!url.isEmpty()) {
            return url;
        }
        if (portNumber == 0) {
            return ConnectionUrl.CLUSTER + serverName;
        }
        StringBuilder hosts = new StringBuilder();
        for (String host : serverName.split(",", -1)) {
            boolean hasPort = host.lastIndexOf(':') > host.lastIndexOf(']');
            hosts.append(hosts.isEmpty() ? "" : ",").append(host);
            hosts.append(hasPort ? "" : ":" + portNumber);
        }
        return ConnectionUrl.CLUSTER + hosts;
    }

    private String text(DriverProperty property) {
        return property.text(values);
    }

    private void put(DriverProperty property, @Nullable String value) {
        if (value == null) {
            values.remove(property);
        } else {
            values.put(property, value);
        }
    }
}
