package io.nextval.server.consensus.election;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;

/**
 * The steps that Ratis 3.3.0 does not make public, called by reflection. Stateless. A caller that
 * changes anything must hold the member's monitor, as Ratis does for the same steps.
 */
public final class RatisInternals {
    private RatisInternals() {}

    /** The last entry of the log, or of the snapshot if the log is empty; null without both. */
    static @Nullable TermIndex lastEntry(RaftServer.Division member) throws IOException {
        return (TermIndex) call(state(member), "getLastEntry");
    }

    /** Records a vote, unless the member has voted for another candidate in that term. Blocks. */
    static boolean vote(RaftServer.Division member, long term, RaftPeerId candidate)
            throws IOException {
        if (member.getInfo().isCandidate()) {
            // Otherwise the votes of an earlier term could make it the leader of this one.
            call(
                    member,
                    "changeToFollowerAndPersistMetadata",
                    new Class<?>[] {long.class, boolean.class, Object.class},
                    new Object[] {term, false, "candidate:" + candidate});
        }
        Object state = state(member);
        call(state, "updateCurrentTerm", long.class, term);
        Object votedFor = call(state, "getVotedFor");
        if (votedFor != null && !votedFor.equals(candidate)) {
            return false;
        }
        call(state, "grantVote", RaftPeerId.class, candidate);
        call(state, "persistMetadata");
        return true;
    }

    /**
     * Makes a follower a candidate, without a pre-vote round. Ratis stores the new term, which is
     * above both the member's own and {@code latestTerm}, before this returns. Blocks.
     */
    static void becomeCandidate(RaftServer.Division member, long latestTerm) throws IOException {
        call(state(member), "updateCurrentTerm", long.class, latestTerm);
        call(member, "changeToCandidate", boolean.class, true);
    }

    /**
     * Ends the short timeout of the first election after a start. Ratis keeps it while rounds time
     * out, so it would never count votes that take longer. Does not need the monitor.
     */
    public static void useRegularElectionTimeout(RaftServer.Division member) throws IOException {
        call(member, "setFirstElection", Object.class, "a late vote");
    }

    /** Makes a leader treat a follower as a member, and no longer as a node that is being added. */
    public static void markCaughtUp(FollowerInfo follower) throws IOException {
        call(follower, "catchUp");
    }

    /** Whether the apply thread has not finished loading the snapshot that was installed last. */
    public static boolean isLoadingSnapshot(RaftServer.Division member) throws IOException {
        Object updater = Objects.requireNonNull(call(state(member), "getStateMachineUpdater"));
        try {
            Field state = updater.getClass().getDeclaredField("state");
            state.setAccessible(true);
            return ((Enum<?>) state.get(updater)).name().equals("RELOAD");
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis has no state of its apply thread", e);
        }
    }

    private static Object state(RaftServer.Division member) throws IOException {
        return Objects.requireNonNull(call(member, "getState"));
    }

    private static @Nullable Object call(Object target, String name) throws IOException {
        return call(target, name, new Class<?>[0], new Object[0]);
    }

    private static void call(Object target, String name, Class<?> type, Object argument)
            throws IOException {
        call(target, name, new Class<?>[] {type}, new Object[] {argument});
    }

    private static @Nullable Object call(
            Object target, String name, Class<?>[] types, Object[] arguments) throws IOException {
        try {
            Method method = target.getClass().getDeclaredMethod(name, types);
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new IOException(name + " failed in Ratis: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis has no " + name, e);
        }
    }
}
