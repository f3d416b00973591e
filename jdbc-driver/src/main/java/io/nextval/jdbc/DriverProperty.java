package io.nextval.jdbc;

import io.nextval.client.ClientLimits;
import io.nextval.jdbc.values.Texts;
import io.nextval.routing.SearchPath;

import org.jspecify.annotations.Nullable;

import java.sql.DriverPropertyInfo;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * The settings of a connection, from the URL's parameters or the Properties. Everything that lists
 * them is derived from here.
 */
public enum DriverProperty {
    USER("user", "", Kind.TEXT, 0, 63, "The user to connect as."),
    PASSWORD(
            "password",
            "",
            Kind.SECRET,
            0,
            1_000,
            "The user's password, for servers that ask for one. Never sent as it is, and shown"
                    + " nowhere."),
    CURRENT_SCHEMA(
            "currentSchema",
            "public",
            Kind.SCHEMAS,
            1,
            63,
            "The schema of names that are written without one; the URL's path says the same. Several"
                    + " with commas are searched in order, as by SET search_path."),
    APPLICATION_NAME(
            "applicationName",
            "",
            Kind.TEXT,
            0,
            63,
            "What the program calls itself: for getClientInfo and SHOW application_name, and for"
                    + " the server's audit log, which names who opened the shared socket."),
    CONNECT_TIMEOUT(
            "connectTimeout",
            "2000",
            Kind.NUMBER,
            1,
            600_000,
            "Milliseconds in which a host must accept a connection. TLS and the login may take it up"
                    + " to five times as long."),
    LOGIN_TIMEOUT(
            "loginTimeout",
            "0",
            Kind.NUMBER,
            0,
            DriverProperty.LOGIN_SECONDS_MAX,
            "Seconds to get a connection in all, over all hosts and tries. 0 for the login timeout"
                    + " of DriverManager or, if that is 0 too, for retryTimeout. If the cluster is"
                    + " lost while connections are open, half of what is said here or there."),
    SOCKET_TIMEOUT(
            "socketTimeout",
            "0",
            Kind.NUMBER,
            0,
            ClientLimits.RETRY_TIMEOUT_MILLIS_MAX,
            "Milliseconds that a statement waits for servers at most, if that is less than"
                    + " retryTimeout; what Connection.getNetworkTimeout begins with. 0 for no"
                    + " limit but retryTimeout."),
    RETRY_TIMEOUT(
            "retryTimeout",
            "60000",
            Kind.NUMBER,
            1,
            ClientLimits.RETRY_TIMEOUT_MILLIS_MAX,
            "Milliseconds for which a statement is retried on any node before it fails. Below the"
                    + " servers' ticket retention of 600 s."),
    ANSWER_TIMEOUT(
            "answerTimeout",
            "1500",
            Kind.NUMBER,
            20,
            60_000,
            "Milliseconds for which a node may stay silent before its requests go elsewhere."),
    TCP_KEEP_ALIVE(
            "tcpKeepAlive",
            "true",
            Kind.FLAG,
            0,
            0,
            "Whether the system probes idle connections: true or false."),
    TLS(
            "tls",
            "",
            Kind.CHOICE,
            "verify-full,require,disable",
            "verify-full encrypts and checks the server's certificate and host name; require"
                    + " encrypts; disable does not. If it is not said, verify-full holds, but"
                    + " loopback addresses are reached without TLS unless a file is given."),
    TLS_ROOT_CERT(
            "tlsRootCert",
            "",
            Kind.TEXT,
            0,
            4_096,
            "PEM file with the certificates that may sign a server's. Without one, those of the"
                    + " JVM."),
    TLS_CERT(
            "tlsCert",
            "",
            Kind.TEXT,
            0,
            4_096,
            "PEM file with the client's certificate, for servers that ask for one."),
    TLS_KEY("tlsKey", "", Kind.TEXT, 0, 4_096, "PEM file with the private key of tlsCert."),
    CHANNEL_BINDING(
            "channelBinding",
            "prefer",
            Kind.CHOICE,
            "prefer,require,disable",
            "Whether a login is bound to its TLS connection: prefer does it if the server can,"
                    + " require refuses a server that cannot.");

    static final int LOGIN_SECONDS_MAX = 600;

    private enum Kind {
        CHOICE,
        TEXT,
        SECRET,
        SCHEMAS,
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

    /** The name in URLs and Properties. */
    public String key() {
        return key;
    }

    public String defaultValue() {
        return defaultValue;
    }

    /** One or two sentences for people. */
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

    /** The property whose name differs from {@code key} in the shortest stretch. */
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

    /** How much of the longer name lies between what both begin and what both end with. */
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

    /** The values among these that are right. */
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

    /** What is wrong with the value, or null. */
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
                    yield "must be names of schemas with commas; in double quotes if need be";
                }
                yield names.stream()
                        .map(this::textComplaint)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
            }
            case TEXT, SECRET -> textComplaint(value);
        };
    }

    private @Nullable String textComplaint(String value) {
        if (!Texts.isSendable(value)) {
            return "must have no unpaired surrogate character";
        }
        return value.length() >= min && value.length() <= max
                ? null
                : "must have " + range() + " characters";
    }

    /** The value as a message may show it. */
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
        info.description = doc + (kind == Kind.NUMBER ? " From " + range() + "." : "");
        info.required = false;
        if (!choices.isEmpty()) {
            info.choices = choices.split(",", -1);
        }
        return info;
    }

    /** What values there may be, for people. */
    String allowed() {
        return switch (kind) {
            case FLAG, CHOICE -> choices.replace(",", ", ").replaceFirst(", (?=[^,]*$)", " or ");
            case NUMBER -> range();
            case TEXT, SECRET, SCHEMAS -> range() + " characters";
        };
    }

    /** Which of its choices the value is, from 0; -1 for none. */
    int choice(String value) {
        return Arrays.asList(choices.split(",", -1)).indexOf(value);
    }

    boolean isSecret() {
        return kind == Kind.SECRET;
    }

    boolean isNumber() {
        return kind == Kind.NUMBER;
    }

    boolean isFlag() {
        return kind == Kind.FLAG;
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
