package io.nextval.server.consensus.storage;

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
 * Writes a group's initial configuration to {@code raft-meta.conf}, where Ratis looks first at a
 * start. Otherwise Ratis learns it from the first log entry. A node that stops after creating a
 * group, but before it has that entry, would then restart with no voters and never elect a leader.
 */
public final class InitialPeers {
    /** Ratis refuses -1 here, and a valid log index would conflict with the entry at that index. */
    private static final long BEFORE_EVERY_ENTRY = -2;

    private InitialPeers() {}

    /**
     * Writes the initial configuration of each group in the storage directory that has none yet.
     *
     * @param learns whether this node joined an existing cluster; {@code peers} then contains only
     *     this node, which starts as a learner
     */
    public static void write(Path storage, List<RaftPeer> peers, boolean learns)
            throws IOException {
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

    /** Writes the initial configuration of one group, unless it has one. */
    public static void writeGroup(Path group, List<RaftPeer> peers, boolean learns)
            throws IOException {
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
                out.abort(); // otherwise close() would rename an empty file into place
                throw e;
            }
        }
    }
}
