package io.nextval.server.config;

/** The version of this server. The build fills it in. */
public final class ServerVersion {
    private ServerVersion() {}

    /** Major, minor and patch number, separated by dots. */
    public static String current() {
        return "${project.version}";
    }
}
