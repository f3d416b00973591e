package io.nextval.server.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The planted bugs still apply to the sources, so their script can run them. */
@Timeout(60)
class PlantedBugsTest {
    private static final Path ROOT = SourceTree.ROOT;
    private static final String TEST = "Test: ";

    static List<Path> patches() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("backend/tests/planted-bugs"))) {
            return files.filter(file -> file.toString().endsWith(".patch")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("patches")
    void thePatchApplies(Path patch) throws Exception {
        Process git =
                new ProcessBuilder("git", "apply", "--check", patch.toString())
                        .directory(ROOT.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as("%s needs an update:%n%s", patch, output).isZero();
    }

    @ParameterizedTest
    @MethodSource("patches")
    void thePatchNamesOneExistingTest(Path patch) throws IOException {
        List<String> lines =
                Files.readAllLines(patch).stream().filter(line -> line.startsWith(TEST)).toList();
        assertThat(lines).as("%s", patch).singleElement().asString().matches(TEST + "\\w+#\\w+");
        String[] name = lines.get(0).substring(TEST.length()).split("#", -1);

        List<Path> declaring = new ArrayList<>();
        for (String module :
                List.of(
                        "backend/tests/system",
                        "backend/tests/invoices",
                        "backend/tests/interop",
                        "backend/state-machine",
                        "backend/server",
                        "jdbc-driver/protocol",
                        "backend/invoices",
                        "backend/cli",
                        "jdbc-driver")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/test/java"))) {
                for (Path file : files.filter(f -> f.endsWith(name[0] + ".java")).toList()) {
                    if (Files.readString(file).contains("void " + name[1] + "(")) {
                        declaring.add(file);
                    }
                }
            }
        }
        assertThat(declaring).as("%s in %s", lines.get(0), patch).hasSize(1);
    }
}
