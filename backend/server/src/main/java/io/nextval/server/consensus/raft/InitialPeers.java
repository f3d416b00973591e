package io.nextval.server.consensus.raft;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.AtomicFileOutputStream;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Ratis learns the members of a recovered group from the first entry of its log. A node that stops
 * between creating a group and having that entry would come back with no members, and never elect
 * anybody; so before recovery the members are written to where Ratis looks first.
 */
final class InitialPeers {
    /** Ratis refuses -1 here; an index of the log would stand in the way of the entry itself. */
    private static final long BEFORE_EVERY_ENTRY = -2;

    private InitialPeers() {}

    /**
     * Gives each group in the storage directory its members, if none were ever written there.
     *
     * @param learns whether the node joined: then it is all that it knows of, and has no vote
     */
    static void write(Path storage, List<RaftPeer> peers, boolean learns) throws IOException {
        if (!Files.isDirectory(storage)) {
            return;
        }
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(storage)) {
            for (Path group : groups) {
                writeGroup(group, peers, learns);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** The same for the directory of one group. */
    static void writeGroup(Path group, List<RaftPeer> peers, boolean learns) throws IOException {
        Path current = group.resolve("current");
        Path members = current.resolve("raft-meta.conf");
        if (Files.exists(current.resolve("raft-meta")) && !Files.exists(members)) {
            write(members, entry(peers, learns));
        }
    }

    private static LogEntryProto entry(List<RaftPeer> peers, boolean learns) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (RaftPeer peer : peers) {
            if (learns) {
                members.addListeners(peer.getRaftPeerProto());
            } else {
                members.addPeers(peer.getRaftPeerProto());
            }
        }
        return LogEntryProto.newBuilder()
                .setIndex(BEFORE_EVERY_ENTRY)
                .setConfigurationEntry(members)
                .build();
    }

    private static void write(Path file, LogEntryProto entry) throws IOException {
        try (AtomicFileOutputStream out = new AtomicFileOutputStream(file.toFile())) {
            try {
                entry.writeTo(out);
            } catch (IOException e) {
                out.abort(); // or closing would put an empty file in place
                throw e;
            }
        }
    }
}
