package io.nextval.server.cli.local;

/** The names with which {@code bin/nextval} and {@link ServerProcess} launch a JVM. */
public final class LaunchSettings {
    /** The system property with the directory of the distribution. */
    public static final String HOME_PROPERTY = "nextval.home";

    /** The system property with the location of Logback's configuration. */
    public static final String LOG_FILE_PROPERTY = "logback.configurationFile";

    /** A copy of {@code conf/logback.xml} on the class path. */
    public static final String LOG_RESOURCE = "io/nextval/server/cli/logback.xml";

    static final String MAIN_CLASS = "io.nextval.server.Main";

    private LaunchSettings() {}
}
