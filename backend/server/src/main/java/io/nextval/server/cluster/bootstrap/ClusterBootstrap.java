package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.migration.MisplacedLogs;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftDirectory;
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
 * Bootstraps a cluster: establishes this node's identity and creates its groups. Called by the
 * thread that starts the node.
 *
 * <p><b>Why bootstrap needs all nodes.</b> A node that lost its disk looks like a new one, but it
 * has cast votes and acknowledged entries that it no longer has. If it returned under its old name,
 * two such nodes could elect a leader that lacks issued numbers. So a cluster consists of data
 * directories, each with a random id, and a node with an empty directory creates its groups only
 * after <em>every</em> peer has confirmed that it has the same peer list and knows of no cluster
 * made of other directories ({@link BootstrapHandshake}). Afterwards a quorum is enough, because
 * the directory records the node's membership. Later nodes use {@link ClusterJoin}.
 */
public final class ClusterBootstrap {
    private ClusterBootstrap() {}

    /**
     * Checks, before the groups are opened, that the directory belongs to this node and that no
     * group has lost its log.
     *
     * @throws StartupException if the check fails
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
            lost =
                    RaftDirectory.lostGroup(
                            directory.raft(), identity.clusterId(), identity.groups());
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
                    "has lost the log of group "
                            + lost
                            + ", or a part of it"
                            + MisplacedLogs.hint(directory.raft()));
        }
    }

    /**
     * Waits for the other initial nodes of a new cluster.
     *
     * @param raft this node, which belongs to no cluster yet
     * @param port the port on which this node announces its peer list
     * @param stopped cancels the wait
     * @return this node's identity in the new cluster; null if cancelled
     * @throws StartupException if this node must not take part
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
        BootstrapHandshake.Agreement agreed =
                peers.size() == 1
                        ? new BootstrapHandshake.Agreement(
                                UUID.randomUUID(), config.single() ? 2 : SequencerGroups.wanted())
                        : BootstrapHandshake.await(raft, port, config, incarnation, stopped);
        return agreed == null
                ? null
                : NodeIdentity.create(
                        config.id(), incarnation, agreed.cluster(), agreed.groups(), peers, false);
    }

    /**
     * Creates the groups that do not exist yet, at a node's first start.
     *
     * @param identity must already be saved in the directory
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
