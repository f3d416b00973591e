package io.nextval.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The distribution as an operator has it: its launcher and its libraries, and a directory {@code
 * conf} that the test may change. Closing it ends what it started.
 */
public final class Installation implements AutoCloseable {
    private final Path home;
    private final List<Process> started = new ArrayList<>();

    private Installation(Path home) {
        this.home = home;
    }

    /** Installs it into a directory that does not exist. */
    public static Installation create(Path home) throws IOException {
        Path built = Distribution.find().directory();
        for (String each : List.of("bin", "conf")) {
            Path directory = Files.createDirectories(home.resolve(each));
            try (Stream<Path> files = Files.list(built.resolve(each))) {
                for (Path file : files.toList()) {
                    Files.copy(file, directory.resolve(file.getFileName()));
                }
            }
        }
        Files.createSymbolicLink(home.resolve("lib"), built.resolve("lib"));
        return new Installation(home);
    }

    /** The path of a configuration file. */
    public Path conf(String name) {
        return home.resolve("conf").resolve(name);
    }

    /** Replaces a text in a configuration file. */
    public void edit(String name, String from, String to) throws IOException {
        String text = Files.readString(conf(name));
        if (!text.contains(from)) {
            throw new IllegalArgumentException(conf(name) + " has no " + from);
        }
        Files.writeString(conf(name), text.replace(from, to));
    }

    /** Starts the launcher with these variables; what it prints goes to two files. */
    public Process start(Map<String, String> variables, Path out, Path err, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(home.resolve("bin/nextval").toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(variables);
        Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        Leftovers.watch(process);
        started.add(process);
        return process;
    }

    @Override
    public void close() throws IOException {
        started.forEach(Process::destroyForcibly);
        Files.delete(home.resolve("lib")); // it leads out of the test's directory
    }
}
