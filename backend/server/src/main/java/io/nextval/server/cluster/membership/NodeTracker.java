package io.nextval.server.cluster.membership;

import io.nextval.server.cluster.bootstrap.RemovalCheck;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.config.TimingProfile;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Follows the catalog's list of nodes. It tracks their addresses, and stops this node once it has
 * been removed. Thread-safe; may block for an fsync, or while it asks the peers.
 */
public final class NodeTracker {
    private static final long ASK_NANOS = TimingProfile.shortened(TimeUnit.SECONDS.toNanos(1));

    private final RaftNode raft;
    private final ServerTls tls;

    /**
     * The hosts that may connect: those of all nodes, and those of nodes removed since this start,
     * which still ask whether they were removed.
     */
    private final Set<String> hosts = new TreeSet<>();

    private final DataDirectory directory;

    private final Consumer<StartupException> fatal;

    private volatile NodeIdentity identity;

    /** The nodes' addresses as last read from the catalog. */
    private @Nullable Map<String, HostPort> catalogAddresses;

    private long askNotBefore = System.nanoTime();

    public NodeTracker(
            RaftNode raft,
            ServerTls tls,
            NodeIdentity identity,
            DataDirectory directory,
            Consumer<StartupException> fatal) {
        this.raft = raft;
        this.tls = tls;
        identity.peers().values().forEach(peer -> hosts.add(peer.host()));
        this.identity = identity;
        this.directory = directory;

        this.fatal = fatal;
    }

    /** The addresses of the cluster's nodes, by {@linkplain PeerIds peer id}. Thread-safe. */
    public Map<String, HostPort> nodes() {
        return identity.peers();
    }

    /**
     * Call it periodically, and soon after the catalog has changed, from one thread.
     *
     * @return whether it waits for something that no entry of the catalog announces
     */
    public boolean tick() {
        boolean current = raft.replicas().get(0).hasAppliedTerm();
        updateAddresses(current);
        boolean maybeRemoved = mayBeRemoved();
        if (maybeRemoved) {
            stopIfRemoved();
        }
        return !current || maybeRemoved;
    }

    /**
     * Updates and persists the addresses of all nodes. An address that the catalog held before this
     * start does not override one at which the peer has answered since.
     *
     * @param current false while this node's replica of the catalog may be behind
     */
    public synchronized void updateAddresses(boolean current) {
        GroupState catalog = raft.replicas().get(0).state();
        // Read the hosts first: a joining node moves from the hosts to the nodes.
        Set<String> all = new TreeSet<>(catalog.expectedHosts());
        // Before the slot map, a node that is missing from the catalog has not been removed.
        boolean formed = !catalog.slots().isEmpty();
        Map<String, HostPort> found = new TreeMap<>();
        for (KnownNode node : catalog.knownNodes()) {
            found.put(PeerIds.of(node), HostPort.parse(node.record().raftAddress()));
        }
        found.values().forEach(address -> hosts.add(address.host()));

        all.addAll(hosts);
        tls.nodesAt(all);
        if (found.size() > 1) {
            tls.foundPeers();
        }
        if (!formed || !current) {
            return;
        }
        Map<String, HostPort> moved = new TreeMap<>(found);
        if (catalogAddresses == null) {
            moved.keySet().removeIf(peer -> raft.address(peer) != null);
        } else {
            moved.entrySet().removeAll(catalogAddresses.entrySet());
        }
        catalogAddresses = found;
        raft.find(moved);
        if (!found.equals(identity.peers())) {
            identity = identity.withPeers(found);
            directory.update(known -> known.withPeers(found));
        }
    }

    /**
     * Whether this node may have been removed. The groups no longer contact a removed node, so it
     * asks its peers whenever it is marked as leaving, or a group has no leader or is closed.
     */
    private boolean mayBeRemoved() {
        return raft.replicas().get(0).state().knownNodes().stream()
                        .anyMatch(n -> n.leaving() && PeerIds.of(n).equals(identity.peerId()))
                || raft.replicas().stream().anyMatch(m -> m.leader().isEmpty());
    }

    private void stopIfRemoved() {
        if (identity.peers().size() < 2 || System.nanoTime() - askNotBefore < 0) {
            return;
        }
        askNotBefore = System.nanoTime() + ASK_NANOS;
        if (RemovalCheck.removed(raft, identity)) {
            fatal.accept(RemovalCheck.removal(identity.id()));
        }
    }

    /**
     * Stops this node if Ratis has closed one of its groups, which only a restart repairs. Ratis
     * may also close the groups of a removed node, so this asks the peers first.
     */
    public void stopIfGroupFailed() {
        int group = raft.failedGroup();
        if (group >= 0) {
            fatal.accept(
                    RemovalCheck.removed(raft, identity)
                            ? RemovalCheck.removal(identity.id())
                            : new StartupException(
                                    StartupException.EXIT_FAILURE,
                                    "group "
                                            + group
                                            + " failed; see the log for the cause, then restart this node"));
        }
    }
}
