package io.nextval.server.cli.connect;

import io.nextval.client.settings.Password;
import io.nextval.jdbc.NextvalDriver;
import io.nextval.rules.SearchPath;
import io.nextval.server.config.StartupException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The URL and the credentials of a connection to a cluster.
 *
 * @param url a Nextval JDBC URL
 * @param user null if the URL contains it, or if there is none
 * @param password null for none; passed only to the driver
 * @param application the name under which the nodes list this client, unless the URL has one; may
 *     be empty
 */
public record Target(
        String url, @Nullable String user, @Nullable String password, String application) {
    /** The URL to use when neither the command line nor the environment names a server. */
    public static final String DEFAULT_URL = "jdbc:nextval://127.0.0.1:7650";

    private static final String PREFIX = "jdbc:nextval:";

    /** The short form of a URL: {@code host:port,host:port/schema?key=value}. */
    private static final Pattern SHORT =
            Pattern.compile("[A-Za-z0-9.\\-_\\[\\]]+(:[0-9A-Fa-f:\\]]+)?(,[^/?\\s]+)?([/?]\\S*)?");

    /**
     * Creates a target from the user's input.
     *
     * @param text a URL, or {@code host:port}; null for the default
     * @param user replaces another user in the URL, whose password is then ignored too
     */
    public static Target of(
            @Nullable String text, @Nullable String user, @Nullable String password) {
        String url = text == null ? DEFAULT_URL : url(text);
        return new Target(user == null ? url : withoutOtherUser(url, user), user, password, "");
    }

    /** Returns this target with an application name. */
    public Target named(String name) {
        return new Target(url, user, password, name);
    }

    /** The driver prefers the URL to the properties, so the URL must not name another user. */
    private static String withoutOtherUser(String url, String user) {
        Map<String, String> properties = ClusterUrl.properties(url);
        if (properties.getOrDefault("user", user).equals(user)) {
            return url;
        }
        properties.remove("user");
        properties.remove("password");
        properties.remove("passwordFile");
        return withoutQuery(url) + ClusterUrl.query(properties);
    }

    private static String url(String text) {
        if (text.startsWith(PREFIX)) {
            return text;
        }
        if (!text.startsWith("jdbc:") && SHORT.matcher(text).matches()) {
            return PREFIX + "//" + text;
        }
        throw StartupException.usage(
                "bad URL '"
                        + ShownUrl.of(text)
                        + "'; allowed: "
                        + PREFIX
                        + "//HOST:PORT,…/schema, or HOST:PORT alone");
    }

    /**
     * Opens a connection. It calls the driver directly, because a lookup would load every JDBC
     * driver on the class path, which takes longer than the statement.
     */
    public Connection connect() throws SQLException {
        Connection connection = new NextvalDriver().connect(url, login());
        if (connection == null) {
            throw new SQLException(
                    "the driver does not accept the URL " + shownUrl(), SqlState.UNABLE_TO_CONNECT);
        }
        return connection;
    }

    /** Returns the user, the password and the application name as the driver's properties. */
    public Properties login() {
        Properties properties = new Properties();
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        if (!application.isEmpty()) {
            properties.setProperty("applicationName", application);
        }
        return properties;
    }

    /**
     * Returns a target whose driver reads the password from this file at each login. Returns this
     * target if the URL has a password, or if the driver would not find the same password in the
     * file, as in a pipe.
     */
    public Target rereading(Path file) {
        Map<String, String> properties = ClusterUrl.properties(url);
        if (password == null
                || properties.containsKey("password")
                || properties.containsKey("passwordFile")) {
            return this;
        }
        try {
            if (!Password.inFile(file.toString()).candidates().contains(Password.of(password))) {
                return this;
            }
        } catch (IOException e) {
            return this;
        }
        String property = ClusterUrl.query(Map.of("passwordFile", file.toString())).substring(1);
        return new Target(
                url + (url.contains("?") ? '&' : '?') + property, user, null, application);
    }

    /** Returns the schema of a new connection, without opening one. */
    public String schema() {
        String path =
                ClusterUrl.properties(url).getOrDefault("currentSchema", ClusterUrl.path(url));
        List<String> schemas = path.isEmpty() ? null : SearchPath.of(path);
        return schemas == null || schemas.isEmpty() ? "public" : schemas.get(0);
    }

    /** Returns advice to append to a failure with this SQLSTATE if credentials are missing. */
    public String credentialsHint(@Nullable String sqlState) {
        if (sqlState == null || !sqlState.startsWith("28")) {
            return "";
        }
        Map<String, String> properties = ClusterUrl.properties(url);
        if (user == null && !properties.containsKey("user")) {
            return "; name the user with -U";
        }
        return password == null
                        && !properties.containsKey("password")
                        && !properties.containsKey("passwordFile")
                ? "; give the password with -W, --password-file or NEXTVAL_PASSWORD"
                : "";
    }

    /** Returns the part of the URL that may be printed. */
    public String shownUrl() {
        return ShownUrl.of(url);
    }

    private static String withoutQuery(String text) {
        int question = text.indexOf('?');
        return question < 0 ? text : text.substring(0, question);
    }

    @Override
    public String toString() {
        return user == null ? shownUrl() : user + " at " + shownUrl();
    }
}
