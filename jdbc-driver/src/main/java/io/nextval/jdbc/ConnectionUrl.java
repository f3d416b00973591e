package io.nextval.jdbc;

import io.nextval.client.reserve.ReserveSettings;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.jdbc.connection.ConnectionSettings;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.url.ListedNames;
import io.nextval.rules.SearchPath;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A parsed URL: {@code jdbc:nextval://host:port,…/schema?key=value&…}, {@code
 * jdbc:nextval:mem:NAME?…} or {@code jdbc:nextval:embedded:DIR?…}. Nothing in it ever names a class
 * or makes one load.
 */
record ConnectionUrl(
        String text,
        List<Endpoint> endpoints,
        ClientSettings.@Nullable Embedded embedded,
        Map<DriverProperty, String> values) {
    static final String CLUSTER = "jdbc:nextval://";
    private static final String MEMORY = "jdbc:nextval:mem:";
    private static final String EMBEDDED = "jdbc:nextval:embedded:";
    private static final String HIDDEN = "invalid URL";
    private static final int URL_CHARS_MAX = 8_192;

    /** With the default of connectTimeout this is as long as a server waits for a login. */
    private static final int LOGIN_TIMES = 5;

    static boolean isOurs(@Nullable String url) {
        return url != null
                && (url.startsWith(CLUSTER) || url.startsWith(MEMORY) || url.startsWith(EMBEDDED));
    }

    /** Parses a Nextval URL. Its parameters take precedence over the Properties. */
    static ConnectionUrl parse(String url, @Nullable Properties properties) throws SQLException {
        if (url.length() > URL_CHARS_MAX) {
            throw Errors.badUrl("it is longer than " + URL_CHARS_MAX + " characters");
        }
        Map<DriverProperty, String> values = new EnumMap<>(DriverProperty.class);
        if (properties != null) {
            properties(properties, values);
        }
        int question = url.indexOf('?');
        String head = question < 0 ? url : url.substring(0, question);
        if (hasMisplaced(url, head)) {
            throw Errors.badUrl(
                    "misplaced @, &, ; or =; specify credentials as"
                            + " ?user=…&password=…, and encode these characters as %40, %26, %3B"
                            + " and %3D before the question mark");
        }
        if (question >= 0) {
            parameters(url.substring(question + 1), values);
        }
        if (!DriverProperty.PASSWORD.text(values).isEmpty()
                && !DriverProperty.PASSWORD_FILE.text(values).isEmpty()) {
            throw Errors.badProperty(
                    "the connection properties password and passwordFile are both set; remove one of them");
        }
        if (head.startsWith(MEMORY)) {
            return embedded(head, "mem", head.substring(MEMORY.length()), values);
        }
        if (head.startsWith(EMBEDDED)) {
            return embedded(head, "embedded", head.substring(EMBEDDED.length()), values);
        }
        String address = head.substring(CLUSTER.length());
        int slash = address.indexOf('/');
        if (slash >= 0) {
            schema(address.substring(slash + 1), values);
        }
        List<Endpoint> endpoints = new ArrayList<>();
        for (String host : (slash < 0 ? address : address.substring(0, slash)).split(",", -1)) {
            endpoints.add(endpoint(host));
        }
        return new ConnectionUrl(head, endpoints, null, values);
    }

    /**
     * Whether something that may be a password is where other parts of the URL are, which errors
     * and getURL show. An embedded node's directory may have any character.
     */
    private static boolean hasMisplaced(String url, String head) {
        if (!head.startsWith(CLUSTER)) {
            return head.contains("&password=") || head.contains(";password=");
        }
        int at = url.indexOf('@');
        int equals = url.indexOf('=');
        return (at >= 0 && (equals < 0 || at < equals))
                || head.indexOf('&') >= 0
                || head.indexOf(';') >= 0
                || head.indexOf('=') >= 0;
    }

    /** Returns a possibly invalid URL for display, with only the parts that cannot be secret. */
    static String shown(String url) {
        try {
            return isOurs(url) ? parse(url, null).text : HIDDEN;
        } catch (SQLException e) {
            return HIDDEN;
        }
    }

    ClientSettings settings() {
        int connectMillis = DriverProperty.CONNECT_TIMEOUT.number(values);
        String cluster = DriverProperty.CLUSTER_ID.text(values);
        return new ClientSettings(
                endpoints,
                embedded,
                DriverProperty.USER.text(values),
                password(),
                DriverProperty.APPLICATION_NAME.text(values),
                tls(),
                channelBinding(),
                connectMillis,
                LOGIN_TIMES * connectMillis,
                DriverProperty.ANSWER_TIMEOUT.number(values),
                DriverProperty.TCP_KEEP_ALIVE.flag(values),
                cluster.isEmpty() ? null : UUID.fromString(cluster),
                DriverProperty.FAIL_FAST_AFTER.number(values),
                false);
    }

    /**
     * Returns a copy for another user, overriding the URL's credentials. A password file applies if
     * the password is empty.
     */
    ConnectionUrl as(String user, String password) throws SQLException {
        Map<DriverProperty, String> changed = new EnumMap<>(values);
        put(changed, DriverProperty.USER.key(), user);
        put(changed, DriverProperty.PASSWORD.key(), password);
        if (!password.isEmpty()) {
            changed.remove(DriverProperty.PASSWORD_FILE);
        }
        return new ConnectionUrl(text, endpoints, embedded, changed);
    }

    /** The search path for unqualified names; at least one schema. */
    List<String> path() {
        List<String> path = SearchPath.of(DriverProperty.CURRENT_SCHEMA.text(values));
        return path == null || path.isEmpty()
                ? List.of(DriverProperty.CURRENT_SCHEMA.defaultValue())
                : path;
    }

    /** Returns the login timeout: the URL's, else the caller's, else the retry timeout. */
    long loginNanos(int callersSeconds) {
        int own = DriverProperty.LOGIN_TIMEOUT.number(values);
        int seconds = own > 0 ? own : callersSeconds;
        return seconds > 0
                ? TimeUnit.SECONDS.toNanos(seconds)
                : TimeUnit.MILLISECONDS.toNanos(DriverProperty.RETRY_TIMEOUT.number(values));
    }

    /**
     * Returns how long a new connection waits for an unreachable cluster when the shared client
     * already exists. A login timeout often comes from a pool whose borrowers wait equally long, so
     * it is halved to let them see the cause of the failure.
     */
    long patienceNanos(int callersSeconds) {
        boolean limited = callersSeconds > 0 || DriverProperty.LOGIN_TIMEOUT.number(values) > 0;
        return limited ? loginNanos(callersSeconds) / 2 : loginNanos(0);
    }

    /** Omits the query string, which may contain a password. */
    @Override
    public String toString() {
        return text;
    }

    /** The settings that a connection needs. */
    ConnectionSettings connection() {
        return new ConnectionSettings(
                text,
                path(),
                DriverProperty.USER.text(values),
                DriverProperty.APPLICATION_NAME.text(values),
                DriverProperty.SOCKET_TIMEOUT.number(values),
                TimeUnit.MILLISECONDS.toNanos(DriverProperty.RETRY_TIMEOUT.number(values)),
                setsFailFast(),
                reserve());
    }

    boolean setsFailFast() {
        return values.containsKey(DriverProperty.FAIL_FAST_AFTER);
    }

    /** Returns the list of the sequences that have a reserve; empty if none has. */
    String reserved() {
        return DriverProperty.RESERVE_TIME.number(values) == 0
                ? ""
                : DriverProperty.RESERVE_SEQUENCES.text(values);
    }

    private ReserveSettings reserve() {
        String list = DriverProperty.RESERVE_SEQUENCES.text(values);
        ListedNames names = list.isEmpty() ? null : ListedNames.parse(list, path().get(0));
        ListedNames exact = names == null ? null : names.withoutWildcards();
        return new ReserveSettings(
                TimeUnit.SECONDS.toNanos(DriverProperty.RESERVE_TIME.number(values)),
                DriverProperty.RESERVE_MAX.number(values),
                sequence -> names != null && names.find(sequence.schema(), sequence.name()) != null,
                sequence ->
                        exact != null && exact.find(sequence.schema(), sequence.name()) != null);
    }

    private Password password() {
        String file = path(DriverProperty.PASSWORD_FILE);
        return file == null
                ? Password.of(DriverProperty.PASSWORD.text(values))
                : Password.inFile(file);
    }

    private TlsSettings tls() {
        String mode = DriverProperty.TLS.text(values);
        return new TlsSettings(
                switch (mode) {
                    case "verify-full" -> TlsSettings.Mode.VERIFY_FULL;
                    case "require" -> TlsSettings.Mode.REQUIRE;
                    case "disable" -> TlsSettings.Mode.DISABLE;
                    default -> TlsSettings.Mode.UNSET;
                },
                path(DriverProperty.TLS_ROOT_CERT),
                path(DriverProperty.TLS_CERT),
                path(DriverProperty.TLS_KEY));
    }

    private ChannelBindingMode channelBinding() {
        return switch (DriverProperty.CHANNEL_BINDING.text(values)) {
            case "require" -> ChannelBindingMode.REQUIRE;
            case "disable" -> ChannelBindingMode.DISABLE;
            default -> ChannelBindingMode.PREFER;
        };
    }

    private @Nullable String path(DriverProperty property) {
        String path = property.text(values);
        return path.isEmpty() ? null : path;
    }

    private static ConnectionUrl embedded(
            String head, String kind, String name, Map<DriverProperty, String> values)
            throws SQLException {
        if (name.isBlank()) {
            throw Errors.badUrl(
                    kind.equals("mem")
                            ? "a name must follow mem:"
                            : "a directory must follow embedded:");
        }
        return new ConnectionUrl(head, List.of(), new ClientSettings.Embedded(kind, name), values);
    }

    private static void schema(String path, Map<DriverProperty, String> values)
            throws SQLException {
        if (path.isEmpty()) {
            return;
        }
        String schema = decode(path);
        if (schema.indexOf('/') >= 0) {
            throw Errors.badUrl("the schema '" + schema + "' contains a slash");
        }
        put(values, DriverProperty.CURRENT_SCHEMA.key(), schema);
    }

    private static void parameters(String query, Map<DriverProperty, String> values)
            throws SQLException {
        for (String parameter : query.split("&", -1)) {
            if (parameter.isEmpty()) {
                continue;
            }
            int equals = parameter.indexOf('=');
            String key = equals < 0 ? parameter : parameter.substring(0, equals);
            put(values, decode(key), equals < 0 ? "" : decode(parameter.substring(equals + 1)));
        }
    }

    /** Callers also put Number and Boolean objects into the Properties. */
    private static void properties(Properties properties, Map<DriverProperty, String> values)
            throws SQLException {
        for (String key : properties.stringPropertyNames()) {
            put(values, key, properties.getProperty(key));
        }
        for (Map.Entry<Object, Object> entry : properties.entrySet()) {
            Object value = entry.getValue();
            if (!(entry.getKey() instanceof String key)) {
                throw Errors.badProperty("a connection property name is not a String");
            }
            if (value instanceof Number || value instanceof Boolean) {
                put(values, key, value.toString());
            } else if (!(value instanceof String)) {
                throw Errors.badProperty(
                        "connection property "
                                + known(key).key()
                                + " is a "
                                + value.getClass().getSimpleName()
                                + ", but must be a String, a Number or a Boolean");
            }
        }
    }

    private static DriverProperty known(String key) throws SQLException {
        DriverProperty property = DriverProperty.of(key);
        if (property == null) {
            throw Errors.badProperty(
                    "unknown connection property '"
                            + key
                            + "'; did you mean '"
                            + DriverProperty.nearest(key).key()
                            + "'?");
        }
        return property;
    }

    private static void put(Map<DriverProperty, String> values, String key, String value)
            throws SQLException {
        DriverProperty property = known(key);
        String complaint = property.complaint(value);
        if (complaint != null) {
            throw Errors.badProperty(
                    "connection property "
                            + key
                            + " is "
                            + property.shown(value)
                            + ", but "
                            + complaint);
        }
        values.put(property, value);
    }

    private static Endpoint endpoint(String text) throws SQLException {
        int portColon = text.lastIndexOf(':');
        String host = text;
        int port = Endpoint.DEFAULT_PORT;
        if (text.startsWith("[")) {
            int bracket = text.indexOf(']');
            boolean closed = bracket > 1;
            boolean plain = closed && bracket == text.length() - 1;
            if (!closed || (!plain && portColon != bracket + 1)) {
                throw Errors.badUrl("'" + text + "' is not [IPv6 address]:port");
            }
            host = text.substring(1, bracket);
            portColon = plain ? -1 : portColon;
        } else if (portColon >= 0) {
            host = text.substring(0, portColon);
        }
        if (portColon >= 0) {
            port = port(text, text.substring(portColon + 1));
        }
        if (host.isBlank() || (host.indexOf(':') >= 0 && !text.startsWith("["))) {
            throw Errors.badUrl(
                    host.isBlank()
                            ? "a host name is missing before '" + text + "'"
                            : "the IPv6 address in '" + text + "' needs brackets");
        }
        return new Endpoint(host, port);
    }

    private static int port(String host, String text) throws SQLException {
        try {
            int port = Integer.parseInt(text);
            if (port >= 1 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw Errors.badUrl(
                "the port '" + text + "' of '" + host + "' is not a number from 1 to 65535");
    }

    private static String decode(String text) throws SQLException {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Errors.badUrl("invalid percent-encoding: two hexadecimal digits must follow %");
        }
    }
}
