package io.nextval.server.shards;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The builds of PostgreSQL that {@code .ci/clients} installs. */
enum PostgresBuild {
    OLDEST,
    NEWEST,
    SYSTEM;

    /** Returns the directory of its programs, or skips the test if it is not installed. */
    Path programs() throws IOException {
        Path programs =
                switch (this) {
                    case OLDEST -> client("postgres13");
                    case NEWEST -> client("psql");
                    case SYSTEM -> system();
                };
        assumeTrue(Files.exists(programs.resolve("initdb")), programs + " has no server");
        return programs;
    }

    private static Path client(String name) {
        String psql = System.getProperty("nextval.psql", "");
        assumeTrue(!psql.isEmpty(), "no psql in -Dnextval.psql");
        return Path.of(psql, "../../..", name, "bin").normalize();
    }

    private static Path system() throws IOException {
        Path versions = Path.of("/usr/lib/postgresql");
        assumeTrue(Files.isDirectory(versions), "postgresql is not installed");
        try (Stream<Path> all = Files.list(versions)) {
            return all.max(Comparator.naturalOrder()).orElse(versions).resolve("bin");
        }
    }
}
