package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.AddressBook;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.storage.GroupDirectory;
import io.nextval.server.consensus.storage.InitialPeers;

import org.apache.ratis.protocol.RaftGroupId;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Checks and prepares the directory that holds all groups of a node, before Ratis opens it. */
public final class RaftDirectory {
    private RaftDirectory() {}

    /**
     * The first group whose storage is missing or incomplete; -1 if there is none. Call it before
     * opening a {@link RaftNode}, which would create such a group again.
     */
    public static int lostGroup(Path directory, UUID clusterId, int groups) throws IOException {
        for (int g = 0; g < groups; g++) {
            if (!new GroupDirectory(of(directory, RaftNode.groupId(clusterId, g))).whole()) {
                return g;
            }
        }
        return -1;
    }

    /**
     * Repairs what a crash has left, and writes the first configuration of each group.
     *
     * @param id this node's peer id
     * @param firstVoters those of the groups that were added after the bootstrap, by group
     */
    static void prepare(
            Path directory,
            String id,
            List<GroupReplica> replicas,
            Map<Integer, List<String>> firstVoters,
            AddressBook addresses)
            throws IOException {
        for (GroupReplica replica : replicas) {
            Path group = of(directory, replica.groupId());
            new GroupDirectory(group).repair();
            List<String> voters = firstVoters.get(replica.group());
            if (voters != null) {
                boolean learns = !voters.contains(id);
                InitialPeers.writeGroup(
                        group, addresses.peers(learns ? List.of(id) : voters), learns);
            }
        }
        boolean joined = PeerIds.hasJoined(id);
        InitialPeers.write(
                directory, addresses.peers(joined ? List.of(id) : addresses.founders()), joined);
    }

    private static Path of(Path directory, RaftGroupId group) {
        return directory.resolve(group.getUuid().toString());
    }
}
