package io.nextval.jdbc;

import io.nextval.client.ClientLimits;
import io.nextval.jdbc.values.Texts;
import io.nextval.routing.url.ListedNames;
import io.nextval.rules.SearchPath;

import org.jspecify.annotations.Nullable;

import java.sql.DriverPropertyInfo;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;

/**
 * The connection properties, which can be set as URL parameters, in {@link Properties} or on a data
 * source. The driver's {@link DriverPropertyInfo} and the table in the manual are generated from
 * this enum; {@link #doc()} describes each property.
 */
public enum DriverProperty {
    /** The user name. */
    USER("user", "", Kind.TEXT, 0, 63, "The user name to connect as."),
    /** The user's password. */
    PASSWORD(
            "password",
            "",
            Kind.SECRET,
            0,
            1_000,
            "The user's password, if the server requires authentication. The driver"
                    + " uses SCRAM, so it never sends the password itself, and it never displays"
                    + " it."),
    /** The file from which each login reads the password. */
    PASSWORD_FILE(
            "passwordFile",
            "",
            Kind.TEXT,
            0,
            4_096,
            "Path of a UTF-8 file with the password on its first line, in place of password. The"
                    + " driver reads it at each login. During a rotation, a second line has the"
                    + " new password."),
    /** The schema, or comma-separated schemas, for unqualified names. */
    CURRENT_SCHEMA(
            "currentSchema",
            "public",
            Kind.SCHEMAS,
            1,
            63,
            "The schema for unqualified names; can also be given as the URL's path. A"
                    + " comma-separated list is searched in order, as with SET search_path."),
    /** The application name that the session and the audit log show. */
    APPLICATION_NAME(
            "applicationName",
            "",
            Kind.TEXT,
            0,
            63,
            "The application name that getClientInfo and SHOW application_name return."
                    + " The server's audit log shows the name of the connection that opened the"
                    + " shared socket."),
    /** The timeout for the TCP connection to one host, in milliseconds. */
    CONNECT_TIMEOUT(
            "connectTimeout",
            "2000",
            Kind.NUMBER,
            1,
            600_000,
            "Timeout in milliseconds for the TCP connection to one host. The whole"
                    + " attempt, including TLS and authentication, may take five times as long."),
    /** The timeout for opening a connection, across all hosts and retries, in seconds. */
    LOGIN_TIMEOUT(
            "loginTimeout",
            "0",
            Kind.NUMBER,
            0,
            DriverProperty.LOGIN_SECONDS_MAX,
            "Timeout in seconds for opening a connection, across all hosts and"
                    + " retries. If 0, DriverManager's login timeout applies; if that is also 0,"
                    + " retryTimeout applies. If the JVM already has connections to the cluster"
                    + " and no node is reachable, a new connection fails after half the login"
                    + " timeout, so that a pool can report the cause before its own timeout;"
                    + " retryTimeout is not halved."),
    /** The connection's initial network timeout, in milliseconds. */
    SOCKET_TIMEOUT(
            "socketTimeout",
            "0",
            Kind.NUMBER,
            0,
            ClientLimits.RETRY_TIMEOUT_MILLIS_MAX,
            "Timeout in milliseconds for a statement to wait for the cluster, and the"
                    + " initial value of Connection.getNetworkTimeout. If it is 0 or greater"
                    + " than retryTimeout, retryTimeout applies."),
    /** How long a statement is retried before it fails, in milliseconds. */
    RETRY_TIMEOUT(
            "retryTimeout",
            "60000",
            Kind.NUMBER,
            1,
            ClientLimits.RETRY_TIMEOUT_MILLIS_MAX,
            "Time in milliseconds for which a statement is retried, on any node,"
                    + " before it fails. The maximum is half of the 600 s for which servers"
                    + " deduplicate retries."),
    /** How long a node may be unresponsive before the driver fails over, in milliseconds. */
    ANSWER_TIMEOUT(
            "answerTimeout",
            "1500",
            Kind.NUMBER,
            20,
            60_000,
            "Time in milliseconds after which the driver treats a node that does not"
                    + " respond as failed and sends its requests to another node."),
    /** Whether TCP keepalive is enabled. */
    TCP_KEEP_ALIVE(
            "tcpKeepAlive",
            "true",
            Kind.FLAG,
            0,
            0,
            "Whether to enable TCP keepalive, which detects broken idle connections."),
    /** The TLS mode: {@code verify-full}, {@code require} or {@code disable}. */
    TLS(
            "tls",
            "",
            Kind.CHOICE,
            "verify-full,require,disable",
            "verify-full uses TLS and verifies the server's certificate and host name."
                    + " require uses TLS, and verifies the certificate only if tlsRootCert is"
                    + " set. disable does not use TLS. The default is verify-full, but disable"
                    + " for loopback addresses if none of tlsRootCert, tlsCert and tlsKey is"
                    + " set."),
    /** The PEM file with the CA certificates that verify the server. */
    TLS_ROOT_CERT(
            "tlsRootCert",
            "",
            Kind.TEXT,
            0,
            4_096,
            "Path of a PEM file with the CA certificates that verify the server's"
                    + " certificate. The default is the JVM's trust store."),
    /** The PEM file with the client certificate. */
    TLS_CERT(
            "tlsCert",
            "",
            Kind.TEXT,
            0,
            4_096,
            "Path of a PEM file with the client certificate, for servers that require"
                    + " one. Requires tlsKey."),
    /** The PEM file with the client certificate's private key. */
    TLS_KEY(
            "tlsKey",
            "",
            Kind.TEXT,
            0,
            4_096,
            "Path of a PEM file with the private key of tlsCert, in unencrypted PKCS#8"
                    + " format."),
    /** The SCRAM channel binding mode: {@code prefer}, {@code require} or {@code disable}. */
    CHANNEL_BINDING(
            "channelBinding",
            "prefer",
            Kind.CHOICE,
            "prefer,require,disable",
            "Whether SCRAM authentication is bound to the TLS connection. prefer uses"
                    + " channel binding if the server supports it, require rejects a server that"
                    + " does not, and disable never uses it."),

