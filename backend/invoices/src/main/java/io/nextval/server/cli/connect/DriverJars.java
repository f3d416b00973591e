package io.nextval.server.cli.connect;

import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Loads JDBC drivers from jars. Only the command line may name such a jar. */
public final class DriverJars {
    private DriverJars() {}

    /** Returns the first driver in a jar. */
    public static Driver first(Path jar) throws IOException {
        return load(List.of(jar)).get(0);
    }

    /**
     * Loads the drivers in the jars, which can see each other's classes but not Nextval's. The
     * class loader is never closed, because a driver may load classes at any time.
     */
    public static List<Driver> load(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            if (!Files.isReadable(jar)) {
                throw StartupException.usage("the driver " + jar + " cannot be read");
            }
            urls.add(jar.toUri().toURL());
        }
        URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        List<Driver> drivers = new ArrayList<>();
        ServiceLoader.load(Driver.class, loader).forEach(drivers::add);
        if (drivers.isEmpty()) {
            throw StartupException.usage(
                    jars.get(0) + " has no JDBC driver that ServiceLoader finds");
        }
        return drivers;
    }
}
