package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Refuses to start a node that other machines could use without authentication, unless the operator
 * explicitly allows that.
 */
final class Exposure {
    private Exposure() {}

    /**
     * Checks the node's listen addresses.
     *
     * @throws StartupException with exit code 2, and the remedy
     */
    static void check(NodeConfig config) {
        SecurityConfig security = config.security();
        if (security.insecure()) {
            return;
        }
        checkClients("listen", config.listen(), security.auth());
        checkClients("postgres", config.postgres(), security.auth());
        // A node without peers also serves its Raft port, and trusts the messages it gets there.
        if (!security.tls().mutualBetweenNodes() && !loopback(config.raft())) {
            throw refused(
                    "anyone who can reach "
                            + config.raft()
                            + " could act as a node of this cluster: the Raft port listens on a"
                            + " non-loopback address without mutual TLS. Set "
                            + (config.single()
                                    ? "--raft 127.0.0.1:" + config.raft().port()
                                    : "--tls_cert, --tls_key and --tls_ca")
                            + "; or --insecure true if this is intended");
        }
    }

    private static void checkClients(String option, @Nullable HostPort listen, Auth auth) {
        if (listen != null && auth == Auth.TRUST && !loopback(listen)) {
            throw refused(
                    "anyone who can reach "
                            + listen
                            + " would have full access: this node listens on a non-loopback"
                            + " address with auth=trust. Set"
                            + " --auth scram or --auth cert, or --"
                            + option
                            + " 127.0.0.1:"
                            + listen.port()
                            + "; or --insecure true if this is intended");
        }
    }

    /** A name that cannot be resolved does not count as loopback. */
    private static boolean loopback(HostPort address) {
        try {
            for (InetAddress resolved : InetAddress.getAllByName(address.host())) {
                if (!resolved.isLoopbackAddress()) {
                    return false;
                }
            }
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static StartupException refused(String message) {
        return new StartupException(StartupException.EXIT_USAGE, message);
    }
}
