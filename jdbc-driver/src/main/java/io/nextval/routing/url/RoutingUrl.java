package io.nextval.routing.url;

import io.nextval.wire.optimizers.IdOptimizer;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Enumeration;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A wrapping URL, split into the URL and properties of the database and those of the cluster.
 *
 * @param clusterUrl the URL for the Nextval driver
 * @param clusterProperties the remaining {@code nextval.NAME} properties, keyed by NAME
 * @param owner whether the application may move back and drop sequences that have issued numbers
 * @param optimizer the optimizer of a Hibernate without the driver's integration, or empty
 * @param ignoreLocalSequences the global sequences that may repeat numbers of local ones, or empty
 */
public record RoutingUrl(
        String realUrl,
        Properties realProperties,
        String clusterUrl,
        Properties clusterProperties,
        String schema,
        String sequences,
        boolean owner,
        String optimizer,
        String ignoreLocalSequences) {
    private static final String PREFIX = "jdbc:nextval:";
    private static final String OWN = "nextval.";
    private static final String HOST = "(?:[\\w.-]+|\\[[\\w:.%]+])";
    private static final Pattern HOSTS =
            Pattern.compile(
                    "(HOST:\\d{1,5}(?:,HOST(?::\\d{1,5})?)*(?:/\\w*)?)(?:\\?.*)?"
                            .replace("HOST", HOST));

    /** Without the prefix, they would go to the database's driver, which ignores them. */
    private static final Pattern UNPREFIXED =
            Pattern.compile("(?i)[?&;](reserve(?:Time|Max|Sequences)|failFastAfter)=");

    private static final int URL_CHARS_MAX = 16_384;

    /** Returns whether a URL is a wrapping URL, valid or not. */
    public static boolean isOurs(@Nullable String url) {
        if (url == null || !url.startsWith(PREFIX) || url.length() == PREFIX.length()) {
            return false;
        }
        String rest = url.substring(PREFIX.length());
        return !rest.startsWith("//") && !rest.startsWith("mem:") && !rest.startsWith("embedded:");
    }

    /** Redacts all that follows the vendor, because a password may precede the host. */
    public static String shown(String url) {
        int colon = url.indexOf(':', PREFIX.length());
        return (colon < 0 ? PREFIX : url.substring(0, colon + 1)) + "…";
    }

    /** Parses a wrapping URL. Its parameters override the properties. */
    public static RoutingUrl parse(String url, @Nullable Properties info) throws SQLException {
        if (url.length() > URL_CHARS_MAX) {
            throw RoutingErrors.badUrl("it is longer than " + URL_CHARS_MAX + " characters");
        }
        Properties real = new Properties();
        Properties own = new Properties();
        if (info != null) {
            split(info, real, own);
        }
        Properties said = new Properties();
        String realUrl = "jdbc:" + take(url.substring(PREFIX.length()), said);
        own.putAll(said);
        int colon = realUrl.indexOf(':', "jdbc:".length());
        if (colon <= "jdbc:".length()) {
            throw RoutingErrors.badUrl(
                    "jdbc:nextval: must be followed by //, mem:, embedded: or a"
                            + " database's URL");
        }
        if (realUrl.startsWith("jdbc:jdbc:")) {
            throw RoutingErrors.badUrl(
                    "jdbc: appears twice; write "
                            + shown(PREFIX + realUrl.substring("jdbc:jdbc:".length())));
        }
        if (realUrl.startsWith(PREFIX)) {
            throw RoutingErrors.badUrl("the wrapped URL must not be a Nextval URL");
        }
        Matcher unprefixed =
                UNPREFIXED.matcher(
                        realUrl + '&' + String.join("=&", real.stringPropertyNames()) + '=');
        if (unprefixed.find()) {
            throw RoutingErrors.badArgument(
                    "%1$s has no effect without its prefix; write nextval.%1$s"
                            .formatted(unprefixed.group(1)));
        }
        String schema = removed(own, "schema", "public");
        String address = removed(own, "cluster", "");
        if (address.isBlank()) {
            throw RoutingErrors.badUrl(
                    "nextval.cluster is missing: specify the cluster's hosts" + question(url));
        }
        String clusterUrl = cluster(address);
        String sequences = removed(own, "sequences", "");
        if (sequences.isBlank()) {
            throw RoutingErrors.badUrl(
                    "nextval.sequences is missing: list the names of the global"
                            + " sequences, or * for all");
        }
        if (schema.isBlank()) {
            throw RoutingErrors.badUrl("nextval.schema is empty");
        }
        boolean inJvm = !clusterUrl.startsWith(PREFIX + "//");
        String owner = removed(own, "owner", Boolean.toString(inJvm));
        if (!owner.equals("true") && !owner.equals("false")) {
            throw RoutingErrors.badArgument(
                    "nextval.owner must be true or false, not '" + owner + "'");
        }
        boolean owns = owner.equals("true");
        String optimizer = removed(own, "optimizer", "").strip();
        // A node in memory forgets its sequences, so it serves only tests.
        boolean forTests = clusterUrl.startsWith(PREFIX + "mem:");
        String ignored = removed(own, "ignoreLocalSequences", forTests ? "*" : "").strip();
        RoutingUrl parsed =
                new RoutingUrl(
                        realUrl,
                        real,
                        clusterUrl,
                        own,
                        schema,
                        sequences,
                        owns,
                        optimizer,
                        ignored);
        validate("ignoreLocalSequences", ignored, parsed::ignoredLocal);
        validate("optimizer", optimizer, () -> IdOptimizer.parse(optimizer, 2));
        return parsed;
    }

    private static void validate(String name, String value, Runnable parser) throws SQLException {
        try {
            if (!value.isEmpty()) {
                parser.run();
            }
        } catch (IllegalArgumentException e) {
            throw RoutingErrors.badArgument(OWN + name + ": " + e.getMessage());
        }
    }

    /** Returns the names of {@code nextval.ignoreLocalSequences}; null if it has none. */
    public @Nullable ListedNames ignoredLocal() {
        return names(ignoreLocalSequences);
    }

    /** Returns the sequences whose order the URL gives up; null if it keeps that of all. */
    public @Nullable ListedNames unordered() {
        return names(String.valueOf(clusterProperties.getOrDefault("reserveSequences", "")));
    }

    private @Nullable ListedNames names(String list) {
        return list.isBlank() ? null : ListedNames.parse(list, schema);
    }

    public ListedNames listed() throws SQLException {
        try {
            return ListedNames.parse(sequences, schema);
        } catch (IllegalArgumentException e) {
            throw RoutingErrors.badUrl("nextval.sequences: " + e.getMessage());
        }
    }

    /** Shows only the vendor, because the rest may contain a password. */
    @Override
    public String toString() {
        int colon = realUrl.indexOf(':', "jdbc:".length());
        return realUrl.substring(0, colon + 1) + "…";
    }

    private static void split(Properties info, Properties real, Properties own) {
        for (Enumeration<?> names = info.propertyNames(); names.hasMoreElements(); ) {
            Object key = names.nextElement();
            Object value = info.get(key);
            if (key instanceof String name) {
                Object text = value == null ? info.getProperty(name) : value;
                boolean ours = name.startsWith(OWN);
                if (text != null) {
                    (ours ? own : real).put(ours ? name.substring(OWN.length()) : name, text);
                }
            }
        }
    }

    /** Moves the {@code nextval.*} parameters to {@code own} and returns the remaining URL. */
    private static String take(String url, Properties own) throws SQLException {
        StringBuilder rest = new StringBuilder(url);
        int from = 0;
        while (true) {
            int start = rest.indexOf(OWN, from);
            if (start < 0) {
                return rest.toString();
            }
            char separator = start == 0 ? 0 : rest.charAt(start - 1);
            if (separator != '?' && separator != '&' && separator != ';') {
                from = start + OWN.length();
                continue;
            }
            int end = start;
            while (end < rest.length() && rest.charAt(end) != '&' && rest.charAt(end) != ';') {
                end++;
            }
            parameter(rest.substring(start + OWN.length(), end), own);
            boolean another = end < rest.length() && rest.charAt(end) == '&';
            if (separator == '?' && another) {
                rest.delete(start, end + 1);
            } else {
                rest.delete(start - 1, end);
            }
            from = Math.max(0, start - 1);
        }
    }

    private static void parameter(String text, Properties own) throws SQLException {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        String value = equals < 0 ? "" : text.substring(equals + 1);
        Object before;
        try {
            before =
                    own.put(
                            name,
                            URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw RoutingErrors.badUrl(
                    OWN
                            + name
                            + " has invalid percent-encoding: two hexadecimal digits"
                            + " must follow %");
        }
        if (before != null) {
            throw RoutingErrors.badUrl(OWN + name + " is specified twice");
        }
    }

    /**
     * Returns a hint if this looks like a cluster URL without its slashes. The hint shows only the
     * hosts and the schema.
     */
    private static String question(String url) {
        Matcher hosts = HOSTS.matcher(url.substring(PREFIX.length()));
        return hosts.matches() ? "; did you mean " + PREFIX + "//" + hosts.group(1) : "";
    }

    private static String cluster(String address) throws SQLException {
        if (address.indexOf('?') >= 0) {
            throw RoutingErrors.badUrl(
                    "nextval.cluster contains a question mark; specify properties of"
                            + " the cluster as nextval.NAME=value");
        }
        boolean embedded = address.startsWith("mem:") || address.startsWith("embedded:");
        if (embedded || address.startsWith("//")) {
            return PREFIX + address;
        }
        return PREFIX + "//" + address;
    }

    private static String removed(Properties own, String name, String otherwise) {
        Object value = own.remove(name);
        return value == null ? otherwise : value.toString();
    }
}
