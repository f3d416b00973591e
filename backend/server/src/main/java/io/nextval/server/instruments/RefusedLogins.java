package io.nextval.server.instruments;

import io.netty.util.concurrent.GlobalEventExecutor;
import io.nextval.server.config.ServerLimits;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Rate-limits the audit lines for refused logins: a few per network and second, then one with the
 * count of the rest. Otherwise any client could flood the log. One per node; thread-safe.
 */
public final class RefusedLogins {
    private static final int LINES_MAX = ServerLimits.REFUSED_LOGIN_LINES.asInt();

    /** Further networks within one second are counted together. */
    private static final int NETWORKS_MAX = 100;

    private static final String OTHERS = "others";

    private Map<String, Integer> refused = new TreeMap<>();

    /** Counts a refused login; returns true if it may be logged. */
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
