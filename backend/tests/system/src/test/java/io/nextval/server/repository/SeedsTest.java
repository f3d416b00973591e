package io.nextval.server.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The tests have fixed seeds, and the list of failed seeds names tests that exist. */
@Timeout(30)
class SeedsTest {
    private static final Pattern FRESH_SEED =
            Pattern.compile(
                    "new (Splittable)?Random\\((System\\.|\\))|Math\\.random\\("
                            + "|(?:seed|SEED) =[^;]*(nanoTime|currentTimeMillis|SecureRandom|ThreadLocalRandom)");

    @Test
    void noTestDrawsAFreshSeed() throws IOException {
        List<Path> fresh = new ArrayList<>();
        for (Path file : TestsOfCi.testSources(SourceTree.ROOT)) {
            if (!file.endsWith("SeedsTest.java")
                    && FRESH_SEED.matcher(Files.readString(file)).find()) {
                fresh.add(file);
            }
        }
        assertThat(fresh).as("tests that should take their seed from Seed.next").isEmpty();
    }

    @Test
    void eachFailedSeedHasOneClassAndAReason() throws IOException {
        List<Path> sources = TestsOfCi.testSources(SourceTree.ROOT);
        List<String> lines = Files.readAllLines(SourceTree.ROOT.resolve(".ci/failed-seeds"));
        assertThat(lines.stream().filter(line -> !line.isEmpty() && !line.startsWith("#")))
                .isNotEmpty()
                .allSatisfy(
                        line -> {
                            assertThat(line).matches("[A-Z]\\w+ \\d+( -D\\S+=\\S+)* \\w+ .+");
                            String name = line.substring(0, line.indexOf(' ')) + ".java";
                            assertThat(sources.stream().filter(file -> file.endsWith(name)))
                                    .as("classes for %s", line)
                                    .hasSize(1);
                        });
    }
}
