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
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process of a pod, with the settings of the image and the variables of its manifest. */
final class Pod {
    static final Path DOCKER = SourceTree.DOCKER;

    private static final Map<Integer, Integer> PORTS =
            Stream.of(7650, 7651, 7652, 5432)
                    .collect(Collectors.toMap(port -> port, port -> FreePorts.next()));
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Manifest manifest;
    private final String name;
    private final String address;
    private final Map<String, String> translation = new TreeMap<>(Comparator.reverseOrder());
    private final Map<String, String> environment;
    private final Path log;
    private @Nullable Process process;
    private long startNotBefore = System.nanoTime();
    private boolean toldToStop;

    /**
     * @param places what stands on this machine for each path or service in the container
     * @param environment what every program in the cluster has
     */
    Pod(
            Manifest manifest,
            String name,
            String address,
            Map<String, ?> places,
            Map<String, String> environment,
            Path directory)
            throws IOException {
        this.manifest = manifest;
        this.name = name;
        this.address = address;
        this.environment = new HashMap<>(environment);
        this.log = directory.resolve(name + ".log");
        PORTS.forEach((port, here) -> translation.put(":" + port, ":" + here));
        translation.put("0.0.0.0", address);
        translation.put(
                "/opt/nextval", distribution(manifest.at(Manifest.CONTAINER).text("image")));
        places.forEach((path, here) -> translation.put(path, here.toString()));
        Path settings = directory.resolve(address + ".properties");
        Files.writeString(
                settings, translate(Files.readString(DOCKER.resolve("container.properties"))));
        this.environment.put("NEXTVAL_CONFIG", settings.toString());
    }

    /** The release in the image's tag if it is the previous one, otherwise this build. */
    private static String distribution(String image) {
        String release = "nextval-" + image.substring(image.lastIndexOf(':') + 1);
        return Distribution.released()
                .filter(previous -> previous.directory().endsWith(release))
                .orElseGet(Distribution::find)
                .directory()
                .toString();
    }

    /** The port on this machine that stands for a container's port. */
    static int port(int inContainer) {
        return Objects.requireNonNull(PORTS.get(inContainer));
    }

    /**
     * The text with the ports, address and directories that the pod has on this machine. Of two
     * paths with a common prefix, the longer one applies.
     */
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
    void keepRunning(ControlPlane api) throws IOException, InterruptedException {
        if ((process == null || !process.isAlive()) && System.nanoTime() - startNotBefore >= 0) {
            startNotBefore = System.nanoTime() + RESTART_NANOS;
            process = start(api);
        }
    }

    /** Starts the container. As in Kubernetes, each start reads the ConfigMaps again. */
    Process start(ControlPlane api) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(manifest.command().stream().map(this::translate).toList())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        manifest.variables(name, api.get("/configmaps").list("items"))
                .forEach((key, value) -> builder.environment().put(key, translate(value)));
        Process started = builder.start();
        Leftovers.watch(started);
        return started;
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
