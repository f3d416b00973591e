package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running {@code nextval number}, as a process of the built distribution. */
final class Copy implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String address = "127.0.0.1:" + FreePorts.next();
    private final Path log;
    private final Process process;

    Copy(Shop shop, String... options) throws IOException {
        this(shop.servers().directory(), shop.arguments(options));
    }

    /** Writes its log into the directory. */
    Copy(Path directory, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Distribution.find().directory().resolve("bin/nextval").toString());
        command.addAll(arguments);
        command.add("--http=" + address);
        log = Files.createTempFile(directory, "number-", ".log");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Returns the status and the text of a page; an empty text while the port is closed. */
    String get(String path) throws InterruptedException {
        try {
            HttpResponse<String> reply =
                    HTTP.send(
                            HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
                            HttpResponse.BodyHandlers.ofString());
            return reply.statusCode() + " " + reply.body();
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns a metric's value for each table. */
    List<Double> metric(String name) throws InterruptedException {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name + '{'))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    String address() {
        return address;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Sends SIGTERM, and returns the exit code. */
    int terminate() throws InterruptedException {
        process.destroy();
        return awaitExit();
    }

    int awaitExit() throws InterruptedException {
        assertThat(process.waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        kill();
    }

    void kill() {
        process.destroyForcibly();
    }
}
