package io.nextval.client.settings;

import io.nextval.client.tls.TlsSettings;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.UUID;

/**
 * The settings that connections must have in common to share one client.
 *
 * @param endpoints the hosts of the URL, tried in this order
 * @param embedded a node to start in this JVM, which then is the only endpoint; null for none
 * @param user the user name; empty for none
 * @param connectTimeoutMillis how long one attempt may take to get a TCP connection
 * @param loginTimeoutMillis how long the whole attempt may take, including TLS, Hello, the login
 *     and any topology request
 * @param answerTimeoutMillis how long a node may stay silent before its requests are sent elsewhere
 * @param clusterId the only cluster to use; null for the one that the endpoints lead to
 * @param failFastAfterMillis how long an outage lasts before calls fail immediately; 0 for never
 * @param gateway whether a node uses the client to serve PostgreSQL and HTTP clients
 */
public record ClientSettings(
        List<Endpoint> endpoints,
        @Nullable Embedded embedded,
        String user,
        Password password,
        String applicationName,
        TlsSettings tls,
        ChannelBindingMode channelBinding,
        int connectTimeoutMillis,
        int loginTimeoutMillis,
        int answerTimeoutMillis,
        boolean tcpKeepAlive,
        @Nullable UUID clusterId,
        int failFastAfterMillis,
        boolean gateway) {
    /** A node in this JVM: the kind is {@code mem} or {@code embedded}. */
    public record Embedded(String kind, String nameOrDir) {}

    public ClientSettings {
        endpoints = List.copyOf(endpoints);
    }

    /** Creates the settings of an application. */
    public ClientSettings(
            List<Endpoint> endpoints,
            @Nullable Embedded embedded,
            String user,
            Password password,
            String applicationName,
            TlsSettings tls,
            ChannelBindingMode channelBinding,
            int connectTimeoutMillis,
            int loginTimeoutMillis,
            int answerTimeoutMillis,
            boolean tcpKeepAlive) {
        this(
                endpoints,
                embedded,
                user,
                password,
                applicationName,
                tls,
                channelBinding,
                connectTimeoutMillis,
                loginTimeoutMillis,
                answerTimeoutMillis,
                tcpKeepAlive,
                null,
                0,
                false);
    }

    /** Creates settings with no password, default TLS, and one timeout for connecting and login. */
    public ClientSettings(
            List<Endpoint> endpoints,
            @Nullable Embedded embedded,
            String user,
            String applicationName,
            int connectTimeoutMillis,
            int answerTimeoutMillis,
            boolean tcpKeepAlive) {
        this(
                endpoints,
                embedded,
                user,
                Password.NONE,
                applicationName,
                TlsSettings.UNSET,
                ChannelBindingMode.PREFER,
                connectTimeoutMillis,
                connectTimeoutMillis,
                answerTimeoutMillis,
                tcpKeepAlive);
    }

    public ClientSettings withEndpoints(List<Endpoint> others) {
        return with(others, password, applicationName);
    }

    public ClientSettings withPassword(Password other) {
        return with(endpoints, other, applicationName);
    }

    /** Returns these settings without the endpoints and the application name. */
    public ClientSettings anonymous() {
        return with(List.of(), password, "");
    }

    private ClientSettings with(List<Endpoint> others, Password secret, String application) {
        return new ClientSettings(
                others,
                embedded,
                user,
                secret,
                application,
                tls,
                channelBinding,
                connectTimeoutMillis,
                loginTimeoutMillis,
                answerTimeoutMillis,
                tcpKeepAlive,
                clusterId,
                failFastAfterMillis,
                gateway);
    }
}