    /** The id of the only cluster to use. */
    CLUSTER_ID(
            "clusterId",
            "",
            Kind.UUID,
            0,
            36,
            "The id of the cluster, as nextval status shows it. The driver then ignores hosts"
                    + " of any other cluster. Without it, the driver refuses to connect if"
                    + " its hosts belong to different clusters."),
    /** How long an outage lasts before calls fail immediately, in milliseconds; 0 for never. */
    FAIL_FAST_AFTER(
            "failFastAfter",
            "0",
            Kind.NUMBER,
            0,
            ClientLimits.RETRY_TIMEOUT_MILLIS_MAX,
            "Time in milliseconds for which the cluster or a group must be unavailable before"
                    + " calls to it fail immediately, until it responds again. Choose more than a"
                    + " failover takes, such as 5000. 0 disables this circuit breaker. Unless it is"
                    + " set, only three threads keep waiting for ids after 20 seconds without an answer."),

    /** For how many seconds the reserve of ids should last; 0 for no reserve. */
    RESERVE_TIME(
            "reserveTime",
            "900",
            Kind.NUMBER,
            0,
            86_400,
            "A reserve holds as many ids as the JVM has used in this many seconds, so that it"
                    + " outlasts an outage of that length. 0 turns the reserve off."),

    /** How much of a sequence's range the reserve may cover. */
    RESERVE_MAX(
            "reserveMax",
            "100000",
            Kind.NUMBER,
            1,
            1_000_000_000,
            "The distance that the reserve of a sequence may span: its values times the increment."
                    + " With the default, the margin of a restore covers the reserves of 100 JVMs."),

    /** The sequences that have a reserve of ids. */
    RESERVE_SEQUENCES(
            "reserveSequences",
            "",
            Kind.SEQUENCES,
            0,
            4_096,
            "Comma-separated names of the sequences that have a reserve of ids, and so lose their"
                    + " order across JVMs. * matches any characters, but gives no reserve to an"
                    + " explicit allocation size of 1.");

    static final int LOGIN_SECONDS_MAX = 600;

    private enum Kind {
        CHOICE,
        TEXT,
        SECRET,
        SCHEMAS,
        SEQUENCES,
        UUID,
        NUMBER,
        FLAG
    }

    private final String key;
    private final String choices;
    private final String defaultValue;
    private final Kind kind;
    private final int min;
    private final int max;
    private final String doc;

    DriverProperty(String key, String defaultValue, Kind kind, int min, int max, String doc) {
        this(key, defaultValue, kind, min, max, kind == Kind.FLAG ? "true,false" : "", doc);
    }

    DriverProperty(String key, String defaultValue, Kind kind, String choices, String doc) {
        this(key, defaultValue, kind, 0, 0, choices, doc);
    }

    DriverProperty(
            String key,
            String defaultValue,
            Kind kind,
            int min,
            int max,
            String choices,
            String doc) {
        this.key = key;
        this.choices = choices;
        this.defaultValue = defaultValue;
        this.kind = kind;
        this.min = min;
        this.max = max;
        this.doc = doc;
    }

    /** Returns the property's name in URLs and {@link Properties}. */
    public String key() {
        return key;
    }

