package io.nextval.server.consensus.peers;

import io.nextval.server.config.HostPort;

import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The Raft addresses of the nodes, by {@linkplain PeerIds peer id}. Thread-safe. */
public final class AddressBook {
    private final Map<String, HostPort> addresses;

    public AddressBook(Map<String, HostPort> initial) {
        addresses = new ConcurrentHashMap<>(initial);
    }

    /** Records an address, and returns whether it is new. */
    public boolean put(String id, HostPort address) {
        return !address.equals(addresses.put(id, address));
    }

    public @Nullable HostPort get(String id) {
        return addresses.get(id);
    }

    public int size() {
        return addresses.size();
    }

    /** The nodes that bootstrapped the cluster. A node that joined was never a first voter. */
    public List<String> founders() {
        return addresses.keySet().stream().filter(peer -> !PeerIds.hasJoined(peer)).toList();
    }

    public List<RaftPeer> all() {
        return peers(List.copyOf(addresses.keySet()));
    }

    /** These peers; one whose address is unknown has none. */
    public List<RaftPeer> peers(List<String> ids) {
        List<RaftPeer> found = new ArrayList<>();
        for (String id : ids) {
            HostPort address = addresses.get(id);
            found.add(
                    address == null
                            ? RaftPeer.newBuilder().setId(id).build()
                            : PeerIds.peer(id, address));
        }
        return found;
    }
}
