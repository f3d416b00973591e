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
 * How far a log goes at least: to an entry that is committed and on the log's disk, so that it
 * cannot have gone since, unless the disk was changed.
 *
 * @param term of that entry, or an earlier one if it is not known
 * @param index of that entry
 */
public record LogEnd(long term, long index) {
    /** Before every entry. */
    public static final LogEnd NONE = new LogEnd(0, -1);

    /**
     * Whether a log with this last entry has the other one too. A later leader has all that was
     * committed before its term, and entries of one term follow each other.
     */
    public boolean reaches(LogEnd other) {
        return term >= other.term && index >= other.index;
    }

    /** One that only a log reaches which reaches both. */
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
        // The applied entry stands for a snapshot. A received one replaces the log before it is
        // loaded, and only the commit index shows it until then. It has every committed entry up to
        // there, whatever that entry's term.
        long committed = log.getLastCommittedIndex();
        return committed > end.index
                ? new LogEnd(division.getInfo().getCurrentTerm(), committed)
                : end;
    }

    /**
     * What this node remembers of the others' logs, by their Ratis ids. Each says with its answers
     * how far it has committed, which it does only up to what is on its disk, and the leader tells
     * everybody. It knows a little more itself: which committed entries it got an answer for.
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
            if (index > 0) { // 0 is also said of a log in which nothing is committed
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
