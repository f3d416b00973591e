package io.nextval.server.consensus.raft;

import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.disk.Fsync;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes durable what the previous process wrote to a group's directory, before anything relies on
 * it. Ratis counts every entry that it can read at a start as flushed. After a kill such an entry
 * may be in the page cache only. After a failed fsync it is worse: Linux marks the pages as clean,
 * so reads return them and a second fsync succeeds without writing them. Only a new write helps.
 *
 * <p>Two kinds of file can be in use without a successful fsync: the open segment, and a snapshot
 * that was being received. Ratis closes a segment only after its fsync, and all other files get
 * their names only after theirs.
 *
 * <p>Each file is replaced by a synced copy, with one rename. A crash at any point leaves the old
 * file or the copy, and both have the same bytes.
 */
final class UnsyncedTail {
    private static final Pattern UNSYNCED =
            Pattern.compile("current.log_inprogress_\\d+|tmp.snapshot-[-\\w]+.snapshot\\..*");
    private static final int DEPTH = 3;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String COPY = "rewrite.tmp";

    private UnsyncedTail() {}

    /**
     * @param group the directory of a group that is not open; it need not exist
     */
    static void rewrite(Path group) throws IOException {
        if (!Files.isDirectory(group)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> all = Files.walk(group, DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            files =
                    all.filter(
                                    file ->
                                            UNSYNCED.matcher(group.relativize(file).toString())
                                                    .matches())
                            .toList();
        }
        for (Path file : files) {
            Path copy = group.resolve(COPY);
            try {
                writeCopy(file, copy);
                Fsync.rename(copy, file);
            } finally {
                Files.deleteIfExists(copy);
            }
        }
    }

    /** Copies through memory: the file system might otherwise share the blocks of both files. */
    private static void writeCopy(Path file, Path copy) throws IOException {
        Files.deleteIfExists(copy);
        try (InputStream in = Files.newInputStream(file);
                FileChannel out =
                        FileChannel.open(
                                copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, length);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
            }
            out.force(true);
        }
    }

    /** Rewrites the files of all groups of a starting node. */
    static void rewriteAll(Path directory, List<GroupReplica> replicas) {
        try {
            for (GroupReplica replica : replicas) {
                rewrite(directory.resolve(replica.groupId().getUuid().toString()));
            }
        } catch (IOException | UncheckedIOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "the Raft log in "
                            + directory
                            + " cannot be written ("
                            + RaftNode.rootMessage(e)
                            + "); free space or repair the disk, then restart this node",
                    e);
        }
    }
}
