package io.nextval.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Distribution;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The distribution names every library that it bundles, and has the text of its licence. */
@Timeout(120)
final class LicensesIT {
    private static final Pattern ROW = Pattern.compile("(?m)^(\\S+)-\\* +(\\S+) ");

    private final Path home = Distribution.find().directory();

    @Test
    void theNoticeListsExactlyTheBundledLibraries() throws IOException {
        Map<String, String> listed = licences();
        List<String> jars =
                files("lib").stream()
                        .filter(name -> name.endsWith(".jar") && !name.startsWith("nextval-"))
                        .toList();

        assertThat(jars)
                .isNotEmpty()
                .allMatch(
                        jar -> listed.keySet().stream().anyMatch(jar::startsWith), "is in NOTICE");
        assertThat(listed.keySet())
                .allMatch(
                        prefix -> jars.stream().anyMatch(jar -> jar.startsWith(prefix)),
                        "is in lib");
    }

    @Test
    void everyLicenceOtherThanOursHasItsText() throws IOException {
        List<String> texts =
                files("licenses").stream().filter(name -> name.contains("LICENSE")).toList();

        assertThat(home.resolve("LICENSE")).content().contains("Apache License");
        licences()
                .forEach(
                        (prefix, licence) -> {
                            if (!licence.equals("Apache-2.0")) {
                                assertThat(texts)
                                        .as(prefix)
                                        .anyMatch(text -> text.startsWith(prefix));
                            }
                        });
        assertThat(files("licenses")).anyMatch(name -> name.matches("ratis-server/.*NOTICE"));
    }

    /** The licence of each library, by the start of its jars' names. */
    private Map<String, String> licences() throws IOException {
        return ROW.matcher(Files.readString(home.resolve("NOTICE")))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
    }

    private List<String> files(String directory) throws IOException {
        Path root = home.resolve(directory);
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .toList();
        }
    }
}
