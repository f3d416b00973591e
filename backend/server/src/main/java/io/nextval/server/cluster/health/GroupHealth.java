package io.nextval.server.cluster.health;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;

import java.util.Set;

/**
 * The health of one group, as this node sees it.
 *
 * @param number 0 for the catalog
 * @param leader a node id; empty if none is known. It is this node only while that can propose
 * @param keepsUp whether this node has applied nearly all that is committed
 * @param followers empty unless this node leads
 * @param tenured whether this node has led for {@link Timing#TENURE}
 * @param replacesLostLeader whether this node leads, and the previous leader does not follow it
 * @param load the moving average of its commands per second
 * @param latestLoad the same in the last second
 */
public record GroupHealth(
        int number,
        GroupPeers peers,
        String leader,
        boolean keepsUp,
        Followers followers,
        boolean tenured,
        boolean replacesLostLeader,
        double load,
        double latestLoad,
        SlotWeights traffic,
        Contents contents) {
    /**
     * The other replicas, as the leader sees them.
     *
     * @param following the ids of the nodes that answer and have nearly all of the log
     * @param dead the peers that have not followed for longer than a restart takes
     * @param onProbation the peers that were dead, and have not followed for as long since
     */
    public record Followers(Set<String> following, Set<String> dead, Set<String> onProbation) {
        static final Followers NONE = new Followers(Set.of(), Set.of(), Set.of());

        public boolean follows(String peer) {
            return following.contains(PeerIds.node(peer));
        }
    }

    /** What the planner needs of the group's {@link GroupState}. */
    public record Contents(
            int version,
            boolean hadSlots,
            boolean remembersDrops,
            boolean budgeted,
            long dataBytes) {
        static Contents of(GroupState state) {
            return new Contents(
                    state.clusterVersion(),
                    state.hadSlots(),
                    state.remembersDrops(),
                    state.memory().budget().isSet(),
                    state.memory().dataBytes());
        }
    }

    /** The group's name in messages. */
    public static String name(int number) {
        return number == GroupState.CATALOG_GROUP ? "the catalog" : "group " + number;
    }
}
