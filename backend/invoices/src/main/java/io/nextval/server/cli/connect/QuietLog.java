package io.nextval.server.cli.connect;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Turns off the log of pgjdbc, which prints a URL that it cannot parse, with its password. */
final class QuietLog {
    /** The level of a logger lasts only while something refers to the logger. */
    private static final Logger PGJDBC = Logger.getLogger("org.postgresql");

    private QuietLog() {}

    static void apply() {
        PGJDBC.setLevel(Level.OFF);
    }
}
