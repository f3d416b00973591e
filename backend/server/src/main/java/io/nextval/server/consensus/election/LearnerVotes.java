package io.nextval.server.consensus.election;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;

/**
 * Lets a learner vote when it is asked to. Stateless; blocks.
 *
 * <p>A candidate asks only the voters of its own configuration, so the learner is being promoted.
 * Ratis 3.3.0 refuses until the learner has the entry that completes the promotion, which only a
 * leader can send. If the leader is lost meanwhile and the new quorum needs the learner, the group
 * never elects another. Raft's rule is that every server answers by its term and log alone.
 *
 * <p>Ratis has no public way to record a vote, so this calls its {@code ServerState} by reflection,
 * under the lock that Ratis holds for the same steps.
 */
public final class LearnerVotes {
    private LearnerVotes() {}

    /**
     * The answer of a learner; null if this node is a voter, for which Ratis answers.
     *
     * @param leaderSilent see {@link LeaderSilenceDetector#isDue}
     */
    public static @Nullable RequestVoteReplyProto answer(
            RaftServer.Division member, RequestVoteRequestProto request, boolean leaderSilent)
            throws IOException {
        synchronized (member) {
            DivisionInfo info = member.getInfo();
            // A learner that starts in the middle of its promotion is a follower that waits for a
            // leader.
            LifeCycle.State life = info.getLifeCycleState();
            if (!(life == LifeCycle.State.RUNNING
                    ? info.isListener()
                    : life == LifeCycle.State.STARTING
                            && info.isFollower()
                            && !member.getRaftConf()
                                    .getPreviousPeers(RaftPeerRole.LISTENER)
                                    .isEmpty())) {
                return null;
            }
            Object state = Objects.requireNonNull(call(member, "getState"));
            TermIndex last = (TermIndex) call(state, "getLastEntry");
            boolean eligible =
                    request.getCandidateTerm() >= info.getCurrentTerm()
                            && (last == null
                                    || TermIndex.valueOf(request.getCandidateLastEntry())
                                                    .compareTo(last)
                                            >= 0);
            boolean granted =
                    eligible
                            && (request.getPreVote()
                                    ? leaderSilent || info.getLeaderId() == null
                                    : vote(state, request));
            RaftRpcRequestProto from = request.getServerRequest();
            return RequestVoteReplyProto.newBuilder()
                    .setServerReply(
                            RaftRpcReplyProto.newBuilder()
                                    .setRequestorId(from.getRequestorId())
                                    .setReplyId(member.getId().toByteString())
                                    .setRaftGroupId(from.getRaftGroupId())
                                    .setCallId(from.getCallId())
                                    .setSuccess(granted))
                    .setTerm(info.getCurrentTerm())
                    .setLastEntry((last == null ? TermIndex.INITIAL_VALUE : last).toProto())
                    .build();
        }
    }

    private static boolean vote(Object state, RequestVoteRequestProto request) throws IOException {
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        call(state, "updateCurrentTerm", long.class, request.getCandidateTerm());
        Object votedFor = call(state, "getVotedFor");
        if (votedFor != null && !votedFor.equals(candidate)) {
            return false;
        }
        call(state, "grantVote", RaftPeerId.class, candidate);
        call(state, "persistMetadata");
        return true;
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
            throw new IOException("a learner cannot vote: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis has no " + name, e);
        }
    }
}
