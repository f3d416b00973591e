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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Derives the settings for a connection to a single node from the cluster's {@link Target}. */
public final class ProbeSettings {
    /** How long a node may take to respond, unless it is known or likely to be up. */
    public static final int TIMEOUT_MILLIS = 3_000;

    /**
     * The timeout for a node that may be up. Without a quorum, a node waits two seconds for the
     * catalog in each login, and a new JVM on a busy machine needs several more.
     */
    private static final int PATIENT_MILLIS = 12_000;

    private static final String NOT_JOINED = new UUID(0, 0).toString();

    private ProbeSettings() {}

    /**
     * Returns the target's user, password and TLS settings, with short timeouts.
     *
     * @throws StartupException if the URL has a property that the driver does not know
     */
    public static ClientSettings of(Target cluster) {
        return of(cluster, TIMEOUT_MILLIS);
    }

    /** Like {@link #of(Target)}, but a node that has accepted the connection may be slow. */
    public static ClientSettings patient(Target cluster) {
        return of(cluster, PATIENT_MILLIS);
    }

    private static ClientSettings of(Target cluster, int responseMillis) {
        Map<String, String> given = ClusterUrl.properties(cluster.url());
        given.keySet().forEach(ProbeSettings::checkKnown);
        String password = given.getOrDefault("password", cluster.password());
        String file = given.getOrDefault("passwordFile", "");
        return new ClientSettings(
                List.of(),
                null,
                given.getOrDefault("user", Objects.requireNonNullElse(cluster.user(), "")),
                file.isEmpty()
                        ? Password.of(Objects.requireNonNullElse(password, ""))
                        : Password.inFile(file),
                "nextval-cli/" + ServerVersion.current(),
                new TlsSettings(
                        mode(given.getOrDefault("tls", "")),
                        given.get("tlsRootCert"),
                        given.get("tlsCert"),
                        given.get("tlsKey")),
                ChannelBindingMode.PREFER,
                TIMEOUT_MILLIS,
                responseMillis,
                responseMillis,
                true);
    }

    /** Returns the cluster that the target's URL pins, or else the one that a node has reported. */
    public static String clusterId(Target cluster, UUID reported) {
        String pinned = ClusterUrl.properties(cluster.url()).getOrDefault("clusterId", "");
        return pinned.isEmpty() ? reported.toString() : pinned.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns a target like {@code cluster} whose URL names only this node. It pins the cluster,
     * because the driver would otherwise refuse a name that also leads to another one.
     */
    public static Target target(HostPort node, String clusterId, Target cluster) {
        Map<String, String> properties = ClusterUrl.properties(cluster.url());
        if (!clusterId.equals(NOT_JOINED)) {
            properties.put("clusterId", clusterId);
        }
        String query = ClusterUrl.query(properties);
        return new Target(
                ClusterUrl.PREFIX + node + query,
                cluster.user(),
                cluster.password(),
                cluster.application());
    }

    /** A misspelt TLS property would otherwise show up as a failed handshake. */
    private static void checkKnown(String property) {
        try {
            if (Arrays.stream(new NextvalDriver().getPropertyInfo(null, null))
                    .noneMatch(known -> known.name.equals(property))) {
                throw StartupException.usage(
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
                    throw StartupException.usage(
                            "bad value '"
                                    + text
                                    + "' for tls; allowed: verify-full, require or disable");
        };
    }
}
