package io.nextval.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A GraalVM native image has only the proxies and reflective calls that the metadata declares. */
@Timeout(30)
final class NativeImageMetadataTest {
    private static final Path MAIN = Path.of(System.getProperty("basedir", "."), "src/main");
    private static final Path METADATA =
            MAIN.resolve("resources/META-INF/native-image/io.nextval/nextval-jdbc");

    /** The type in a call of {@code Handler.proxy}, and the statement types that reach one. */
    private static final Pattern PROXIED =
            Pattern.compile("(?:proxy\\(|\\b(?=\\w*Statement\\.class))(\\w+)\\.class");

    @Test
    void declaresEveryProxyOfTheWrappingDriver() throws IOException {
        Set<String> types = new TreeSet<>();
        try (Stream<Path> files = Files.list(MAIN.resolve("java/io/nextval/routing/handler"))) {
            for (Path file : files.toList()) {
                PROXIED.matcher(Files.readString(file))
                        .results()
                        .forEach(match -> types.add("\"java.sql." + match.group(1) + "\""));
            }
        }

        assertThat(types).contains("\"java.sql.Connection\"", "\"java.sql.CallableStatement\"");
        for (String type : types) {
            String methods = type + ", \"allPublicMethods\": true";
            assertThat(Files.readString(METADATA.resolve("reachability-metadata.json")))
                    .contains("{\"proxy\": [" + type + "]}", methods);
            assertThat(Files.readString(METADATA.resolve("proxy-config.json")))
                    .contains("[" + type + "]");
            assertThat(Files.readString(METADATA.resolve("reflect-config.json"))).contains(methods);
        }
    }
}
