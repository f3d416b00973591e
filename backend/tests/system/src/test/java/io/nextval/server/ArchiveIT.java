package io.nextval.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.ServerVersion;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a user finds in the unpacked archive. {@code .ci/outside} builds projects with it. */
@Timeout(120)
final class ArchiveIT {
    private static final String VERSION = ServerVersion.current();
    private static final String NAME = "nextval-" + VERSION;

    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    static void unpack() throws IOException, InterruptedException {
        shell(
                directory,
                "tar -xzf \"$1\"",
                SourceTree.DISTRIBUTION.resolve("target/" + NAME + ".tar.gz"));
    }

    private static Path home() {
        return directory.resolve(NAME);
    }

    @Test
    void everyLinkLeadsToAFileOfTheArchive() throws IOException {
        List<Path> pages = ManualTest.files(home(), ".md");

        assertThat(pages).contains(home().resolve("examples/README.md"));
        assertThat(home().resolve("docs/internals")).doesNotExist();
        assertThat(ManualTest.brokenLinks(home(), pages)).isEmpty();
    }

    @Test
    void hasTheFilesForDockerAndKubernetes() throws IOException {
        for (Path source : ManualTest.files(SourceTree.DOCKER, "")) {
            if (Files.isDirectory(source)) {
                continue;
            }
            assertThat(home().resolve("docker").resolve(SourceTree.DOCKER.relativize(source)))
                    .hasSameBinaryContentAs(source);
        }
        assertThat(home().resolve("docker/rollout")).isExecutable();
        assertThat(home().resolve("docker/create-cluster")).isExecutable();
        assertThat(home().resolve(".dockerignore")).isRegularFile();
        for (String page :
                List.of("operate/containers.md", "develop/testing.md", "operate/backup.md")) {
            assertThat(Files.readString(home().resolve("docs").resolve(page)))
                    .doesNotContain("backend/distribution/docker");
        }
    }

    @Test
    void theMavenRepositoryHasEveryArtifactThatItsPomsName() throws IOException {
        Path group = home().resolve("maven/io/nextval");
        Pattern own = Pattern.compile("<artifactId>(nextval-[a-z-]+)<");

        assertThat(group.resolve("nextval-testcontainers")).isDirectory();
        for (Path pom : ManualTest.files(group, ".pom")) {
            for (String artifact :
                    own.matcher(Files.readString(pom)).results().map(m -> m.group(1)).toList()) {
                for (String suffix : List.of(".pom", ".pom.sha1", ".jar", ".jar.sha1")) {
                    String file = artifact + "-" + VERSION + suffix;
                    assertThat(group.resolve(artifact).resolve(VERSION).resolve(file))
                            .isNotEmptyFile();
                }
            }
        }
        String driver = "nextval-jdbc-" + VERSION + ".jar";
        assertThat(group.resolve("nextval-jdbc").resolve(VERSION).resolve(driver))
                .hasSameBinaryContentAs(home().resolve("lib").resolve(driver));
    }

    /** The driver's jar contains the protocol, on which other modules depend too. */
    @Test
    void noClassOfNextvalIsOnTheClassPathTwice() throws IOException {
        List<String> classes = new ArrayList<>();
        for (Path jar : ManualTest.files(home().resolve("lib"), ".jar")) {
            try (JarFile file = new JarFile(jar.toFile())) {
                file.stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.matches("io/nextval/.*\\.class"))
                        .forEach(classes::add);
            }
        }

        assertThat(classes).contains("io/nextval/wire/Frame.class").doesNotHaveDuplicates();
    }

    @Test
    void hasTheDriverForApplicationServersOutsideTheClassPath() {
        String jar = "nextval-jdbc-" + VERSION + "-appserver.jar";

        assertThat(home().resolve("maven/io/nextval/nextval-jdbc").resolve(VERSION).resolve(jar))
                .hasSameBinaryContentAs(home().resolve("appserver").resolve(jar));
        assertThat(home().resolve("lib").resolve(jar)).doesNotExist();
    }

    /** A quick build makes no Javadoc. {@code .ci/release} checks the other artifacts. */
    @Test
    @Tag("thorough")
    void theMavenRepositoryHasTheSourcesAndTheJavadocOfTheDriver() {
        Path files = home().resolve("maven/io/nextval/nextval-jdbc").resolve(VERSION);
        for (String suffix : List.of("-sources.jar", "-javadoc.jar", "-javadoc.jar.sha1")) {
            assertThat(files.resolve("nextval-jdbc-" + VERSION + suffix)).isNotEmptyFile();
        }
    }

    @Test
    void everyExampleProgramHasAPom() throws IOException {
        String modules = Files.readString(home().resolve("examples/pom.xml"));
        for (Path example : list(home().resolve("examples"))) {
            if (Files.exists(example.resolve("src/main/java/io/nextval/examples"))) {
                assertThat(modules).contains("<module>" + example.getFileName() + "</module>");
                assertThat(Files.readString(example.resolve("pom.xml"))).doesNotContain("@");
            }
        }
    }

    /** The second value is the first release with the fix that vulnerability scanners ask for. */
    @ParameterizedTest
    @CsvSource({"jackson-core-, 2.18.7", "scram-common-, 3.3"})
    void librariesHaveTheirSecurityFixes(String prefix, String fixed) throws IOException {
        assertThat(list(home().resolve("lib")))
                .map(jar -> jar.getFileName().toString())
                .filteredOn(jar -> jar.startsWith(prefix))
                .map(jar -> Version.parse(jar.replace(prefix, "").replace(".jar", "")))
                .singleElement()
                .matches(version -> version.compareTo(Version.parse(fixed)) >= 0);
    }

    @Test
    void theLauncherIgnoresCdpath() throws IOException, InterruptedException {
        assertThat(shell(home(), "CDPATH=. bin/nextval version")).startsWith("nextval " + VERSION);
    }

    /** In a source tree whose build is up to date, so that the launcher does not start Maven. */
    @Test
    void theLauncherOfTheSourceTreeIgnoresCdpath(@TempDir Path tree)
            throws IOException, InterruptedException {
        String script =
                """
                mkdir -p backend/bin backend/distribution/target .mvn sql jdbc-driver
                cp "$1/bin/nextval" backend/bin
                cp "$1/../pom.xml" "$1/../LICENSE" .
                ln -s "$2" backend/distribution/target
                touch "backend/distribution/target/$(basename "$2").tar.gz"
                CDPATH=. backend/bin/nextval version
                """;

        assertThat(shell(tree, script, SourceTree.BACKEND, home()))
                .startsWith("nextval " + VERSION);
    }

    private static String shell(Path in, String script, Path... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script, "sh");
        Stream.of(arguments).forEach(argument -> builder.command().add(argument.toString()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.directory(in.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static List<Path> list(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.toList();
        }
    }
}
