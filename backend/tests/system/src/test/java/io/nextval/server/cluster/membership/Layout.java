package io.nextval.server.cluster.membership;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The target layout of the only sequencer group, and the product's steps towards it.
 *
 * @param nodes the ids of the nodes that stay
 * @param dead the nodes that have been down for longer than a restart takes
 */
public record Layout(List<String> nodes, int replicas, Set<String> dead) {

    /** The nodes that should vote. */
    public List<String> wanted() {
        return GroupLayout.voters(1, 1, known(), replicas);
    }

    /** The leader's next change; null if there is none. */
    public @Nullable GroupPeers next(GroupPeers now, String leader, Predicate<String> ready) {
        GroupPeers next = GroupLayout.next(now, leader, wanted(), nodes, ready);
        return next != null
                ? next
                : new VoterReplacement(wanted(), known(), dead::contains, ready).next(now);
    }

    private List<KnownNode> known() {
        return nodes.stream()
                .map(
                        id ->
                                new KnownNode(
                                        new NodeRecord(id, new UUID(0, 0), "h:1", "h", 2, "h:3"),
                                        false,
                                        "",
                                        false,
                                        1))
                .toList();
    }
}
