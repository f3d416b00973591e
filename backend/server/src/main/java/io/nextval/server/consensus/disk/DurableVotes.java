package io.nextval.server.consensus.disk;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Makes a group's term and vote survive a power loss. Ratis writes them to a new file and renames
 * it into place, but does not fsync the directory. A node that lost its vote could vote twice in
 * one term. A node that lost its term could let an earlier leader truncate entries that it has
 * acknowledged to a later one. Both methods block.
 */
public final class DurableVotes {
    private DurableVotes() {}

    /** Must be called after a vote for this request, before any other node learns of the vote. */
    public static void force(RaftServer server, RequestVoteRequestProto request, DiskWatch disk)
            throws IOException {
        if (request.getPreVote()) {
            return; // a pre-vote changes neither term nor vote
        }
        RaftGroupId group =
                RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
        forceDirectory(server.getDivision(group), disk);
    }

    /**
     * Must be called before anything is acknowledged to the leader of a term, once Ratis has
     * adopted that term.
     */
    public static void forceTerm(RaftServer.Division member, long term, DiskWatch disk)
            throws IOException {
        // If Ratis failed to write the term, it keeps it in memory and never tries again.
        synchronized (member) { // Ratis' own lock for term and vote
            RaftStorageMetadataFile file = member.getRaftStorage().getMetadataFile();
            if (file.getMetadata().getTerm() < term) {
                file.persist(RaftStorageMetadata.valueOf(term, null));
            }
        }
        forceDirectory(member, disk);
    }

    private static void forceDirectory(RaftServer.Division member, DiskWatch disk)
            throws IOException {
        Path directory = member.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        try {
            synchronized (member) {
                SpareVote.renew(directory);
            }
        } catch (ClosedChannelException interrupted) {
            throw interrupted;
        } catch (IOException e) {
            disk.writeFailed(directory, e);
            throw e;
        }
        if (!Fsync.isPosix(directory)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            try {
                channel.force(true);
            } catch (IOException e) {
                if (channel.isOpen()) { // otherwise the thread was interrupted
                    disk.writeFailed(directory, e);
                }
                throw e;
            }
        }
    }
}
