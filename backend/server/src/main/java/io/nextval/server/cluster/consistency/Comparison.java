package io.nextval.server.cluster.consistency;

import io.nextval.server.cluster.consistency.Finding.Kind;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.ReplicaEvidence;
import io.nextval.server.consensus.replication.Witness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares this node's replica of one group with those of the other nodes, round after round. It
 * reads no clock and does no I/O. Used by one thread.
 */
final class Comparison {
    /** This many consecutive rounds outlast an election and a restart of the leader. */
    static final int UNREACHABLE_ROUNDS = 4;

    private final int group;

    /**
     * The peer ids of the nodes whose state has differed from this node's, by node id. A later
     * agreement removes none, because a DROP or a move may only have erased the evidence.
     */
    private final Map<String, String> differing = new TreeMap<>();

    /** For each node, the last index that was compared. */
    private final Map<String, Long> compared = new HashMap<>();

    /** The first term with two leaders. It stays until this node restarts. */
    private Optional<Finding> twoLeaders = Optional.empty();

    private boolean outvoted;

    private long comparisons;
    private long ownApplied = -1;
    private long othersApplied = -1;
    private int unreachableRounds;

    /**
     * What a node has learned in one round.
     *
     * @param nodes the ids of the other nodes of the cluster
     * @param silent those of them that did not answer
     * @param others the evidence of those that sent any
     */
    record Round(
            NodeEvidence own, Set<String> nodes, Set<String> silent, List<NodeEvidence> others) {}

    Comparison(int group) {
        this.group = group;
    }

    /** How often a digest was compared with another node's. */
    long comparisons() {
        return comparisons;
    }

    /**
     * Whether this node's replica has ever differed from an agreeing majority of the voters. These
     * are inconclusive: a tie, replicas that all differ, a silent node, or another version.
     */
    boolean outvoted() {
        return outvoted;
    }

    /**
     * Updates {@link #outvoted} from each index at which a majority agrees.
     *
     * @param voters the peer ids of the group's voters
     */
    void vote(Round round, List<String> voters) {
        ReplicaEvidence own = round.own().replica(group);
        if (own == null) {
            return;
        }
        List<ReplicaEvidence> ballots =
                Stream.concat(Stream.of(round.own()), round.others().stream())
                        .filter(
                                node ->
                                        voters.contains(node.peer())
                                                && node.version().equals(round.own().version()))
                        .map(node -> node.replica(group))
                        .filter(Objects::nonNull)
                        .toList();
        int majority = Math.max(2, voters.size() / 2 + 1);
        new TreeMap<>(own.digests())
                .forEach(
                        (index, digest) -> {
                            List<String> digests =
                                    ballots.stream()
                                            .map(ballot -> ballot.digests().get(index))
                                            .filter(Objects::nonNull)
                                            .toList();
                            digests.stream()
                                    .filter(
                                            each ->
                                                    Collections.frequency(digests, each)
                                                            >= majority)
                                    .findAny()
                                    .ifPresent(agreed -> outvoted |= !agreed.equals(digest));
                        });
    }

    /**
     * Returns all current findings about the group.
     *
     * @param leader the id of the leader that this node has heard recently; empty if none
     * @param needed whether sequences depend on the group
     */
    List<Finding> update(Round round, String leader, boolean needed) {
        ReplicaEvidence own = round.own().replica(group);
        if (own == null) {
            return List.of();
        }
        String self = PeerIds.node(round.own().peer());
        List<ReplicaEvidence> all = new ArrayList<>(List.of(own));
        differing.keySet().retainAll(round.nodes());
        compared.keySet().retainAll(round.nodes());
        for (NodeEvidence node : round.others()) {
            String id = PeerIds.node(node.peer());
            if (!node.peer().equals(differing.get(id))) {
                differing.remove(id); // The node may have been replaced under its name.
            }
            ReplicaEvidence other = node.replica(group);
            if (other != null) {
                all.add(other);
                if (node.version().equals(round.own().version())) {
                    compareStates(own, node.peer(), other);
                }
            }
        }
        twoLeaders = twoLeaders.or(() -> twoLeaders(all));
        String obstacle = needed ? obstacle(own, leader, round.silent()) : "";
        unreachableRounds = obstacle.isEmpty() ? 0 : unreachableRounds + 1;
        ownApplied = own.applied();
        othersApplied = all.stream().mapToLong(ReplicaEvidence::applied).max().orElse(-1);

        List<Finding> findings = new ArrayList<>(twoLeaders.stream().toList());
        if (!differing.isEmpty()) {
            findings.add(
                    new Finding(
                            Kind.REPLICAS_DIFFER,
                            group,
                            "the state of %s on node %s differs from that on %s"
                                    .formatted(
                                            name(), self, String.join(", ", differing.keySet()))));
        }
        if (own.contradictedIndex() >= 0) {
            findings.add(
                    new Finding(
                            Kind.REPLICAS_DIFFER,
                            group,
                            "the committed log of %s on node %s differs from the leader's"
                                    .formatted(name(), self)));
        }
        if (unreachableRounds >= UNREACHABLE_ROUNDS) {
            findings.add(
                    new Finding(
                            Kind.GROUP_UNREACHABLE,
                            group,
                            "node %s cannot reach %s: %s".formatted(self, name(), obstacle)));
        }
        return findings;
    }

    private void compareStates(ReplicaEvidence own, String peer, ReplicaEvidence other) {
        String node = PeerIds.node(peer);
        Long index =
                own.digests().keySet().stream()
                        .filter(other.digests()::containsKey)
                        .max(Comparator.naturalOrder())
                        .orElse(null);
        if (index == null) {
            return;
        }
        if (!index.equals(compared.put(node, index))) {
            comparisons++;
        }
        if (!Objects.equals(own.digests().get(index), other.digests().get(index))) {
            differing.put(node, peer);
        }
    }

    private Optional<Finding> twoLeaders(List<ReplicaEvidence> all) {
        Map<Long, Set<String>> byTerm = new TreeMap<>();
        for (ReplicaEvidence replica : all) {
            for (Witness.Leader leader : replica.leaders()) {
                byTerm.computeIfAbsent(leader.term(), term -> new TreeSet<>()).add(leader.peer());
            }
        }
        return byTerm.entrySet().stream()
                .filter(term -> term.getValue().size() > 1)
                .findFirst()
                .map(
                        term ->
                                new Finding(
                                        Kind.TWO_LEADERS,
                                        group,
                                        "%s had more than one leader in term %s: %s"
                                                .formatted(
                                                        name(),
                                                        term.getKey(),
                                                        String.join(
                                                                ", ",
                                                                term.getValue().stream()
                                                                        .map(PeerIds::node)
                                                                        .toList()))));
    }

    /** Why this node cannot use the group; empty if it can. */
    private String obstacle(ReplicaEvidence own, String leader, Set<String> silent) {
        if (leader.isEmpty()) {
            return "it hears no leader";
        } else if (silent.contains(leader)) {
            return "the leader does not answer it";
        }
        return own.applied() == ownApplied && own.applied() < othersApplied
                ? "it does not apply the committed entries"
                : "";
    }

    /** The finding about a replica that is {@linkplain #outvoted outvoted}. */
    Finding diverged(String self) {
        return new Finding(
                Kind.REPLICAS_DIFFER,
                group,
                "node %s does not lead %s or supply its data, because its state differs from an agreeing majority of the voters; replace that node: remove it with ALTER CLUSTER REMOVE NODE, and let it join with an empty data directory"
                        .formatted(self, name()));
    }

    private String name() {
        return group == 0 ? "the catalog" : "group " + group;
    }
}
