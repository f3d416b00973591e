package io.nextval.server.cli.importing;

import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** {@code nextval import}, or another command, as a process of the built distribution. */
public final class ImportProcess implements AutoCloseable {
    private final Process process;
    private final Path out;
    private final Path err;

    private ImportProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** The command that starts it. */
    static List<String> command(String... args) {
        List<String> command = launcher(args);
        command.add(1, "import");
        return command;
    }

    private static List<String> launcher(String... args) {
        Path home = Path.of(System.getProperty("nextval.distribution", ""));
        List<String> command = new ArrayList<>();
        command.add(home.resolve("bin/nextval").toString());
        command.addAll(List.of(args));
        return command;
    }

    /** Starts it; what it prints goes to files in the directory. */
    static ImportProcess start(Path directory, Map<String, String> environment, String... args)
            throws IOException {
        return start(new ProcessBuilder(command(args)), directory, environment);
    }

    /** Starts any command, with the directory as its working directory. */
    public static ImportProcess startCommand(
            Path directory, Map<String, String> environment, String... args) throws IOException {
        return start(
                new ProcessBuilder(launcher(args)).directory(directory.toFile()),
                directory,
                environment);
    }

    private static ImportProcess start(
            ProcessBuilder builder, Path directory, Map<String, String> environment)
            throws IOException {
        Path out = Files.createTempFile(directory, "out-", ".txt");
        Path err = Files.createTempFile(directory, "err-", ".txt");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        builder.redirectOutput(out.toFile()).redirectError(err.toFile());
        return new ImportProcess(builder.start(), out, err);
    }

    /** Writes its whole standard input. */
    void pipe(String text) throws IOException {
        try (OutputStream in = process.getOutputStream()) {
            in.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    boolean runs() {
        return process.isAlive();
    }

    /** Stops it as a service manager does, and waits for its end. */
    public void terminate() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException("the command ignores SIGTERM");
        }
    }

    public ImportRun awaitEnd() throws IOException, InterruptedException {
        if (!process.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS)) {
            throw new IllegalStateException("the import still runs");
        }
        return new ImportRun(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    /** The jar of H2's driver, which the distribution does not have. */
    static Path driverJar() throws URISyntaxException {
        return Path.of(
                org.h2.Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
