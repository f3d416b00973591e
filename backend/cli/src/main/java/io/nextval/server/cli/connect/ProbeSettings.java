package io.nextval.server.cli.connect;

import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** How to ask a single node: the user, the password and the TLS of a URL of ours. */
public final class ProbeSettings {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final String PASSWORD_VARIABLE = "NEXTVAL_PASSWORD";

    private ProbeSettings() {}

    /**
     * Reads them.
     *
     * @param user wins over that of the URL; null if nobody says it
     */
    public static ClientSettings of(
            String url, @Nullable String user, Map<String, String> environment) {
        Map<String, String> given = properties(url);
        String password = given.getOrDefault("password", environment.get(PASSWORD_VARIABLE));
        return new ClientSettings(
                List.of(),
                null,
                user == null ? given.getOrDefault("user", "") : user,
                password == null ? Password.NONE : Password.of(password),
                "nextval-cli/" + ServerVersion.current(),
                new TlsSettings(
                        mode(given.getOrDefault("tls", "")),
                        given.get("tlsRootCert"),
                        given.get("tlsCert"),
                        given.get("tlsKey")),
                ChannelBindingMode.PREFER,
                TIMEOUT_MILLIS,
                TIMEOUT_MILLIS,
                TIMEOUT_MILLIS,
                true);
    }

    /** The same for a connection of the driver that finds the cluster by this node. */
    public static Target target(
            HostPort node, String url, @Nullable String user, Map<String, String> environment) {
        Map<String, String> given = properties(url);
        String urlUser = given.remove("user");
        String password = given.remove("password");
        StringJoiner settings = new StringJoiner("&", "?", "");
        given.forEach((key, value) -> settings.add(encoded(key) + '=' + encoded(value)));
        return new Target(
                ClusterUrl.PREFIX + node + settings,
                user == null ? urlUser : user,
                password == null ? environment.get(PASSWORD_VARIABLE) : password);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static TlsSettings.Mode mode(String text) {
        return switch (text) {
            case "verify-full" -> TlsSettings.Mode.VERIFY_FULL;
            case "require" -> TlsSettings.Mode.REQUIRE;
            case "disable" -> TlsSettings.Mode.DISABLE;
            case "" -> TlsSettings.Mode.UNSET;
            default ->
                    throw new StartupException(
                            StartupException.EXIT_USAGE,
                            "bad value '"
                                    + text
                                    + "' for tls; allowed: verify-full, require or disable");
        };
    }

    /** What stands behind the question mark; the driver knows more than is used here. */
    private static Map<String, String> properties(String url) {
        Map<String, String> properties = new HashMap<>();
        int question = url.indexOf('?');
        if (question >= 0) {
            for (String pair : url.substring(question + 1).split("&", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    properties.put(
                            decoded(pair.substring(0, equals)),
                            decoded(pair.substring(equals + 1)));
                }
            }
        }
        return properties;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, "bad URL: " + e.getMessage(), e);
        }
    }
}
