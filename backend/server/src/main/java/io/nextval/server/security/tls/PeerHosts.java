package io.nextval.server.security.tls;

import io.nextval.server.config.HostPort;

import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The hosts of the cluster's nodes. The Raft port admits a peer whose certificate names one of
 * them. The configured hosts always count; the others follow the cluster's membership. Thread-safe.
 */
final class PeerHosts {
    /** The names that are safe to copy into a statement; a certificate may name anything. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._:-]+");

    private final Set<String> always;
    private volatile Set<String> all;

    PeerHosts(Collection<HostPort> peers) {
        this.always = new TreeSet<>();
        peers.forEach(peer -> always.add(peer.host()));
        this.all = always;
    }

    /** Replaces the hosts that count in addition to the configured ones. */
    void set(Collection<String> hosts) {
        Set<String> changed = new TreeSet<>(always);
        changed.addAll(hosts);
        all = changed;
    }

    boolean include(X509Certificate certificate) {
        return all.stream().anyMatch(host -> HostNames.matches(certificate, host));
    }

    /** Explains why a certificate that names none of the hosts is refused, and the remedy. */
    String refusal(X509Certificate certificate) {
        Set<String> names = HostNames.names(certificate);
        return "its certificate is for "
                + names
                + " ("
                + certificate.getSubjectX500Principal()
                + "), and the nodes are at "
                + all
                + names.stream()
                        .filter(name -> PLAIN.matcher(name).matches())
                        .min(Comparator.comparing("localhost"::equals)) // the last choice
                        .map(PeerHosts::wayOut)
                        .orElse("");
    }

    private static String wayOut(String host) {
        return ". To let a node join from that host, run ALTER CLUSTER ADD HOST '" + host + "'";
    }
}
