package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerPort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * How the nodes of a new cluster find each other and create its groups.
 *
 * <p><b>Why a first start needs everybody.</b> A node that lost its disk looks just like a new one,
 * but it has promised votes and acknowledged entries that it no longer has. If it came back under
 * its old name, two such nodes could elect a leader that lacks numbers already handed out. So a
 * cluster is made of data directories, each with a random identity, and a node with an empty
 * directory creates its groups only after <em>every</em> peer said that it has the same list of
 * peers and knows of no cluster that was made with other directories ({@link BootstrapHandshake}).
 * Afterwards a majority is enough, since the directory then says that this node belongs. Whoever
 * comes later joins ({@link ClusterJoin}).
 */
public final class ClusterBootstrap {
    private ClusterBootstrap() {}

    /**
     * Makes sure that a directory belongs to this node and has its groups whole, before they are
     * opened.
     *
     * @throws StartupException if not
     */
    public static void check(NodeIdentity identity, NodeConfig config, DataDirectory directory) {
        if (!identity.id().equals(config.id())) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    directory.path()
                            + " belongs to node "
                            + identity.id()
                            + ", not to "
                            + config.id()
                            + "; correct --id or --data");
        }
        Set<String> others = new TreeSet<>(config.peers().keySet());
        others.remove(config.id());
        if (!others.isEmpty() && Collections.disjoint(identity.met(), others)) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    directory.path()
                            + " belongs to a cluster that never included "
                            + String.join(" and ", others)
                            + "; correct --peers or --data, or add those nodes with --join");
        }
        if (!identity.formed()) {
            return;
        }
        int lost;
        try {
            lost = RaftNode.lostGroup(directory.raft(), identity.clusterId(), identity.groups());
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "the Raft log in " + directory.raft() + " cannot be read: " + e,
                    e);
        }
        if (lost >= 0) {
            throw LostDirectoryMessages.of(
                    config,
                    identity.peers(),
                    "has lost the log of group " + lost + ", or a part of it");
        }
    }

    /**
     * Finds the other nodes of a new cluster.
     *
     * @param raft of this node, which belongs to no cluster yet
     * @param port where the peers ask, and are told this node's list of them
     * @param stopped tells a waiting first start to give up
     * @return who this node is in the new cluster; null if it gave up
     * @throws StartupException if this node must not take part, with the reason
     */
    public static @Nullable NodeIdentity find(
            RaftNode raft,
            PeerPort port,
            NodeConfig config,
            DataDirectory directory,
            BooleanSupplier stopped) {
        Map<String, HostPort> peers =
                config.single() ? Map.of(config.id(), port.address()) : config.peers();
        UUID incarnation = directory.incarnation();
        UUID cluster =
                peers.size() == 1
                        ? UUID.randomUUID()
                        : BootstrapHandshake.await(raft, port, config, incarnation, stopped);
        if (cluster == null) {
            return null;
        }
        int groups = 1 + (config.single() ? 1 : SequencerGroups.of(peers.size()));
        return NodeIdentity.create(config.id(), incarnation, cluster, groups, peers, false);
    }

    /**
     * Creates the groups that are not there yet, at a node's first start.
     *
     * @param identity already in the directory
     */
    public static void create(RaftNode raft, NodeIdentity identity, DataDirectory directory) {
        try {
            for (GroupReplica replica : raft.replicas()) {
                if (!raft.exists(replica)) {
                    if (identity.joined()) {
                        raft.createToLearn(replica);
                    } else {
                        raft.create(replica);
                    }
                }
            }
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "the groups cannot be created in " + directory.path() + ": " + e.getMessage(),
                    e);
        }
    }
}
