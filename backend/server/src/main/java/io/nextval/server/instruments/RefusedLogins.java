package io.nextval.server.instruments;

import io.netty.util.concurrent.GlobalEventExecutor;
import io.nextval.server.config.ServerLimits;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets a few lines about refused logins into the audit log for each network in a second, and then
 * one that says how many more there were. Any client can cause refusals without limit, and must not
 * fill the log. One for each node; thread-safe.
 */
public final class RefusedLogins {
    private static final int LINES_MAX = ServerLimits.REFUSED_LOGIN_LINES.asInt();

    /** More networks than these in a second count as one. */
    private static final int NETWORKS_MAX = 100;

    private static final String OTHERS = "others";

    private Map<String, Integer> refused = new TreeMap<>();

    /** One more was refused; true if it may have a line. */
    public synchronized boolean admit(String network) {
        if (refused.isEmpty()) {
            var unused =
                    GlobalEventExecutor.INSTANCE.schedule(this::tellOfMore, 1, TimeUnit.SECONDS);
        }
        boolean own = refused.size() < NETWORKS_MAX || refused.containsKey(network);
        return refused.merge(own ? network : OTHERS, 1, Integer::sum) <= LINES_MAX;
    }

    private synchronized Map<String, Integer> take() {
        Map<String, Integer> taken = refused;
        refused = new TreeMap<>();
        return taken;
    }

    private void tellOfMore() {
        take().forEach(
                        (network, count) -> {
                            if (count > LINES_MAX) {
                                String more = (count - LINES_MAX) + " more in this second";
                                AuditLog.write(AuditLog.Event.LOGIN, "", network, more, "refused");
                            }
                        });
    }
}
