package io.nextval.server.state.catalog;

import io.nextval.server.command.NodeRecord;
import io.nextval.server.state.StateLimits;
import io.nextval.sql.Identifier;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The hosts that were announced and from which no node has come yet. Changed by the applying thread
 * only; {@link #list} is for any thread.
 */
public final class ExpectedHosts {
    /** As certificates are compared: in lower case, without a dot at the end. */
    private final Set<String> hosts = new LinkedHashSet<>();

    private volatile List<String> list = List.of();

    /** Puts a host behind the others; the first gives way if there are too many. */
    void add(String host) {
        if (hosts.add(plain(host)) && hosts.size() > StateLimits.EXPECTED_HOSTS_MAX) {
            hosts.remove(hosts.iterator().next());
        }
        list = List.copyOf(hosts);
    }

    /** Takes away the host of a node that is known, whose record says the same. */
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
