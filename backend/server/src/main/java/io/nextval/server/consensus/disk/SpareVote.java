package io.nextval.server.consensus.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Properties;

/**
 * A backup of {@code raft-meta}, the file with a group's term and vote. Stateless; all methods
 * block.
 *
 * <p>Ratis 3.3.0 writes that file under a temporary name, and renames it into place even if the
 * write failed. So a full disk leaves it empty, and the node could never start again. The spare is
 * a hard link to the last complete version. It is renewed before another node learns of a vote or a
 * term, so it has everything that other nodes rely on.
 */
public final class SpareVote {
    private static final String FILE = "raft-meta";
    private static final String SPARE = "raft-meta.spare";

    /**
     * The only voter of a group elects itself without a message, so the spare lacks those terms.
     */
    private static final long TERMS_SKIPPED = 1_000_000;

    private SpareVote() {}

    /**
     * Renews the spare; the caller then fsyncs the directory. Calls for one group must not overlap.
     *
     * @param current the group's subdirectory {@code current}
     * @throws IOException also if Ratis has just emptied the file
     */
    public static void renew(Path current) throws IOException {
        Path file = current.resolve(FILE);
        Path spare = current.resolve(SPARE);
        if (Files.exists(spare) && Files.isSameFile(file, spare)) {
            return;
        }
        Path next = current.resolve(SPARE + ".tmp");
        Files.deleteIfExists(next);
        try {
            Files.createLink(next, file);
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            write(next, Files.readAllBytes(file));
        }
        if (Files.size(next) == 0) {
            throw new IOException("the term and vote could not be written to " + file);
        }
        Files.move(next, spare, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Replaces an empty {@code raft-meta}, before Ratis opens the group. The new file has a term
     * above all that this node has used, and a vote for an id that no node can have.
     */
    public static void recover(Path current) throws IOException {
        Path file = current.resolve(FILE);
        Path spare = current.resolve(SPARE);
        if (Files.size(file) > 0 || !Files.exists(spare)) {
            return;
        }
        Properties last = new Properties();
        try (InputStream in = Files.newInputStream(spare)) {
            last.load(in);
        }
        long term = Long.parseLong(last.getProperty("term", "")) + TERMS_SKIPPED;
        Path next = current.resolve(FILE + ".tmp");
        write(next, ("term=" + term + "\nvotedFor=~nobody\n").getBytes(StandardCharsets.UTF_8));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
