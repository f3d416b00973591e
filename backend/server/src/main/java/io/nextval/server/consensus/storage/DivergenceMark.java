package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.Fsync;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether a replica has differed from an agreeing majority of the voters. It is kept as the empty
 * file {@code current/differs}, because after a restart the replica could be elected before the
 * next comparison. Nothing removes the mark: a state that agrees again has only lost the evidence
 * of a fault, whose cause remains. Thread-safe.
 */
public final class DivergenceMark {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceMark.class);

    public static final String FILE = "differs";

    private @Nullable Path file;
    private volatile boolean set;
    private boolean stored;

    /**
     * Reads the mark that an earlier process may have stored.
     *
     * @param current the group's subdirectory {@code current}
     */
    public synchronized void open(Path current) {
        file = current.resolve(FILE);
        stored = Files.exists(file);
        set = stored;
    }

    /** Never blocks. */
    public boolean isSet() {
        return set;
    }

    /** Takes effect at once, then blocks for an fsync. A later call repeats a failed write. */
    public synchronized void set() {
        if (file == null || stored) {
            return;
        }
        set = true;
        try {
            Files.write(file, new byte[0]);
            Fsync.parentOf(file);
            stored = true;
        } catch (IOException e) {
            LOG.error("cannot write {}: {}", file, e.toString());
        }
    }
}
