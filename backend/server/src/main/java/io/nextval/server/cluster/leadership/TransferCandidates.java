package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.consensus.raft.GroupReplica;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Asks the other nodes which groups they can lead now, and answers the same request for this node.
 * {@link Survey#canLead} and {@link #connected} block briefly; the other methods are thread-safe
 * and do not block.
 *
 * <p>A node that has just started receives the log quickly, but must still apply it and compile its
 * code, and clients would wait for both. A node with an overdue fsync, or one that cannot
 * {@linkplain VoterReachability reach a quorum}, could commit nothing.
 */
public final class TransferCandidates {
    private static final Logger LOG = LoggerFactory.getLogger(TransferCandidates.class);

    /** Enough to connect and ask over a slow link. */
    private static final long ANSWER_MILLIS = 800;

    // The words after the groups in an answer; older versions send none, and ignore all.
    private static final String CONNECTED = "connected";
    private static final String PARTIAL = "partial";
    private static final String SLOW = "slow";

    private final PeerStatusExchange others;
    private final VoterReachability reachability;
    private final List<GroupReplica> groups;
    private final BooleanSupplier diskOverdue;
    private final BooleanSupplier diskSlow;
    private volatile boolean warmedUp;
    private volatile long declineUntilNanos = System.nanoTime();

    /**
     * @param groups this node's replicas
     */
    public TransferCandidates(
            String id,
            PeerStatusExchange others,
            List<GroupReplica> groups,
            BooleanSupplier diskOverdue,
            BooleanSupplier diskSlow) {
        this.others = others;
        this.reachability = new VoterReachability(id, others);
        this.groups = groups;
        this.diskOverdue = diskOverdue;
        this.diskSlow = diskSlow;
        others.answerWith(PeerStatusExchange.WHICH_LEADS, this::localStatus);
    }

    /** Records that this node has finished its warm-up and may be offered leaderships. */
    public void markWarmedUp() {
        warmedUp = true;
    }

    /** Whether this node hears a leader in every group. */
    boolean hearsAllLeaders() {
        return groups.stream().noneMatch(replica -> replica.leader().isEmpty());
    }

    /** Keeps the balancer from giving this node a group again before this time. */
    void declineUntil(long nanos) {
        declineUntilNanos = nanos;
    }

    /** The groups that this node can lead, as in {@code groups 0 2 connected}. */
    private String localStatus() {
        boolean eligible =
                warmedUp
                        && !diskOverdue.getAsBoolean()
                        && System.nanoTime() - declineUntilNanos >= 0;
        boolean connected = hearsAllLeaders() && groups.stream().allMatch(reachability::hasQuorum);
        String health =
                (connected ? CONNECTED : PARTIAL) + (diskSlow.getAsBoolean() ? " " + SLOW : "");
        return groups.stream()
                .filter(replica -> reachability.hasQuorum(replica) && eligible && replica.keepsUp())
                .map(replica -> " " + replica.group())
                .collect(Collectors.joining("", "groups", " " + health));
    }

    Survey survey() {
        return new Survey();
    }

    /** One round of answers, which is requested when it is first needed. Not thread-safe. */
    final class Survey {
        private @Nullable Map<String, CompletableFuture<String>> answers;

        /**
         * Whether a node reports that it can lead a group; a node of the first release always can.
         * A node that cannot hear some leader is excluded, unless the same holds for this node. A
         * node with a slow disk always is: among slow disks the election may time out repeatedly.
         */
        boolean canLead(String node, GroupReplica replica) {
            List<String> words = answerOf(node);
            return words.equals(List.of(""))
                    || (words.contains(Integer.toString(replica.group()))
                            && !(words.contains(PARTIAL) && hearsAllLeaders())
                            && !words.contains(SLOW));
        }

        /** Whether a node reports that it can lead a group, and that its disk is not slow. */
        boolean canLeadFaster(String node, GroupReplica replica) {
            List<String> words = answerOf(node);
            return words.contains(Integer.toString(replica.group()))
                    && words.contains(CONNECTED)
                    && !words.contains(SLOW);
        }

        private List<String> answerOf(String node) {
            if (answers == null) {
                answers = others.ask(PeerStatusExchange.WHICH_LEADS, ANSWER_MILLIS);
            }
            return words(node, answers.get(node));
        }
    }

    /**
     * Has the other nodes start their {@linkplain VoterReachability probes}. Without them, each
     * answers no to the first call of {@link #connected}.
     */
    void announceSurvey() {
        var unused = others.ask(PeerStatusExchange.WHICH_LEADS, ANSWER_MILLIS);
    }

    /**
     * The other nodes that hear a leader and reach a quorum in every group. Blocks for up to a
     * second.
     */
    List<String> connected() {
        Map<String, CompletableFuture<String>> answers =
                others.ask(PeerStatusExchange.WHICH_LEADS, ANSWER_MILLIS);
        return answers.keySet().stream()
                .filter(node -> words(node, answers.get(node)).contains(CONNECTED))
                .toList();
    }

    /** Empty if the node does not answer. */
    private static List<String> words(String node, @Nullable CompletableFuture<String> answer) {
        try {
            if (answer != null) {
                return List.of(answer.get(ANSWER_MILLIS, TimeUnit.MILLISECONDS).split(" ", -1));
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("cannot ask {} which groups it can lead", node, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }
}
