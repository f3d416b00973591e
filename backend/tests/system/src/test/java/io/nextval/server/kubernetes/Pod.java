package io.nextval.server.kubernetes;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Health;
import io.nextval.testkit.Leftovers;
import io.nextval.testkit.SourceTree;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The process of a pod, with the settings of the image and the variables of its manifest. */
final class Pod {
    static final Path DOCKER = SourceTree.DOCKER;
    static final int CLIENT_PORT = FreePorts.next();

    private static final Map<String, String> PORTS =
            Map.of(
                    ":7650",
                    ":" + CLIENT_PORT,
                    ":7651",
                    ":" + FreePorts.next(),
                    ":7652",
                    ":" + FreePorts.next());
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Manifest manifest;
    private final String address;
    private final Map<String, String> translation = new HashMap<>(PORTS);
    private final ProcessBuilder builder;
    private @Nullable Process process;
    private long startNotBefore = System.nanoTime();
    private boolean toldToStop;

    /**
     * @param mounts the directory that stands for each path in the container
     * @param environment what every program in the cluster has
     */
    Pod(
            Manifest manifest,
            String address,
            Map<String, Path> mounts,
            Map<String, String> environment,
            Path directory)
            throws IOException {
        this.manifest = manifest;
        this.address = address;
        translation.put("0.0.0.0", address);
        mounts.forEach((path, here) -> translation.put(path, here.toString()));
        String name = manifest.text("metadata.name");
        Path settings = directory.resolve(address + ".properties");
        Files.writeString(
                settings, translate(Files.readString(DOCKER.resolve("container.properties"))));
        builder =
                new ProcessBuilder(Distribution.find().directory() + "/bin/nextval", "server")
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve(name + ".log").toFile()));
        builder.environment().putAll(environment);
        builder.environment().put("NEXTVAL_CONFIG", settings.toString());
        manifest.variables(name)
                .forEach((key, value) -> builder.environment().put(key, translate(value)));
    }

    /** The text with the ports, address and directories that the pod has on this machine. */
    private String translate(String text) {
        String any =
                translation.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile(any)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(translation.get(found.group())));
    }

    String address() {
        return address;
    }

    String hostName() {
        return manifest.text("spec.hostname")
                + "."
                + manifest.text("spec.subdomain")
                + ".default.svc.cluster.local";
    }

    /** Starts the process, and restarts it whenever it exits. */
    void keepRunning() throws IOException {
        if ((process == null || !process.isAlive()) && System.nanoTime() - startNotBefore >= 0) {
            startNotBefore = System.nanoTime() + RESTART_NANOS;
            process = builder.start();
            Leftovers.watch(process);
        }
    }

    /** The result of the manifest's readiness probe. */
    boolean isReady() {
        Manifest container = manifest.at(Manifest.CONTAINER);
        Manifest probe = container.at("readinessProbe.httpGet");
        String port = ":" + container.named("ports", probe.text("port")).text("containerPort");
        try {
            return Health.at(URI.create("http://" + address + translate(port) + probe.text("path")))
                            .status()
                    == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    /** Sends SIGTERM once; true when the process has ended. */
    boolean stop() {
        if (process != null && !toldToStop) {
            toldToStop = true;
            process.destroy();
        }
        return process == null || !process.isAlive();
    }

    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
