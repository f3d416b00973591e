package io.nextval.routing;

import io.nextval.routing.database.ListCheck;
import io.nextval.routing.handler.ClusterSession;
import io.nextval.routing.handler.ConnectionHandler;
import io.nextval.routing.text.Router;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/** The entry point of the wrapping driver. Thread-safe. */
public final class Routing {
    private static final int ROUTERS_MAX = 64;
    private static final Map<RouterKey, Router> ROUTERS = new ConcurrentHashMap<>();

    private record RouterKey(Vendor vendor, Vendor naming, String schema, String sequences) {}

    private Routing() {}

    /** Returns whether a URL is a wrapping URL. */
    public static boolean isOurs(@Nullable String url) {
        return RoutingUrl.isOurs(url);
    }

    /** Redacts a wrapping URL, leaving only the vendor. */
    public static String shown(String url) {
        return RoutingUrl.shown(url);
    }

    /**
     * Connects to the database. Its session with the cluster opens on first use.
     *
     * @param nextval opens connections to the cluster
     * @throws SQLException 08001 or 22023 for an invalid URL, or the database's error
     */
    public static Connection connect(ClusterDriver nextval, String url, @Nullable Properties info)
            throws SQLException {
        RoutingUrl parsed = parse(nextval, url, info);
        Router router = router(parsed, Vendor.of(parsed.realUrl())); // validates the list
        Connection real = RealDrivers.connect(parsed);
        try {
            if (router.vendor() == Vendor.OTHER) {
                router = router(parsed, RealDrivers.vendor(parsed, real));
            }
            ListCheck check = new ListCheck(nextval, parsed, router, real);
            check.connected(() -> RealDrivers.connect(parsed));
            ClusterSession cluster = new ClusterSession(nextval, parsed);
            return new ConnectionHandler(parsed, real, router, cluster, check).proxy();
        } catch (SQLException | RuntimeException | Error e) {
            try (real) {
                throw e;
            }
        }
    }

    /** Returns the properties of both drivers, without the values of passwords. */
    public static DriverPropertyInfo[] propertyInfo(
            ClusterDriver nextval, String url, @Nullable Properties info) throws SQLException {
        RoutingUrl parsed = parse(nextval, url, info);
        Driver real = RealDrivers.find(parsed);
        if (real == null) {
            throw RealDrivers.none(parsed);
        }
        List<DriverPropertyInfo> all = new ArrayList<>();
        for (DriverPropertyInfo each :
                real.getPropertyInfo(parsed.realUrl(), parsed.realProperties())) {
            if (isSecret(each.name)) {
                each.value = "";
            }
            all.add(each);
        }
        all.add(
                own(
                        "nextval.cluster",
                        parsed.clusterUrl(),
                        "Comma-separated list of the cluster's hosts, each as host or host:port."));
        all.add(
                own(
                        "nextval.sequences",
                        parsed.sequences(),
                        "Comma-separated names of the global sequences, which the"
                                + " cluster serves; * matches any characters."));
        all.add(
                own(
                        "nextval.schema",
                        parsed.schema(),
                        "The cluster's schema for unqualified sequence names."));
        all.add(
                own(
                        "nextval.owner",
                        Boolean.toString(parsed.owner()),
                        "Whether the application may move back and drop sequences that have issued numbers."));
        all.add(
                own(
                        "nextval.optimizer",
                        parsed.optimizer(),
                        "The id optimizer of a Hibernate that runs without the driver's checks, such as pooled."));
        all.add(
                own(
                        "nextval.ignoreLocalSequences",
                        parsed.ignoreLocalSequences(),
                        "Comma-separated names of global sequences that may repeat numbers of the database's own; * matches any characters."));
        for (DriverPropertyInfo each : cluster(nextval, parsed)) {
            each.name = "nextval." + each.name;
            all.add(each);
        }
        return all.toArray(DriverPropertyInfo[]::new);
    }

    private static RoutingUrl parse(ClusterDriver nextval, String url, @Nullable Properties info)
            throws SQLException {
        RoutingUrl parsed = RoutingUrl.parse(url, info);
        cluster(nextval, parsed); // validates the cluster's address before its first use
        return parsed;
    }

    private static DriverPropertyInfo[] cluster(ClusterDriver nextval, RoutingUrl parsed)
            throws SQLException {
        return nextval.properties(parsed.clusterUrl(), parsed.clusterProperties());
    }

    private static Router router(RoutingUrl url, Vendor vendor) throws SQLException {
        Vendor naming = Vendor.of(url.realUrl());
        RouterKey key = new RouterKey(vendor, naming, url.schema(), url.sequences());
        Router router = ROUTERS.get(key);
        if (router == null) {
            router = new Router(vendor, naming, url.listed());
            if (ROUTERS.size() >= ROUTERS_MAX) {
                ROUTERS.clear();
            }
            ROUTERS.put(key, router);
        }
        return router;
    }

    private static boolean isSecret(String name) {
        String lower = name.toLowerCase(java.util.Locale.ROOT);
        return lower.contains("password") || lower.contains("secret");
    }

    private static DriverPropertyInfo own(String name, String value, String doc) {
        DriverPropertyInfo info = new DriverPropertyInfo(name, value);
        info.description = doc;
        info.required = name.equals("nextval.cluster") || name.equals("nextval.sequences");
        return info;
    }
}
