package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Gives the votes of dead nodes to live learners: a pure function that a leader consults when
 * {@link GroupLayout} has no step to take.
 *
 * <p><b>Why it is safe.</b> Each step changes one voter. It promotes a learner that has the log, or
 * demotes a dead voter from an even number. Neither reduces the failures that the group tolerates.
 *
 * <p><b>Why it does not flap.</b> The dead node stays in the group as a learner, and in the layout.
 * {@link GroupLayout} takes the substitute's vote away only to give it to a node of the layout that
 * follows the log again. That holds for every leader, of older versions too, whatever it knows
 * about the failure.
 */
public final class VoterReplacement {
    private final List<String> wanted;
    private final Map<String, String> zones = new HashMap<>();
    private final Predicate<String> dead;
    private final Predicate<String> ready;

    /**
     * @param wanted the group's voters according to {@link GroupLayout#voters}
     * @param dead whether a peer has been away for longer than a restart takes
     * @param ready whether a peer answers and has nearly all of the log
     */
    public VoterReplacement(
            List<String> wanted,
            List<KnownNode> nodes,
            Predicate<String> dead,
            Predicate<String> ready) {
        this.wanted = wanted;
        this.dead = dead;
        this.ready = ready;
        nodes.stream()
                .filter(node -> !node.leaving())
                .forEach(node -> zones.put(PeerIds.of(node), node.zone()));
    }

    /** The next change of a stable group; null if none is needed or possible. */
    public @Nullable GroupPeers next(GroupPeers now) {
        boolean odd = now.voters().size() % 2 == 1;
        String filler = awaitsDeadLearner(now) ? best(now) : null;
        if (filler != null && (!odd || best(now.promoted(filler)) != null)) {
            return now.promoted(filler);
        }
        String lost = now.voters().stream().filter(dead).findFirst().orElse(null);
        if (lost == null) {
            return null;
        } else if (!odd) {
            return now.demoted(lost);
        }
        String substitute = best(now.demoted(lost));
        return substitute == null ? null : now.promoted(substitute);
    }

    /** Whether the group has too few voters, and a learner that should become one is dead. */
    private boolean awaitsDeadLearner(GroupPeers now) {
        return now.voters().size() < wanted.size()
                && wanted.stream().filter(now.learners()::contains).anyMatch(dead);
    }

    /**
     * The learner to promote; null if none is ready. A node of the layout is best, because it would
     * get the vote anyway; then one from the zone that has the fewest voters.
     */
    private @Nullable String best(GroupPeers now) {
        return now.learners().stream()
                .filter(zones::containsKey)
                .filter(dead.negate().and(ready))
                .min(
                        Comparator.comparing((String learner) -> !wanted.contains(learner))
                                .thenComparingLong(learner -> votersInZoneOf(learner, now)))
                .orElse(null);
    }

    private long votersInZoneOf(String learner, GroupPeers now) {
        String zone = zones.getOrDefault(learner, "");
        return now.voters().stream().filter(voter -> zone.equals(zones.get(voter))).count();
    }
}
