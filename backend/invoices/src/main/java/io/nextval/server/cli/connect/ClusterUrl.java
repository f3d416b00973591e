package io.nextval.server.cli.connect;

import io.nextval.client.settings.Endpoint;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Extracts the node addresses and the properties of a URL {@code jdbc:nextval://h1:7650,h2:7650/…}.
 */
public final class ClusterUrl {
    static final String PREFIX = "jdbc:nextval://";

    private ClusterUrl() {}

    public static List<HostPort> addresses(String url) {
        if (!url.startsWith(PREFIX)) {
            throw bad(url, "it must begin with " + PREFIX);
        }
        String hosts = url.substring(PREFIX.length()).replaceFirst("[/?].*", "");
        if (hosts.matches("(?s).*[@;&=].*")) {
            throw bad(
                    url,
                    "its hosts are malformed; give a user and a password as properties, after a question mark");
        }
        List<HostPort> addresses = new ArrayList<>();
        for (String host : hosts.split(",", -1)) {
            String withPort =
                    host.matches(".*:[0-9]+") && !host.endsWith("]")
                            ? host
                            : host + ":" + Endpoint.DEFAULT_PORT;
            try {
                addresses.add(HostPort.parse(withPort));
            } catch (IllegalArgumentException e) {
                throw bad(url, ShownUrl.redact(String.valueOf(e.getMessage()), url));
            }
        }
        return addresses;
    }

    /** Returns the decoded text between the hosts and the properties; empty if there is none. */
    static String path(String url) {
        return url.startsWith(PREFIX)
                ? decoded(
                        url.substring(PREFIX.length())
                                .replaceFirst("(?s)\\?.*", "")
                                .replaceFirst("[^/]*/?", "")
                                .replace("+", "%2B"))
                : "";
    }

    /** Returns the decoded properties after the question mark, in a modifiable map. */
    static Map<String, String> properties(String url) {
        Map<String, String> properties = new LinkedHashMap<>();
        int question = url.indexOf('?');
        if (question < 0) {
            return properties;
        }
        for (String pair : url.substring(question + 1).split("&", -1)) {
            if (!pair.isEmpty()) {
                String[] parts = pair.split("=", 2);
                properties.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
            }
        }
        return properties;
    }

    /** The inverse of {@link #properties}: the text from the question mark on. */
    static String query(Map<String, String> properties) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        properties.forEach((key, value) -> query.add(encoded(key) + '=' + encoded(value)));
        return query.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // The exception quotes the text, which may be a password.
            throw StartupException.usage(
                    "bad URL: a % must be followed by two hexadecimal digits; write %25 for %");
        }
    }

    private static StartupException bad(String url, String why) {
        return StartupException.usage(
                "bad URL '"
                        + ShownUrl.of(url)
                        + "': "
                        + why
                        + "; allowed: "
                        + PREFIX
                        + "HOST:PORT,…/schema");
    }
}
