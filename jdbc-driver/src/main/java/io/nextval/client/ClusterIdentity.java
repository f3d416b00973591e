package io.nextval.client;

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
 * What a client knows about which cluster it talks to. The id alone proves nothing: a server can
 * claim any, and who starts a cluster from copied directories has two with the same. Numbers of the
 * one must never be handed out for the other.
 *
 * @param id what the nodes say
 * @param assurance what the client asks for
 * @param peers the servers that it has been connected to
 */
record ClusterIdentity(@Nullable UUID id, Assurance assurance, Set<Peer> peers) {
    ClusterIdentity {
        peers = Set.copyOf(peers);
    }

    /** Of a client with these settings, which knows these nodes. */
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

    /** Whether the nodes say that it is one cluster. */
    boolean claimsToBe(ClusterIdentity other) {
        return id != null && id.equals(other.id);
    }

    /** Whether both clients were connected to one process. */
    boolean sharesNodeWith(ClusterIdentity other) {
        return incarnations().anyMatch(mine -> other.incarnations().anyMatch(mine::equals));
    }

    /**
     * Whether both clients talk to one cluster, since both were connected to one node. If both want
     * servers to prove who they are, one must have proven the same to both.
     */
    boolean isSameAs(ClusterIdentity other) {
        boolean proven = assurance == Assurance.CHECKED && other.assurance == Assurance.CHECKED;
        return claimsToBe(other)
                && (proven ? !Collections.disjoint(peers, other.peers) : sharesNodeWith(other));
    }

    private Stream<UUID> incarnations() {
        return peers.stream().map(Peer::incarnation);
    }

    /**
     * Whether this client may hand out what another client of the same cluster was given: if it was
     * not asked for with less assurance, and the server has proven to this client too who it is.
     */
    boolean trusts(BlockServer server) {
        return assurance == Assurance.CHECKED
                ? peers.stream().anyMatch(peer -> peer.key().equals(server.peer().key()))
                : server.assurance().compareTo(assurance) >= 0;
    }
}
