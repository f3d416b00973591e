package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data directory of a single node that release 0.2.0 cannot start: it renamed a sequence whose
 * counter was behind its accounts. {@code orders} issues 4 next. The sequence {@code s_1} has
 * issued 1 and 11 in the series {@code x}, and that counter is at 5.
 */
public final class StoppedRelease {

    private StoppedRelease() {}

    /** Unpacks the data directory, as {@code n1} in a directory. */
    public static Path unpack(Path parent) throws IOException, InterruptedException {
        Path archive = Files.createDirectories(parent).resolve("stopped.tar.gz");
        try (InputStream in =
                requireNonNull(
                        StoppedRelease.class.getResourceAsStream("stopped-by-0.2.0.tar.gz"))) {
            Files.copy(in, archive);
        }
        assertThat(
                        new ProcessBuilder(
                                        "tar",
                                        "--no-same-owner",
                                        "-xzf",
                                        archive.toString(),
                                        "-C",
                                        parent.toString())
                                .inheritIO()
                                .start()
                                .waitFor())
                .isZero();
        return parent.resolve("n1");
    }
}
