package io.nextval.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks that the documents that list the settings match {@link Setting}. With the JVM option
 * {@code -Dnextval.docs.write=true}, it rewrites them instead.
 */
@Timeout(30)
final class ConfigurationDocTest {

    @Test
    void docsPageListsEverySetting() throws IOException {
        check(SourceTree.DOCS.resolve("reference/configuration.md"), ConfigurationDoc.page());
    }

    @Test
    void distributionHasAPropertiesFileWithEveryDefault() throws IOException {
        check(
                SourceTree.ASSEMBLY.resolve("conf/nextval.properties"),
                ConfigurationDoc.propertiesFile());
    }

    private static void check(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("nextval.docs.write")) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("written by this test with -Dtest.argLine=-Dnextval.docs.write=true")
                .hasContent(expected);
    }
}
