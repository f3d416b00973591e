package io.nextval.server.cli.connect;

import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.jdbc.NextvalDriver;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.config.StartupException;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Derives the settings for a connection to a single node from the cluster's {@link Target}. */
public final class ProbeSettings {
    private static final int TIMEOUT_MILLIS = 3_000;

    private ProbeSettings() {}

    /**
     * Returns the target's user, password and TLS settings, with short timeouts.
     *
     * @throws StartupException if the URL has a property that the driver does not know
     */
    public static ClientSettings of(Target cluster) {
        Map<String, String> given = ClusterUrl.properties(cluster.url());
        given.keySet().forEach(ProbeSettings::checkKnown);
        String password = given.getOrDefault("password", cluster.password());
        return new ClientSettings(
                List.of(),
                null,
                given.getOrDefault("user", Objects.requireNonNullElse(cluster.user(), "")),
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

    /** Returns a target like {@code cluster} whose URL names only this node. */
    public static Target target(HostPort node, Target cluster) {
        String query = ClusterUrl.query(ClusterUrl.properties(cluster.url()));
        return new Target(ClusterUrl.PREFIX + node + query, cluster.user(), cluster.password());
    }

    /** A misspelt TLS property would otherwise show up as a failed handshake. */
    private static void checkKnown(String property) {
        try {
            if (Arrays.stream(new NextvalDriver().getPropertyInfo(null, null))
                    .noneMatch(known -> known.name.equals(property))) {
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        "unknown connection property '"
                                + property
                                + "'; see docs/reference/jdbc-properties.md");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the driver does not list its properties", e);
        }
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
}
