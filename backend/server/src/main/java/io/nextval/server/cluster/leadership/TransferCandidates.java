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
 * Which other nodes are fit to take a lead now, as they say themselves. One that has just started
 * has the log soon, but has yet to apply it, and to compile its code; callers would wait for both.
 * One whose disk is overdue could commit nothing, nor could one that cannot {@link
 * VoterReachability reach} a quorum. {@link #canLead} and {@link #connected} block for a moment;
 * the rest may be called from any thread.
 */
public final class TransferCandidates {
    private static final Logger LOG = LoggerFactory.getLogger(TransferCandidates.class);

    /** Enough to connect and ask over a slow link. */
    private static final long ANSWER_MILLIS = 800;

    // The last word of an answer; older versions send neither, and ignore both.
    private static final String CONNECTED = "connected";
    private static final String PARTIAL = "partial";

    private final PeerStatusExchange others;
    private final VoterReachability voterReachability;
    private final List<GroupReplica> groups;
    private final BooleanSupplier diskOverdue;
    private volatile boolean practised;
    private volatile long declineUntilNanos = System.nanoTime();

    /**
     * @param groups of this node
     */
    public TransferCandidates(
            String id,
            PeerStatusExchange others,
            List<GroupReplica> groups,
            BooleanSupplier diskOverdue) {
        this.others = others;
        this.voterReachability = new VoterReachability(id, others);
        this.groups = groups;
        this.diskOverdue = diskOverdue;
        others.answerWith(PeerStatusExchange.WHICH_LEADS, this::own);
    }

    /** This node has run for a while and done what costs time when it is done first. */
    public void markWarmedUp() {
        practised = true;
    }

    /** Whether this node hears a leader in every group. */
    boolean hearsAllLeaders() {
        return groups.stream().noneMatch(replica -> replica.leader().isEmpty());
    }

    /** Keeps the balancer from giving this node a group again before this time. */
    void declineUntil(long nanos) {
        declineUntilNanos = nanos;
    }

    /** The groups that this node is fit to lead, as in {@code groups 0 2 connected}. */
    private String own() {
        boolean able =
                practised
                        && !diskOverdue.getAsBoolean()
                        && System.nanoTime() - declineUntilNanos >= 0;
        return groups.stream()
                .filter(
                        replica ->
                                voterReachability.hasQuorum(replica) && able && replica.keepsUp())
                .map(replica -> " " + replica.group())
                .collect(
                        Collectors.joining(
                                "",
                                "groups",
                                " "
                                        + (hearsAllLeaders()
                                                        && groups.stream()
                                                                .allMatch(
                                                                        voterReachability
                                                                                ::hasQuorum)
                                                ? CONNECTED
                                                : PARTIAL)));
    }

    /**
     * Whether a node says that it is fit to lead a group; one of the first release always is. A
     * node that misses a leader is not, unless this node misses one too.
     */
    public boolean canLead(String node, GroupReplica replica) {
        List<String> words =
                words(node, others.ask(PeerStatusExchange.WHICH_LEADS, ANSWER_MILLIS).get(node));
        return words.equals(List.of(""))
                || (words.contains(Integer.toString(replica.group()))
                        && !(words.contains(PARTIAL) && hearsAllLeaders()));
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
