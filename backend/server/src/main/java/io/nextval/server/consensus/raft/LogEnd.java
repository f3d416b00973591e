package io.nextval.server.consensus.raft;

import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A position in a log. As a lower bound for a replica's log, it names an entry that is committed
 * and on that replica's disk, so the replica still has it unless its disk was changed.
 *
 * @param term the entry's term, or an earlier term if that is not known
 * @param index the entry's index
 */
public record LogEnd(long term, long index) {
    /** Before every entry. */
    public static final LogEnd NONE = new LogEnd(0, -1);

    /**
     * Whether a log that ends with this entry also contains the other, committed one. A later
     * leader has all entries that were committed before its term, and the entries of one term are
     * consecutive.
     */
    public boolean reaches(LogEnd other) {
        return term >= other.term && index >= other.index;
    }

    /** The smallest position that {@linkplain #reaches reaches} both this one and the other. */
    public LogEnd and(LogEnd other) {
        return new LogEnd(Math.max(term, other.term), Math.max(index, other.index));
    }

    /** The last entry that this node has of a group, committed or not. */
    public static LogEnd own(GroupReplica replica) {
        RaftServer.Division division = replica.division();
        GroupStateMachine machine = replica.machine();
        if (division == null || machine == null) {
            return NONE;
        }
        RaftLog log = division.getRaftLog();
        LogEnd end = of(log.getLastEntryTermIndex()).and(of(machine.getLastAppliedTermIndex()));
        // The last applied entry accounts for a snapshot. A received snapshot replaces the log
        // before it is loaded, and until then only the commit index shows it. It contains every
        // committed entry up to that index, whatever that entry's term.
        long committed = log.getLastCommittedIndex();
        return committed > end.index
                ? new LogEnd(division.getInfo().getCurrentTerm(), committed)
                : end;
    }

    /**
     * Lower bounds for the logs of the other replicas, by peer id. Each follower reports its commit
     * index in its replies, limited to what is on its disk, and the leader passes these on to all
     * replicas. The leader itself also knows which committed entries each follower has
     * acknowledged.
     */
    public static Map<String, LogEnd> others(GroupReplica replica) {
        Map<String, LogEnd> others = new TreeMap<>();
        RaftServer.Division division = replica.division();
        if (division == null) {
            return others;
        }
        List<CommitInfoProto> before = List.copyOf(division.getCommitInfos());
        long[] matches = division.getInfo().getFollowerMatchIndices();
        RaftLog log = division.getRaftLog();
        long committed = log.getLastCommittedIndex();
        List<CommitInfoProto> infos = List.copyOf(division.getCommitInfos());
        boolean leads = matches != null && matches.length == infos.size() - 1;
        for (int i = 0; i < infos.size(); i++) {
            String id = id(infos.get(i));
            long index = infos.get(i).getCommitIndex();
            if (leads && i > 0 && i < before.size() && id(before.get(i)).equals(id)) {
                index = Math.max(index, Math.min(matches[i - 1], committed)); // in the same order
            }
            if (index > 0) { // a log without committed entries also reports 0
                TermIndex entry = index > committed ? null : log.getTermIndex(index);
                others.put(id, new LogEnd(entry == null ? 0 : entry.getTerm(), index));
            }
        }
        others.remove(division.getId().toString());
        return others;
    }

    private static String id(CommitInfoProto info) {
        return info.getServer().getId().toStringUtf8();
    }

    private static LogEnd of(@Nullable TermIndex entry) {
        return entry == null ? NONE : new LogEnd(entry.getTerm(), entry.getIndex());
    }
}
