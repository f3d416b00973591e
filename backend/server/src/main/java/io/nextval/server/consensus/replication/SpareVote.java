package io.nextval.server.consensus.replication;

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
 * A second name for a group's file of term and vote, {@code raft-meta}. Stateless; all methods
 * block.
 *
 * <p>Ratis 3.3.0 writes that file under a temporary name, and renames it into place even if the
 * write failed. So a full disk leaves it empty, and the node could never start again. The spare is
 * a hard link to the last whole version. It is renewed before a vote or a term is made known to
 * another node, so it has whatever the others rely on.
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
     * @param current the group's directory of that name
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
     * Replaces an empty file of term and vote, before Ratis opens the group: with a term beyond all
     * that this node has used, in which its vote goes to nobody.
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
