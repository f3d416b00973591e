package io.nextval.client.cluster;

import io.nextval.client.blocks.BlockServer;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Peer;
import io.nextval.client.settings.Assurance;
import io.nextval.client.settings.ClientSettings;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What a client knows about the identity of its cluster. The cluster id alone proves nothing: a
 * server can claim any id, and a cluster that was started from copied data directories has the same
 * id as the original. Numbers from one cluster must never be issued for the other.
 *
 * @param id the cluster id that the nodes report
 * @param assurance how strongly the client verifies servers
 * @param peers the servers that the client has connected to
 */
public record ClusterIdentity(@Nullable UUID id, Assurance assurance, Set<Peer> peers) {
    public ClusterIdentity {
        peers = Set.copyOf(peers);
    }

    /** Returns the identity for a client with these settings and known nodes. */
    static ClusterIdentity of(@Nullable UUID id, ClientSettings settings, Collection<Node> nodes) {
        Set<Peer> peers = new HashSet<>();
        boolean loopback = true;
        for (Node node : nodes) {
            Link link = node.lastLink();
            if (link != null) {
                InetAddress address = link.address();
                loopback &= address.isLoopbackAddress();
                peers.add(link.peer());
            }
        }
        return new ClusterIdentity(id, Assurance.of(settings, loopback), peers);
    }

    /** Returns whether the nodes reported the same cluster id to both clients. */
    boolean claimsToBe(ClusterIdentity other) {
        return id != null && id.equals(other.id);
    }

    /** Returns whether both clients have connected to the same server process. */
    boolean sharesNodeWith(ClusterIdentity other) {
        return incarnations().anyMatch(mine -> other.incarnations().anyMatch(mine::equals));
    }

    /**
     * Returns whether both clients use the same cluster: they have the same cluster id and have
     * connected to the same server process. If both authenticate servers, that process must also
     * have presented the same key to both.
     */
    public boolean isSameAs(ClusterIdentity other) {
        boolean proven = assurance == Assurance.CHECKED && other.assurance == Assurance.CHECKED;
        return claimsToBe(other)
                && (proven ? !Collections.disjoint(peers, other.peers) : sharesNodeWith(other));
    }

    private Stream<UUID> incarnations() {
        return peers.stream().map(Peer::incarnation);
    }

    /**
     * Returns whether this client may issue values that another client of the same cluster reserved
     * on this server. If this client authenticates servers, it must have connected to a server with
     * the same key itself. Otherwise the other client's assurance must be at least as strong as its
     * own.
     */
    public boolean trusts(BlockServer server) {
        return assurance == Assurance.CHECKED
                ? peers.stream().anyMatch(peer -> peer.key().equals(server.peer().key()))
                : server.assurance().compareTo(assurance) >= 0;
    }
}
