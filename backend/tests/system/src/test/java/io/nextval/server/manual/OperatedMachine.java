package io.nextval.server.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.costs.ClassCosts;
import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Simulates one machine of docs/operate/install.md with a directory and a loopback address, such as
 * {@code 127.0.0.2} for {@code db2}. The page's paths and addresses are translated to these. All
 * machines use the same ports.
 */
final class OperatedMachine implements AutoCloseable {
    private static final List<String> TOOLS =
            List.of("systemctl", "journalctl", "useradd", "chown");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final int number;
    private final Path root;
    private final List<Integer> ports;

    private OperatedMachine(int number, Path root, List<Integer> ports) {
        this.number = number;
        this.root = root;
        this.ports = ports;
    }

    /**
     * Creates a machine that has only the distribution archive.
     *
     * @param ports for clients, nodes and health
     */
    static OperatedMachine create(int number, Path directory, Path archive, List<Integer> ports)
            throws IOException {
        Path root = directory.resolve("db" + number);
        for (String each : List.of("opt", "etc/systemd/system", "usr/local/bin", "tools")) {
            Files.createDirectories(root.resolve(each));
        }
        Files.copy(archive, root.resolve(archive.getFileName()));
        for (String tool : TOOLS) {
            Path file = root.resolve("tools").resolve(tool);
            try (InputStream script = OperatedMachine.class.getResourceAsStream("machine.sh")) {
                Files.copy(script, file, StandardCopyOption.REPLACE_EXISTING);
            }
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        return new OperatedMachine(number, root, ports);
    }

    /** A file of the machine, by its absolute path there. */
    Path file(String path) {
        return root.resolve(path.substring(1));
    }

    /** Translates the page's paths and addresses to those of this machine. */
    String translate(String text) {
        return text.replaceAll("(?<=//|,)db(\\d)(?=[/,])", "127.0.0.$1:7650")
                .replaceAll("\\bdb(\\d)\\b", "127.0.0.$1")
                .replaceAll("\\b(0\\.0\\.0\\.0|127\\.0\\.0\\.1)(?=:765[02]\\b(?!,|/p))", host())
                .replace("7650", ports.get(0).toString())
                .replace("7651", ports.get(1).toString())
                .replace("7652", ports.get(2).toString())
                .replaceAll("(?<![\\w.*/])/(?=[a-z])", root + "/");
    }

    private String host() {
        return "127.0.0." + number;
    }

    /** Runs commands of the page; returns what they print, and fails if one of them does. */
    String run(String commands) throws IOException, InterruptedException {
        assertThat(succeeds(commands))
                .as("%s\non db%s printed\n%s", commands, number, report())
                .isTrue();
        return output();
    }

    /** The output of the last commands. */
    String output() throws IOException {
        return Files.readString(root.resolve("output"));
    }

    /** Runs commands of the page, and returns whether they succeeded. */
    boolean succeeds(String commands) throws IOException, InterruptedException {
        Path output = root.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-e", "-c", translate(commands)).directory(root.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("ROOT", root.toString());
        environment.put("TEST", Long.toString(ProcessHandle.current().pid()));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put(
                "NEXTVAL_JAVA_OPTS",
                "-Xms64m -Xmx256m -XX:TieredStopAtLevel=1 -Dnextval.warmUp=false"
                        + " -Dnextval.shortWaits=true -XX:CompileThresholdScaling=1"
                        + " -XX:C1MaxInlineSize=8 -XX:ReservedCodeCacheSize=240m");
        environment.put("NEXTVAL_HTTP", host() + ":" + ports.get(2));
        environment.put(
                "PATH",
                root.resolve("tools") + ":" + file("/usr/local/bin") + ":" + System.getenv("PATH"));
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        if (!process.waitFor(Timeouts.scaled(LIMIT).toMillis(), TimeUnit.MILLISECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IllegalStateException(
                    commands + "\nhas not ended on db" + number + "\n" + output());
        }
        node().ifPresent(ClassCosts::countDetached);
        return process.exitValue() == 0;
    }

    /** Kills the node, as a power loss would. */
    void kill() throws IOException {
        node().ifPresent(
                        node -> {
                            node.destroyForcibly();
                            node.onExit().join();
                        });
    }

    private Optional<ProcessHandle> node() throws IOException {
        Path pid = root.resolve("pid");
        return Files.exists(pid)
                ? ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                : Optional.empty();
    }

    /** The exit code of the node, empty while it runs. */
    String exit() throws IOException {
        Path exit = root.resolve("exit");
        return Files.exists(exit) ? Files.readString(exit).strip() : "";
    }

    /** The output of the last commands and of the node, for a failure message. */
    String report() throws IOException {
        StringBuilder report = new StringBuilder("=== db" + number + "\n");
        for (String each : List.of("output", "journal")) {
            Path file = root.resolve(each);
            if (Files.exists(file)) {
                report.append(Files.readString(file)).append('\n');
            }
        }
        return report.toString();
    }

    @Override
    public void close() throws IOException {
        kill();
        Files.deleteIfExists(
                file("/opt/nextval-0.10.0/lib")); // it leads out of the test's directory
    }
}
