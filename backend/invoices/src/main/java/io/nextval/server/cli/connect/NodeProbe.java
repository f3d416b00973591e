package io.nextval.server.cli.connect;

import io.nextval.client.ClientException;
import io.nextval.client.calls.NodeInspection;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.server.config.HostPort;
import io.nextval.wire.Topology;
import io.nextval.wire.Welcome;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * One node's identity and its view of the cluster, read over the wire protocol with the driver's
 * connection and login code.
 *
 * @param welcome the node's identity
 * @param topology its view of the cluster
 */
public record NodeProbe(Welcome welcome, Topology topology) {

    /**
     * Probes the first address of a host that answers.
     *
     * @throws IOException the failure of the first address, if all fail
     */
    public static NodeProbe of(HostPort host, ClientSettings settings) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(host.host())) {
            try {
                return of(host, address, settings);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    /**
     * Connects to one address of a host, logs in and reads the node's topology.
     *
     * @throws IOException if the node does not respond in time, or rejects the login
     */
    public static NodeProbe of(HostPort host, InetAddress address, ClientSettings settings)
            throws IOException {
        try {
            NodeInspection seen =
                    NodeInspection.of(new Endpoint(host.host(), host.port()), address, settings);
            return new NodeProbe(seen.welcome(), seen.topology());
        } catch (ClientException e) {
            throw new IOException(e.getMessage() + " (" + e.sqlState() + ")", e);
        }
    }

    /** Reads the topology from a local node that requires no login. */
    public static Topology topology(HostPort address) throws IOException {
        return of(address, ProbeSettings.of(Target.of(null, null, null))).topology();
    }
}
