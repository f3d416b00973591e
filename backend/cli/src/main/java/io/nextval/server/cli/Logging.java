package io.nextval.server.cli;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.status.Status;

import io.nextval.server.cli.local.LaunchSettings;
import io.nextval.server.config.StartupException;

import org.slf4j.LoggerFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Selects the log level and the Logback configuration. A server uses {@code conf/logback.xml} of
 * the distribution, which the operator may edit; the other commands log to standard error.
 */
public final class Logging {
    /** The system property from which the configuration reads the log level. */
    private static final String LEVEL_PROPERTY = "nextval.log.level";

    /** The system property for the listener of Logback's own messages; see {@link #check}. */
    private static final String STATUS_PROPERTY = "logback.statusListenerClass";

    private static final String NO_STATUS = "ch.qos.logback.core.status.NopStatusListener";

    private Logging() {}

    /** Chooses level and configuration; must run before the first logger is made. */
    public static void configure(String... args) {
        boolean server = args.length > 0 && args[0].equals(ServerCommand.NAME);
        if (System.getProperty(LEVEL_PROPERTY) == null) {
            boolean verbose = Arrays.asList(args).contains(RootCommand.VERBOSE);
            boolean service =
                    args.length > 0
                            && (args[0].equals(NumberCommand.NAME)
                                    || (args[0].equals(RangesCommand.NAME)
                                            && Arrays.asList(args).contains("--watch")));
            String quiet = server || service ? "INFO" : "ERROR";
            System.setProperty(LEVEL_PROPERTY, verbose ? "DEBUG" : quiet);
        }
        if (System.getProperty(LaunchSettings.LOG_FILE_PROPERTY) == null) {
            System.setProperty(
                    LaunchSettings.LOG_FILE_PROPERTY,
                    server ? operatorsFile() : LaunchSettings.LOG_RESOURCE);
        }
        if (System.getProperty(STATUS_PROPERTY) == null) {
            System.setProperty(STATUS_PROPERTY, NO_STATUS);
        }
    }

    private static String operatorsFile() {
        String home = System.getProperty(LaunchSettings.HOME_PROPERTY);
        if (home == null) {
            return LaunchSettings.LOG_RESOURCE;
        }
        Path file = Path.of(home, "conf", "logback.xml");
        return Files.isReadable(file) ? file.toUri().toString() : LaunchSettings.LOG_RESOURCE;
    }

    /**
     * Checks that Logback has applied its configuration.
     *
     * @throws StartupException if the configuration is invalid, or a log file cannot be written
     */
    static void check() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            for (Status status : log.getStatusManager().getCopyOfStatusList()) {
                if (status.getLevel() == Status.ERROR) {
                    throw StartupException.usage(
                            "cannot apply the logging configuration "
                                    + System.getProperty(LaunchSettings.LOG_FILE_PROPERTY)
                                    + ": "
                                    + status.getMessage());
                }
            }
        }
    }
}
