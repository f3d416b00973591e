package io.nextval.server.cli.local;

import io.nextval.server.cli.ClassArchiveTraining;
import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The classes that nodes and commands load, in a file of the distribution that JVMs map into their
 * memory: a node then needs half as much of a processor to start. It is good for one build and one
 * version of Java; a JVM that it does not fit ignores it.
 */
public final class ClassArchive {
    /** Set by bin/nextval: where the file is or would be. */
    private static final String PROPERTY = "nextval.classes";

    private static final long MINUTES_MAX = 3;

    private ClassArchive() {}

    /** What a JVM is told that is to use the file; nothing if there is none. */
    static List<String> options() {
        String file = System.getProperty(PROPERTY, "");
        return file.isEmpty() || !Files.isReadable(Path.of(file))
                ? List.of()
                : List.of(
                        "-XX:SharedArchiveFile=" + file, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    /**
     * Writes the file anew, for this process's Java.
     *
     * @throws StartupException if that does not work, with the reason
     */
    public static Path write() throws IOException, InterruptedException {
        String name = System.getProperty(PROPERTY, "");
        String home = System.getProperty(ServerProcess.HOME_PROPERTY, "");
        if (name.isEmpty() || home.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "this works by bin/nextval of a distribution only");
        }
        Path file = Path.of(name);
        if (!Files.isWritable(file.toAbsolutePath().getParent())) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    file.getParent() + " cannot be written; run this as its owner");
        }
        Path unfinished = Path.of(name + "." + ProcessHandle.current().pid());
        Path output = Files.createTempFile("nextval-prepare", ".log");
        try {
            if (!train(home, unfinished, output) || !Files.exists(unfinished)) {
                throw new StartupException(
                        StartupException.EXIT_FAILURE,
                        "Java could not write "
                                + file
                                + ": "
                                + Files.readString(output, StandardCharsets.UTF_8).strip());
            }
            Files.move(
                    unfinished,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            return file;
        } finally {
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(output);
        }
    }

    private static boolean train(String home, Path to, Path output)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + Path.of(home, "conf", "server.jvm.options"));
        command.add("-XX:TieredStopAtLevel=1"); // it ends before better code would pay
        command.addAll(List.of("-XX:ArchiveClassesAtExit=" + to, "-Xlog:cds=error"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(ClassArchiveTraining.class.getName());
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        if (!process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        return process.exitValue() == 0;
    }
}
