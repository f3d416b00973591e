package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A working copy of an application from the resources of this package. Its script {@code run} has
 * the commands {@code migrate}, {@code serve} and {@code test}, and reads its release, 1 or 2, and
 * its database from the environment.
 */
final class Application implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    Application(String name, Path parent) throws IOException, URISyntaxException {
        directory = parent.resolve(name);
        Path source = Path.of(Objects.requireNonNull(Application.class.getResource(name)).toURI());
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(source.relativize(file)));
            }
        }
    }

    record Command(Process process, Path output) {
        /** Ends its standard input, which stops {@code serve}, and returns what it has printed. */
        String finish() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(process.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS)).isTrue();
            String text = Files.readString(output);
            assertThat(process.exitValue()).as(text).isZero();
            return text;
        }
    }

    Command start(String command, int release, int port) throws IOException {
        Path output = Files.createTempFile(directory, command, ".out");
        ProcessBuilder builder =
                new ProcessBuilder("bash", "run", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "RELEASE",
                                Integer.toString(release),
                                "PGHOST",
                                "127.0.0.1",
                                "PGPORT",
                                Integer.toString(port),
                                "PGUSER",
                                "app",
                                "PGDATABASE",
                                "shop",
                                "NODE_PATH",
                                System.getProperty("nextval.node.modules", "")));
        Process process = builder.start();
        processes.add(process);
        return new Command(process, output);
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
