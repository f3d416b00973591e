package io.nextval.server.config;

/**
 * The two system properties with which tests make a node's short life cheaper. Neither changes an
 * election timeout or a failure detector, and neither is meant for production.
 */
public final class TimingProfile {
    /**
     * False with {@code nextval.warmUp=false}: the node then loads its SQL parser and its status
     * page at their first use, which saves a third of what a start costs.
     */
    public static final boolean WARMS_UP =
            Boolean.parseBoolean(System.getProperty("nextval.warmUp", "true"));

    private static final int DIVISOR = Boolean.getBoolean("nextval.shortWaits") ? 4 : 1;

    private TimingProfile() {}

    /**
     * A wait that only keeps a cluster calm, such as a hold-off or the pause between two polls. It
     * is a quarter as long with {@code nextval.shortWaits=true}.
     */
    public static long shortened(long duration) {
        return duration / DIVISOR;
    }
}
