package io.nextval.server.state.catalog;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.model.Identifier;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The announced hosts from which no node has joined yet. Changed by the applying thread only;
 * {@link #list} is thread-safe.
 */
public final class ExpectedHosts {
    /** Normalised as for comparison with certificates: lower case, no trailing dot. */
    private final Set<String> hosts = new LinkedHashSet<>();

    private volatile List<String> list = List.of();

    /** Appends a host, and evicts the oldest if there are too many. */
    void add(String host) {
        if (hosts.add(plain(host)) && hosts.size() > StateLimits.EXPECTED_HOSTS_MAX) {
            hosts.remove(hosts.iterator().next());
        }
        list = List.copyOf(hosts);
    }

    /** Removes the host of a known node, because the node's record now names it. */
    void found(NodeRecord node) {
        if (!hosts.isEmpty() && hosts.remove(plain(host(node.raftAddress())))) {
            list = List.copyOf(hosts);
        }
    }

    private static String host(String address) {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private static String plain(String host) {
        String lower = Identifier.fold(host);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /** In the order in which they were announced. */
    public List<String> list() {
        return list;
    }
}
