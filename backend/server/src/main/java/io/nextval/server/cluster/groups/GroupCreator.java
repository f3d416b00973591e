package io.nextval.server.cluster.groups;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.consensus.raft.Fsync;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.view.PlacementInfo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Creates on this node the groups that the catalog has added. Called by the thread of {@link
 * GroupController}; blocks.
 *
 * <p>All nodes must start a group with the same voters, also after a crash, so those are saved in
 * {@code node.properties} first. The group counts as existing only afterwards. From then on the
 * node refuses to start without it, and never creates it a second time with its votes forgotten.
 */
final class GroupCreator {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCreator.class);

    private final RaftNode raft;
    private final DataDirectory directory;
    private final UUID clusterId;

    /** The groups whose creation has finished, the catalog included. */
    private int existing;

    GroupCreator(RaftNode raft, DataDirectory directory, NodeIdentity identity) {
        this.raft = raft;
        this.directory = directory;
        this.clusterId = identity.clusterId();
        this.existing = identity.groups();
    }

    void createMissing(PlacementInfo placement) throws IOException {
        while (existing <= placement.groups()) {
            int group = existing;
            List<String> voters = placement.firstVoters(group);
            directory.update(known -> known.withFirstVoters(group, voters));
            raft.createAdded(clusterId, group, voters);
            Fsync.of(directory.raft());
            directory.update(known -> known.withGroups(group + 1));
            existing++;
            LOG.info("group {}: created, with the voters {}", group, voters);
        }
    }
}
