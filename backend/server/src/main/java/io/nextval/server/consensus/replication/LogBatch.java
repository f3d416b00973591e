package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads the entries for one request to a follower. Stateless; may read from disk. Ratis' own method
 * keeps what it has read in a buffer, and fails forever once a read has failed.
 */
final class LogBatch {
    private static final int ENTRIES_MAX = 128;
    private static final int BYTES_MAX = 1 << 20;

    private LogBatch() {}

    /** The entries from this index on; none if the log does not have it. */
    static List<LogEntryProto> read(RaftLog log, long first) throws RaftLogIOException {
        long end = Math.min(log.getNextIndex(), first + ENTRIES_MAX);
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = 0;
        for (long index = first; index < end; index++) {
            LogEntryProto entry = log.get(index);
            if (entry == null) {
                break; // just purged
            }
            bytes += entry.getSerializedSize();
            if (bytes > BYTES_MAX && !entries.isEmpty()) {
                break;
            }
            entries.add(entry);
        }
        return entries;
    }
}
