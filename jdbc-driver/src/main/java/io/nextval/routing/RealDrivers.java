package io.nextval.routing;

import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the database's JDBC driver in DriverManager, or else among the services of the context
 * class loader. A URL never names a driver class.
 */
final class RealDrivers {
    private static final int VENDORS_MAX = 1_000;

    /** By the hash codes of the URLs, because those may contain passwords. */
    private static final Map<Integer, Vendor> VENDORS = new ConcurrentHashMap<>();

    private RealDrivers() {}

    /** Connects through the first driver that accepts the URL and succeeds. */
    static Connection connect(RoutingUrl url) throws SQLException {
        SQLException failure = null;
        for (Driver driver : accepting(url.realUrl())) {
            try {
                Connection connection = driver.connect(url.realUrl(), url.realProperties());
                if (connection != null) {
                    return connection;
                }
            } catch (SQLException e) {
                if (failure == null) {
                    failure = e;
                }
            }
        }
        throw failure != null ? failure : none(url);
    }

    /**
     * Returns the vendor, which the URL of another wrapping driver hides. Asks once for a URL, and
     * if possible on a connection of its own: ShardingSphere would hold a connection of its pool
     * for as long as the one that has asked is open.
     */
    static Vendor vendor(RoutingUrl url, Connection opened) {
        int key = url.realUrl().hashCode();
        Vendor vendor = VENDORS.get(key);
        if (vendor == null) {
            try (Connection own = connect(url)) {
                vendor = ask(own);
            } catch (SQLException | RuntimeException e) {
                vendor = ask(opened);
            }
            if (vendor != null && VENDORS.size() < VENDORS_MAX) {
                VENDORS.put(key, vendor);
            }
        }
        return vendor == null ? Vendor.OTHER : vendor;
    }

    private static @Nullable Vendor ask(Connection opened) {
        try {
            return Vendor.ofProduct(String.valueOf(opened.getMetaData().getDatabaseProductName()));
        } catch (SQLException | RuntimeException e) {
            return null; // a driver without metadata is still usable
        }
    }

    /** Returns the first driver that accepts the URL, or null. */
    static @Nullable Driver find(RoutingUrl url) {
        List<Driver> accepting = accepting(url.realUrl());
        return accepting.isEmpty() ? null : accepting.get(0);
    }

    static SQLException none(RoutingUrl url) {
        return RoutingErrors.badUrl(
                "no driver on the class path accepts " + url + " (add the database's driver)");
    }

    private static List<Driver> accepting(String realUrl) {
        List<Driver> found = new ArrayList<>();
        for (Driver driver : DriverManager.drivers().toList()) {
            add(driver, realUrl, found);
        }
        if (found.isEmpty()) {
            services(realUrl, found);
        }
        return found;
    }

    private static void services(String realUrl, List<Driver> found) {
        try {
            Iterator<Driver> services = ServiceLoader.load(Driver.class).iterator();
            while (services.hasNext()) {
                add(services.next(), realUrl, found);
            }
        } catch (ServiceConfigurationError e) {
            // Another database's driver is broken, or the class path is unreadable.
        }
    }

    private static void add(Driver driver, String realUrl, List<Driver> found) {
        try {
            if (driver.acceptsURL(realUrl)) {
                found.add(driver);
            }
        } catch (SQLException | RuntimeException e) {
            // A driver that cannot parse the URL does not accept it.
        }
    }
}
