package io.nextval.client.reserve;

import io.nextval.client.LogText;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/** The line of the log that says which sequences of a cluster have a reserve. Thread-safe. */
public final class ReserveNotice {
    private static final int LOGGED_MAX = 1_000;
    private static final Logger LOG = Logger.getLogger("io.nextval.startup");
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private ReserveNotice() {}

    /**
     * Logs the line, unless this JVM has done so.
     *
     * @param cluster the cluster's URL, without its parameters
     * @param sequences the value of {@code reserveSequences}; empty if no sequence has a reserve
     */
    public static void log(String cluster, String sequences) {
        String line =
                sequences.isEmpty()
                        ? "no sequence of %s has a reserve of ids, so each draw needs the cluster; see docs/develop/id-reserve.md"
                                .formatted(cluster)
                        : "these sequences of %s have a reserve of ids, and no order across JVMs: %s"
                                .formatted(cluster, sequences);
        if (LOGGED.size() < LOGGED_MAX && LOGGED.add(line)) {
            LOG.info(LogText.oneLine(line));
        }
    }
}
