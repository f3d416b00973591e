package io.nextval.server.cluster;

import io.nextval.server.raft.GroupMember;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Which other nodes are fit to take a lead now, as they say themselves. One that has just started
 * has the log soon, but has yet to apply it, and to compile its code; callers would wait for both.
 * One whose disk is overdue could commit nothing. {@link #fit} blocks for a moment; the rest may be
 * called from any thread.
 */
final class Successors {
    private static final Logger LOG = LoggerFactory.getLogger(Successors.class);
    private static final long ANSWER_MILLIS = 200;

    private final OtherNodes others;
    private final List<GroupMember> groups;
    private final BooleanSupplier diskOverdue;
    private volatile boolean practised;

    /**
     * @param groups of this node
     */
    Successors(OtherNodes others, List<GroupMember> groups, BooleanSupplier diskOverdue) {
        this.others = others;
        this.groups = groups;
        this.diskOverdue = diskOverdue;
        others.answerWith(OtherNodes.WHICH_LEADS, this::own);
    }

    /** This node has run for a while and done what costs time when it is done first. */
    void practised() {
        practised = true;
    }

    /** The groups that this node is fit to lead, as in {@code groups 0 2}. */
    private String own() {
        boolean able = practised && !diskOverdue.getAsBoolean();
        return groups.stream()
                .filter(member -> able && member.keepsUp())
                .map(member -> " " + member.group())
                .collect(Collectors.joining("", "groups", ""));
    }

    /** Whether a node says that it is fit to lead a group; one of an older version always is. */
    boolean fit(String node, GroupMember member) {
        CompletableFuture<String> answer =
                others.ask(OtherNodes.WHICH_LEADS, ANSWER_MILLIS).get(node);
        if (answer == null) {
            return false;
        }
        try {
            String text = answer.get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
            return text.isEmpty()
                    || Arrays.asList(text.split(" ", -1))
                            .contains(Integer.toString(member.group()));
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} does not say which groups it can lead", node, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
