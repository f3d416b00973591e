package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.replication.Fsync;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether a replica differs from an agreeing majority of the voters. It is kept as the empty file
 * {@code current/differs}, because after a restart the replica could be elected before the next
 * comparison. Thread-safe.
 */
final class DivergenceMark {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceMark.class);

    private @Nullable Path file;
    private volatile boolean set;

    /**
     * @param current the group's subdirectory {@code current}
     */
    synchronized void open(Path current) {
        file = current.resolve("differs");
        set = Files.exists(file);
    }

    /** Never blocks. */
    boolean isSet() {
        return set;
    }

    /** Takes effect at once, then blocks for an fsync. */
    synchronized void set(boolean differs) {
        if (file == null || differs == set) {
            return;
        }
        set = differs;
        try {
            if (differs) {
                Files.write(file, new byte[0]);
            } else {
                Files.deleteIfExists(file);
            }
            Fsync.parentOf(file);
        } catch (IOException e) {
            LOG.error("cannot update {}: {}", file, e.toString());
        }
    }
}
