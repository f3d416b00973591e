package io.nextval.server.cluster.control;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.consensus.disk.Fsync;
import io.nextval.server.consensus.raft.RaftNode;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Creates on this node the groups that the catalog has added. It creates one group at a time, and
 * blocks.
 *
 * <p>All nodes must start a group with the same voters, also after a crash, so those are saved in
 * {@code node.properties} first. The group counts as existing only afterwards. From then on the
 * node refuses to start without it, and never creates it a second time with its votes forgotten.
 */
final class GroupCreator {

    private final RaftNode raft;
    private final DataDirectory directory;
    private final UUID clusterId;

    /** The groups whose creation has finished, the catalog included. */
    private volatile int created;

    GroupCreator(RaftNode raft, DataDirectory directory, NodeIdentity identity) {
        this.raft = raft;
        this.directory = directory;
        this.clusterId = identity.clusterId();
        this.created = identity.groups();
    }

    int created() {
        return created;
    }

    void create(int group, List<String> voters) throws IOException {
        directory.update(known -> known.withFirstVoters(group, voters));
        raft.createAdded(clusterId, group, voters);
        Fsync.of(directory.raft());
        directory.update(known -> known.withGroups(group + 1));
        created = group + 1;
    }
}
