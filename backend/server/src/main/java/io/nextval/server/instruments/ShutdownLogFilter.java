package io.nextval.server.instruments;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;

import org.slf4j.LoggerFactory;

/**
 * Silences Ratis once a node has logged why it is stopping. Ratis would otherwise log a stack trace
 * for every call that fails from then on, hundreds per second.
 */
public final class ShutdownLogFilter {
    private ShutdownLogFilter() {}

    /**
     * Turns off Ratis' logger, if Logback is in use. Only for a process that exits with its node.
     */
    public static void mute() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            log.getLogger("org.apache.ratis").setLevel(Level.OFF);
        }
    }
}
