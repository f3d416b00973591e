package io.nextval.server.cluster.transaction;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.cluster.transaction.ExportVotes.Verdict;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks a group's voters for the digests of their exports, and answers that request. It marks this
 * node's replica as differing if the voters outvote it. Thread-safe.
 *
 * <p>The request is {@code export-digest GROUP ENTRY}, and the answer {@code NODE VOTE}, or another
 * text if the node has no digest yet. A release that exports other bytes needs another request.
 */
public final class ExportPoll implements ExportCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ExportPoll.class);

    /** The prefix of the request. */
    public static final String QUESTION = "export-digest ";

    private static final String NOT_YET = "later";
    private static final long ANSWER_MILLIS = TimeUnit.NANOSECONDS.toMillis(Timing.ANSWER);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    private final String self;
    private final List<GroupReplica> replicas;
    private final PeerStatusExchange others;

    /**
     * @param self this node's id
     */
    public ExportPoll(String self, List<GroupReplica> replicas, PeerStatusExchange others) {
        this.self = self;
        this.replicas = replicas;
        this.others = others;
    }

    /** The answer of the node {@code self} to a request. Never blocks. */
    public static String answer(String question, String self, List<GroupReplica> replicas) {
        String[] words = question.substring(QUESTION.length()).split(" ", -1);
        int group = Integer.parseInt(words[0]);
        if (group >= replicas.size()) {
            return NOT_YET;
        }
        GroupReplica replica = replicas.get(group);
        String vote =
                replica.diverges()
                        ? ExportVotes.ABSTAINS
                        : replica.exportDigest(Long.parseLong(words[1]));
        return vote == null ? NOT_YET : self + " " + vote;
    }

    @Override
    public void confirm(int group, long entry, String digest) {
        GroupReplica replica = replicas.get(group);
        Verdict verdict = poll(replica.members(), QUESTION + group + " " + entry, digest);
        if (verdict == Verdict.OUTVOTED) {
            LOG.error(
                    "group {}: this node's export for a slot move or a rename differs from that of"
                            + " a majority of the voters, and is discarded",
                    group);
            replica.markAsDiffering();
        }
        if (verdict != Verdict.CONFIRMED || replica.diverges()) {
            throw new GroupUnavailableException(
                    group, "has no majority that confirms the copy of node " + self);
        }
    }

    private Verdict poll(List<String> voters, String question, String digest) {
        long endNanos = System.nanoTime() + Timing.ANSWER;
        Map<String, String> votes = new HashMap<>();
        Map<String, CompletableFuture<String>> asked = new HashMap<>();
        for (String voter : voters) {
            if (voter.equals(self)) {
                votes.put(self, digest);
            } else {
                asked.put(voter, others.ask(voter, question, ANSWER_MILLIS));
            }
        }
        for (long pause = PAUSE_NANOS_MIN; ; pause = Math.min(PAUSE_NANOS_MAX, pause * 5 / 4)) {
            for (Map.Entry<String, CompletableFuture<String>> voter :
                    List.copyOf(asked.entrySet())) {
                String node = voter.getKey();
                if (!voter.getValue().isDone()) {
                    continue;
                }
                if (count(node, voter.getValue(), votes)) {
                    asked.remove(node);
                } else {
                    asked.put(node, others.ask(node, question, ANSWER_MILLIS));
                }
            }
            boolean expired = System.nanoTime() - endNanos > 0;
            Verdict verdict = ExportVotes.of(digest, voters.size(), votes.values());
            if (verdict != Verdict.OPEN || expired || Thread.currentThread().isInterrupted()) {
                return verdict;
            }
            LockSupport.parkNanos(pause);
        }
    }

    /** Records a completed answer; false if the node must be asked again. */
    private static boolean count(
            String node, CompletableFuture<String> answer, Map<String, String> votes) {
        if (answer.isCompletedExceptionally()) {
            votes.put(node, ExportVotes.ABSTAINS);
            return false;
        }
        String text = answer.join();
        if (text.startsWith(node + " ")) { // Another node may run at a voter's address.
            votes.put(node, text.substring(node.length() + 1));
        } else {
            votes.remove(node);
            return false;
        }
        return true;
    }
}
