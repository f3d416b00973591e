package io.nextval.server.consensus.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the check in a class loader whose first directory overrides files of Ratis. */
@Timeout(60)
class RatisCheckTest {
    @TempDir Path overrides;

    @Test
    void acceptsTheRatisOfThisBuild() {
        assertThatCode(RatisCheck::verify).doesNotThrowAnyException();
    }

    @Test
    void refusesAnotherVersionAndNamesTheRightOne() throws IOException {
        override("META-INF/maven/org.apache.ratis/ratis-common/pom.properties", "version=3.2.2");

        assertThat(refusal())
                .contains(
                        "ratis-common 3.2.2", "artifacts of version " + RatisCheck.TESTED_VERSION);
    }

    @Test
    void refusesARenamedMethod() throws IOException {
        edit("org/apache/ratis/server/impl/ServerState.class", "getVotedFor", "getVotedFoR");

        assertThat(refusal()).contains("lacks ServerState.getVotedFor");
    }

    @Test
    void refusesAMethodWithAnotherResultType() throws IOException {
        edit(
                "org/apache/ratis/server/impl/RoleInfo.class",
                "()Ljava/util/Optional;",
                "()Ljava/util/Iterator;");

        assertThat(refusal()).contains("RoleInfo.getLeaderState");
    }

    private void edit(String file, String from, String to) throws IOException {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(file)) {
            override(
                    file,
                    new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).replace(from, to));
        }
    }

    private void override(String file, String content) throws IOException {
        Files.createDirectories(overrides.resolve(file).getParent());
        Files.writeString(overrides.resolve(file), content, StandardCharsets.ISO_8859_1);
    }

    private String refusal() throws IOException {
        List<URL> path = new ArrayList<>(List.of(overrides.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(
                        path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Throwable thrown =
                    catchThrowable(
                            () ->
                                    loader.loadClass(RatisCheck.class.getName())
                                            .getMethod("verify")
                                            .invoke(null));
            return String.valueOf(thrown == null ? null : thrown.getCause());
        }
    }
}
