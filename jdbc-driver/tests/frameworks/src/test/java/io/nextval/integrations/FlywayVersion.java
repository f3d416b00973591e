package io.nextval.integrations;

import org.flywaydb.core.Flyway;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** One version of Flyway from its own jars, with the rest of the class path beside it. */
final class FlywayVersion implements AutoCloseable {
    /** Where the build puts the jars of all versions, and the libraries that they share. */
    static final Path JARS = Path.of("target", "flyway");

    private final URLClassLoader loader;
    private final ToIntFunction<String> migration;

    @SuppressWarnings("unchecked")
    FlywayVersion(String version) throws Exception {
        List<Path> classPath = new ArrayList<>();
        try (Stream<Path> jars = Files.list(JARS)) {
            jars.filter(jar -> !isFlyway(jar) || jar.toString().endsWith(version + ".jar"))
                    .forEach(classPath::add);
        }
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(each);
            if (!isFlyway(path)) {
                classPath.add(path);
            }
        }
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
        migration =
                (ToIntFunction<String>)
                        loader.loadClass(Migration.class.getName()).getConstructor().newInstance();
    }

    private static boolean isFlyway(Path jar) {
        return jar.getFileName().toString().startsWith("flyway-");
    }

    /** Passes Flyway a URL string, and returns how many migrations it executed. */
    int migrate(String url) {
        return migration.applyAsInt(url);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }

    /** Runs inside of the loader, with the Flyway that is there. */
    public static final class Migration implements ToIntFunction<String> {
        @Override
        public int applyAsInt(String url) {
            return Flyway.configure(getClass().getClassLoader())
                    .dataSource(url, "postgres", "")
                    .locations("classpath:io/nextval/integrations/migrations")
                    .load()
                    .migrate()
                    .migrationsExecuted;
        }
    }
}
