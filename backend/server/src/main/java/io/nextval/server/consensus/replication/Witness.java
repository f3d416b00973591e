package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records the evidence that would show a violation of Raft's safety: which nodes acted as leaders
 * in which terms, and whether a leader contradicted a committed entry. It changes no decision; the
 * consistency check compares and reports it. Thread-safe.
 */
public final class Witness {
    private static final int LEADERS_KEPT = 32;

    private final Map<RaftGroupId, Testimony> groups = new ConcurrentHashMap<>();

    /** A node that acted as the leader of a term. */
    public record Leader(long term, String peer) {}

    /**
     * The evidence about one group.
     *
     * @param leaders the latest ones, in the order in which they were first seen
     * @param contradictedIndex an entry that this node has committed and a later leader has with
     *     another term; -1 if there is none
     */
    public record Testimony(List<Leader> leaders, long contradictedIndex) {
        static final Testimony NONE = new Testimony(List.of(), RaftLog.INVALID_LOG_INDEX);

        private Testimony with(Leader leader) {
            if (leaders.contains(leader)) {
                return this;
            }
            List<Leader> more = new ArrayList<>(leaders);
            more.add(leader);
            int first = Math.max(0, more.size() - LEADERS_KEPT);
            return new Testimony(List.copyOf(more.subList(first, more.size())), contradictedIndex);
        }
    }

    public Testimony of(RaftGroupId group) {
        return groups.getOrDefault(group, Testimony.NONE);
    }

    /** Records that a node has sent or will send entries in a term. */
    void leads(RaftGroupId group, long term, RaftPeerId peer) {
        List<Leader> known = of(group).leaders();
        Leader latest = known.isEmpty() ? null : known.get(known.size() - 1);
        if (latest == null || latest.term() != term || !latest.peer().equals(peer.toString())) {
            Leader leader = new Leader(term, peer.toString());
            groups.compute(
                    group, (id, before) -> (before == null ? Testimony.NONE : before).with(leader));
        }
    }

    /** Checks whether a request was refused because it contradicts a committed entry. */
    AppendEntriesReplyProto inspect(
            RaftServer.Division member,
            AppendEntriesRequestProto request,
            AppendEntriesReplyProto reply) {
        if (reply.getResult() == AppendResult.INCONSISTENCY) {
            if (request.hasPreviousLog()) {
                inspect(
                        member,
                        TermIndex.valueOf(request.getPreviousLog()),
                        reply.getFollowerCommit());
            }
            request.getEntriesList()
                    .forEach(
                            entry ->
                                    inspect(
                                            member,
                                            TermIndex.valueOf(entry),
                                            reply.getFollowerCommit()));
        }
        return reply;
    }

    /**
     * @param committed read before Ratis accepted the sender's term, so the sender must have these
     *     entries
     */
    private void inspect(RaftServer.Division member, TermIndex leaders, long committed) {
        RaftLog log = member.getRaftLog();
        long index = leaders.getIndex();
        TermIndex own = log.getTermIndex(index);
        if (own != null && !own.equals(leaders) && index <= committed) {
            groups.compute(
                    member.getMemberId().getGroupId(),
                    (id, before) ->
                            new Testimony(before == null ? List.of() : before.leaders(), index));
        }
    }
}
