package io.nextval.server.cli.local;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.Setting;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * A {@code nextval server} child process with the same Java and class path as this one. It stops
 * when this process ends, even by SIGKILL. Its output goes to a log file.
 */
public final class ServerProcess {
    private static final String OPTIONS_VARIABLE = "NEXTVAL_JAVA_OPTS";
    private static final int LOG_LINES_SHOWN = 8;
    private static final String CONFIG_SUFFIX = ".properties";

    /**
     * Ctrl-C reaches every process of the terminal, but is meant for the console. An ignored signal
     * stays ignored across exec, and the JVM installs no handler for it.
     */
    private static final List<String> IGNORE_CTRL_C =
            List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh");

    private final ClusterLayout.Member member;
    private final Path log;
    private final Process process;

    private final @Nullable HostPort postgres;

    private ServerProcess(
            ClusterLayout.Member member, Path log, Process process, @Nullable HostPort postgres) {
        this.member = member;
        this.log = log;
        this.process = process;
        this.postgres = postgres;
    }

    /**
     * Writes the {@link #configFile} and starts the process.
     *
     * @param postgres the address for PostgreSQL clients, or null to disable that endpoint
     * @param addedOptions JVM options that override the shipped ones, but not the user's variable
     */
    static ServerProcess start(
            ClusterLayout layout,
            ClusterLayout.Member member,
            Path directory,
            @Nullable HostPort postgres,
            List<String> addedOptions)
            throws IOException {
        List<String> command = new ArrayList<>(IGNORE_CTRL_C);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions(layout.members().size(), addedOptions));
        command.addAll(ClassArchive.options());

        command.add("-D" + LaunchSettings.LOG_FILE_PROPERTY + "=" + LaunchSettings.LOG_RESOURCE);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(LaunchSettings.MAIN_CLASS, "server"));
        Map<Setting, String> settings = layout.settings(member, directory);
        if (postgres != null) {
            settings.put(Setting.POSTGRES, postgres.toString());
        }
        settings.forEach((setting, value) -> command.addAll(List.of(setting.option(), value)));
        writeConfigFile(directory.resolve(member.id() + CONFIG_SUFFIX), settings);
        command.addAll(List.of("--exit-with-parent", Long.toString(ProcessHandle.current().pid())));
        Path log = directory.resolve(member.id() + ".log");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("NEXTVAL_"));
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        Process process = builder.start();
        process.getOutputStream().close();
        return new ServerProcess(member, log, process, postgres);
    }

    private static void writeConfigFile(Path file, Map<Setting, String> settings)
            throws IOException {
        Properties properties = new Properties();
        settings.forEach((setting, value) -> properties.setProperty(setting.key(), value));
        try (Writer out = Files.newBufferedWriter(file)) {
            properties.store(
                    out, "For nextval server --config. Overwritten when the cluster starts.");
        }
    }

    private static List<String> jvmOptions(int nodes, List<String> added) {
        List<String> options = new ArrayList<>();
        String home = System.getProperty(LaunchSettings.HOME_PROPERTY);
        if (home != null) {
            options.add("@" + Path.of(home, "conf", "server.jvm.options"));
            if (nodes > 1) {
                // The nodes share the half of the machine's memory that one would take.
                options.add("-XX:MaxRAMPercentage=" + 50.0 / nodes);
                options.add("-XX:ErgoHeapSizeLimit=512m");
            }
            options.addAll(added);
            String more = System.getenv(OPTIONS_VARIABLE);
            if (more != null && !more.isBlank()) {
                options.addAll(List.of(more.strip().split("\\s+", -1)));
            }
            options.add("-D" + LaunchSettings.HOME_PROPERTY + "=" + home);
            return options;
        }
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!option.startsWith("-agent") && !option.startsWith("-javaagent")) {
                options.add(option);
            }
        }
        return options;
    }

    public ClusterLayout.Member member() {
        return member;
    }

    /** The address for PostgreSQL clients; null if that endpoint is disabled. */
    public @Nullable HostPort postgres() {
        return postgres;
    }

    public long pid() {
        return process.pid();
    }

    public Path log() {
        return log;
    }

    /**
     * The file with this node's settings, for restarting it with {@code nextval server --config}.
     */
    public Path configFile() {
        return log.resolveSibling(member.id() + CONFIG_SUFFIX);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** The exit code of a process that has ended. */
    int exitCode() {
        return process.exitValue();
    }

    /** Returns the last lines of the log, for error messages. */
    String lastLines() throws IOException {
        List<String> lines =
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
        int from = Math.max(0, lines.size() - LOG_LINES_SHOWN);
        return String.join(System.lineSeparator(), lines.subList(from, lines.size()));
    }

    /** Asks the process to stop (SIGTERM). */
    void terminate() {
        process.destroy();
    }

    /** Waits for the process to end, and kills it (SIGKILL) if that takes longer. */
    void awaitEnd(long timeoutMillis) {
        try {
            if (!process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
