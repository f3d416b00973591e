package io.nextval.server.monitoring.instruments;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;

import org.slf4j.LoggerFactory;

/**
 * What Ratis logs once a node has said why it stops: an error with a stack trace for each call that
 * fails from then on, hundreds in a second.
 */
public final class ShutdownLogFilter {
    private ShutdownLogFilter() {}

    /** Leaves it out of the log; for a process that ends with its node, and logs by Logback. */
    public static void mute() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            log.getLogger("org.apache.ratis").setLevel(Level.OFF);
        }
    }
}
