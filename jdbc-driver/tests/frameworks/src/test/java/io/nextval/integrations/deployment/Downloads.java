package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resolves artifacts with Maven when a test needs them, so that no build has to download a server.
 * Each version is a property of the parent pom.
 */
final class Downloads {
    private static final String POM =
            """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>io.nextval</groupId>
                <artifactId>nextval-parent</artifactId>
                <version>${revision}</version>
                <relativePath>%s</relativePath>
              </parent>
              <artifactId>download</artifactId>
              <dependencies>%s</dependencies>
            </project>
            """;
    private static final String DEPENDENCY =
            "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>${%s.version}</version>%s</dependency>";

    private Downloads() {}

    /** Returns a library's jars with their dependencies. */
    static List<Path> library(String group, String artifact, String version)
            throws IOException, InterruptedException {
        return resolve(version, DEPENDENCY.formatted(group, artifact, version, ""));
    }

    /** Unpacks a server into an empty directory. */
    static void unpack(String group, String artifact, String version, Path home)
            throws IOException, InterruptedException {
        String alone =
                "<type>tar.gz</type><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>";
        List<Path> archives =
                resolve(version, DEPENDENCY.formatted(group, artifact, version, alone));
        assertThat(archives).hasSize(1);
        Programs.run(
                new ProcessBuilder("tar", "xzf", archives.get(0).toString(), "--strip-components=1")
                        .directory(home.toFile()));
    }

    /** Keeps the files for later tests, until the parent pom changes. */
    private static List<Path> resolve(String name, String dependency)
            throws IOException, InterruptedException {
        Path parent = SourceTree.ROOT.resolve("pom.xml");
        Path cache = Path.of("target/downloads", name + "-" + Files.readString(parent).hashCode());
        if (!Files.exists(cache)) {
            Files.createDirectories(cache.getParent());
            Path work = Files.createTempDirectory(cache.getParent(), "partial").toAbsolutePath();
            Files.writeString(
                    work.resolve("pom.xml"), POM.formatted(work.relativize(parent), dependency));
            Programs.run(
                    new ProcessBuilder("mvn", "-B", "-ntp", "-q", "dependency:copy-dependencies")
                            .directory(work.toFile()));
            try {
                Files.move(work, cache, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                if (!Files.exists(cache)) { // otherwise, another JVM was faster
                    throw e;
                }
            }
        }
        try (Stream<Path> files = Files.list(cache.resolve("target/dependency"))) {
            return files.map(Path::toAbsolutePath).toList();
        }
    }
}
