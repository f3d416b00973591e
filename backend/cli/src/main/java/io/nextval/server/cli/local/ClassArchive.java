package io.nextval.server.cli.local;

import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The class data sharing (CDS) archive of the distribution, which halves the CPU time that a node
 * needs to start. It is valid for one build and one Java version; any other JVM ignores it.
 */
public final class ClassArchive {
    /** The system property with the archive's path, set by bin/nextval. The file may not exist. */
    private static final String PROPERTY = "nextval.classes";

    private static final long MINUTES_MAX = 3;

    private ClassArchive() {}

    /** Returns the JVM options that enable the archive; none if there is no archive. */
    static List<String> options() {
        String file = System.getProperty(PROPERTY, "");
        return file.isEmpty() || !Files.isReadable(Path.of(file))
                ? List.of()
                : List.of(
                        "-XX:SharedArchiveFile=" + file, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    /**
     * Writes the archive for the Java version of this process.
     *
     * @param training a main class that loads the classes to archive
     * @throws StartupException if the archive cannot be written
     */
    public static Path write(Class<?> training) throws IOException, InterruptedException {
        String name = System.getProperty(PROPERTY, "");
        String home = System.getProperty(LaunchSettings.HOME_PROPERTY, "");
        if (name.isEmpty() || home.isEmpty()) {
            throw StartupException.usage(
                    "prepare must be run through bin/nextval of an unpacked distribution");
        }
        Path file = Path.of(name);
        if (!Files.isWritable(file.toAbsolutePath().getParent())) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    file.getParent()
                            + " is not writable; run this command as the owner of that directory");
        }
        Path unfinished = Path.of(name + "." + ProcessHandle.current().pid());
        Path output = Files.createTempFile("nextval-prepare", ".log");
        try {
            if (!train(training, home, unfinished, output) || !Files.exists(unfinished)) {
                throw new StartupException(
                        StartupException.EXIT_FAILURE,
                        "Java could not write "
                                + file
                                + ": "
                                + Files.readString(output, StandardCharsets.UTF_8).strip());
            }
            // Root prepares the file under the service's umask, and the service's user reads it.
            Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("r--r--r--"));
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

    private static boolean train(Class<?> training, String home, Path to, Path output)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + Path.of(home, "conf", "server.jvm.options"));
        command.add("-XX:TieredStopAtLevel=1"); // the run is too short for C2 to pay off
        command.addAll(List.of("-XX:ArchiveClassesAtExit=" + to, "-Xlog:cds=error"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(training.getName());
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