    /** Returns the default value, or an empty string if there is none. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the property's description. */
    public String doc() {
        return doc;
    }

    static @Nullable DriverProperty of(String key) {
        for (DriverProperty property : values()) {
            if (property.key.equals(key)) {
                return property;
            }
        }
        return null;
    }

    /** Returns the property whose name is most similar to {@code key}. */
    static DriverProperty nearest(String key) {
        DriverProperty nearest = USER;
        int least = Integer.MAX_VALUE;
        for (DriverProperty property : values()) {
            int stretch =
                    differing(key.toLowerCase(Locale.ROOT), property.key.toLowerCase(Locale.ROOT));
            if (stretch < least) {
                least = stretch;
                nearest = property;
            }
        }
        return nearest;
    }

    /** Returns the length of the longer name without the common prefix and suffix. */
    private static int differing(String one, String other) {
        int shorter = Math.min(one.length(), other.length());
        int begin = 0;
        while (begin < shorter && one.charAt(begin) == other.charAt(begin)) {
            begin++;
        }
        int end = 0;
        while (end < shorter - begin
                && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        return Math.max(one.length(), other.length()) - begin - end;
    }

    /** Returns the valid values among the given properties. */
    static Map<DriverProperty, String> right(Properties given) {
        Map<DriverProperty, String> right = new EnumMap<>(DriverProperty.class);
        for (DriverProperty property : values()) {
            String value = given.getProperty(property.key);
            if (value != null && property.complaint(value) == null) {
                right.put(property, value);
            }
        }
        return right;
    }

    /** Returns why the value is invalid, or null if it is valid. */
    @Nullable String complaint(String value) {
        return switch (kind) {
            case NUMBER -> isNumberInRange(value) ? null : "must be a number from " + range();
            case FLAG, CHOICE ->
                    choice(value) >= 0 || (value.isEmpty() && defaultValue.isEmpty())
                            ? null
                            : "must be " + allowed();
            case SCHEMAS -> {
                List<String> names = SearchPath.of(value);
                if (names == null) {
                    yield "must be a comma-separated list of schema names, in double"
                            + " quotes where necessary";
                }
                yield names.stream()
                        .map(this::textComplaint)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
            }
            case SEQUENCES -> value.isEmpty() ? null : listComplaint(value);
            case UUID ->
                    value.matches("|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")
                            ? null
                            : "must be " + allowed();
            case TEXT, SECRET -> textComplaint(value);
        };
    }

    private @Nullable String listComplaint(String value) {
        try {
            ListedNames unused = ListedNames.parse(value, CURRENT_SCHEMA.defaultValue);
            return textComplaint(value);
        } catch (IllegalArgumentException e) {
            return "must be a comma-separated list of sequence names: " + e.getMessage();
        }
    }

    private @Nullable String textComplaint(String value) {
        if (!Texts.isSendable(value)) {
            return "must not contain an unpaired surrogate character";
        }
        return value.length() >= min && value.length() <= max
                ? null
                : "must have " + range() + " characters";
    }

    /** Formats the value for a message, hiding secrets. */
    String shown(String value) {
        return kind == Kind.SECRET ? "(hidden)" : "'" + value + "'";
    }

    String text(Map<DriverProperty, String> values) {
        return values.getOrDefault(this, defaultValue);
    }

    int number(Map<DriverProperty, String> values) {
        return Integer.parseInt(text(values));
    }

    boolean flag(Map<DriverProperty, String> values) {
        return text(values).equals("true");
    }

    DriverPropertyInfo info(Map<DriverProperty, String> values) {
        DriverPropertyInfo info =
                new DriverPropertyInfo(key, kind == Kind.SECRET ? "" : text(values));
        info.description = doc + (kind == Kind.NUMBER ? " Range: " + range() + "." : "");
        info.required = false;
        if (!choices.isEmpty()) {
            info.choices = choices.split(",", -1);
        }
        return info;
    }

    /** Describes the allowed values. */
    String allowed() {
        return switch (kind) {
            case FLAG, CHOICE -> choices.replace(",", ", ").replaceFirst(", (?=[^,]*$)", " or ");
            case NUMBER -> range();
            case UUID -> "a UUID";
            case TEXT, SECRET, SCHEMAS, SEQUENCES -> range() + " characters";
        };
    }

    /** Returns the index of the value among the choices, or -1. */
    int choice(String value) {
        return Arrays.asList(choices.split(",", -1)).indexOf(value);
    }

    private String range() {
        return min + " to " + max;
    }

    private boolean isNumberInRange(String value) {
        try {
            int number = Integer.parseInt(value);
            return number >= min && number <= max;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
