package io.nextval.server.kubernetes;

import io.nextval.testkit.PortForwarder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates the machines of a Kubernetes cluster. It runs the pods that the control plane requests,
 * and provides their volumes, their DNS names, and the service in front of the ready ones. The
 * test's thread calls {@link #tend} whenever it waits.
 */
final class Pods implements AutoCloseable {
    private static final String DELETED = "metadata.deletionTimestamp";

    private final ControlPlane api;
    private final Path directory;
    private final Map<String, Pod> byUid = new HashMap<>();
    private final Map<Path, Manifest> secrets = new HashMap<>();
    private final Set<String> readyAddresses = new ConcurrentSkipListSet<>();
    private final Set<String> broken = new HashSet<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final PortForwarder service;
    private int made;

    Pods(ControlPlane api, Path directory) throws IOException {
        this.api = api;
        this.directory = directory;
        this.service = new PortForwarder(this::connectToNext);
    }

    /** {@code host:port} of the service. */
    String service() {
        return "nextval:" + service.port();
    }

    /** The JVM option that resolves the host names of this cluster, and no others. */
    String names() {
        return "-Djdk.net.hosts.file=" + directory.resolve("hosts");
    }

    /** For the commands of the distribution. */
    Map<String, String> environment() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "NEXTVAL_JAVA_OPTS",
                "-Xms64m -Xmx256m -XX:TieredStopAtLevel=1 -Dnextval.warmUp=false " + names());
    }

    /** How many pods there have been. */
    int made() {
        return made;
    }

    List<String> readyAddresses() {
        return List.copyOf(readyAddresses);
    }

    int ready() {
        return readyAddresses.size();
    }

    /** Kills the process of this pod, and of every pod that replaces it, until {@link #repair}. */
    void breakDown(String name) {
        broken.add(name);
    }

    void repair(String name) {
        broken.remove(name);
    }

    private Socket connectToNext() throws IOException {
        List<String> ready = List.copyOf(readyAddresses);
        if (ready.isEmpty()) {
            throw new IOException("no pod is ready");
        }
        return new Socket(ready.get(turn.getAndIncrement() % ready.size()), Pod.port(7650));
    }

    /** Moves each pod one step towards its desired state, and reports its status. */
    void tend() throws IOException, InterruptedException {
        for (Manifest wanted : api.get("/pods").list("items")) {
            Pod pod = byUid.get(wanted.text("metadata.uid"));
            if (pod == null) {
                make(wanted);
            } else if (wanted.has(DELETED)) {
                end(wanted, pod);
            } else {
                if (broken.contains(wanted.text("metadata.name"))) {
                    pod.kill();
                } else {
                    pod.keepRunning(api);
                }
                probe(wanted, pod);
            }
        }
    }

    private static String path(Manifest pod) {
        return "/pods/" + pod.text("metadata.name");
    }

    /** A pod whose claim is missing or being deleted has to wait. */
    private void make(Manifest wanted) throws IOException, InterruptedException {
        Map<String, Object> mounts = mounts(wanted);
        if (mounts == null || !bind(wanted)) {
            return;
        }
        String name = wanted.text("metadata.name");
        made++;
        // Binding adds the labels of the machine's topology.
        Manifest bound = api.get(path(wanted));
        byUid.put(
                wanted.text("metadata.uid"),
                new Pod(bound, name, "127.0.2." + made, mounts, environment(), directory));
        publishNames();
    }

    /** Returns false if the pod was deleted meanwhile; another one may have its name by now. */
    private boolean bind(Manifest wanted) throws IOException, InterruptedException {
        String uid = wanted.text("metadata.uid");
        try {
            api.call(
                    "POST",
                    path(wanted) + "/binding",
                    "{'metadata': {'name': '%s', 'uid': '%s'}, 'target': {'kind': 'Node', 'name': 'here'}}"
                            .formatted(wanted.text("metadata.name"), uid));
            return true;
        } catch (IOException e) {
            if (api.get("/pods").list("items").stream()
                    .anyMatch(
                            each -> each.text("metadata.uid").equals(uid) && !each.has(DELETED))) {
                throw e;
            }
            return false;
        }
    }

    /** Starts the pod of a job, which writes to {@code job.log}. */
    Process startJob(Manifest template) throws IOException, InterruptedException {
        Map<String, Object> places = Objects.requireNonNull(mounts(template));
        places.put("//nextval/", "//" + service() + "/");
        return new Pod(template, "job", "127.0.3.1", places, environment(), directory).start(api);
    }

    /** The directory for each mount path; null while a claim is not available. */
    private @Nullable Map<String, Object> mounts(Manifest pod)
            throws IOException, InterruptedException {
        Map<String, Object> mounts = new HashMap<>();
        for (Manifest mount : pod.at(Manifest.CONTAINER).list("volumeMounts")) {
            Manifest volume = pod.named("spec.volumes", mount.text("name"));
            if (volume.has("secret")) {
                Path files = Files.createTempDirectory(directory, "secret");
                secrets.put(files, volume.at("secret"));
                project(volume.at("secret"), files);
                mounts.put(mount.text("mountPath"), files);
            } else if (volume.has("persistentVolumeClaim")) {
                String name = volume.text("persistentVolumeClaim.claimName");
                List<Manifest> claims =
                        api.get("/persistentvolumeclaims?fieldSelector=metadata.name=" + name)
                                .list("items");
                if (claims.isEmpty() || claims.get(0).has(DELETED)) {
                    return null;
                }
                Path disk = directory.resolve(claims.get(0).text("metadata.uid"));
                mounts.put(mount.text("mountPath"), Files.createDirectories(disk));
            }
        }
        return mounts;
    }

    /** Brings the mounted secrets up to date, as a kubelet does from time to time. */
    void refreshSecrets() throws IOException, InterruptedException {
        for (Map.Entry<Path, Manifest> mounted : secrets.entrySet()) {
            project(mounted.getValue(), mounted.getKey());
        }
    }

    private void project(Manifest volume, Path files) throws IOException, InterruptedException {
        Map<?, ?> data =
                (Map<?, ?>) api.get("/secrets/" + volume.text("secretName")).at("data").content();
        for (Map.Entry<?, ?> file : data.entrySet()) {
            String key = file.getKey().toString();
            if (volume.has("items")
                    && volume.list("items").stream()
                            .noneMatch(item -> item.text("key").equals(key))) {
                continue;
            }
            Path written =
                    Files.write(
                            files.resolve("new"),
                            Base64.getDecoder().decode(file.getValue().toString()));
            Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("r--r-----"));
            Files.move(written, files.resolve(key), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void probe(Manifest wanted, Pod pod) throws IOException, InterruptedException {
        boolean ready = pod.isReady();
        if (ready ? readyAddresses.add(pod.address()) : readyAddresses.remove(pod.address())) {
            api.call(
                    "PATCH",
                    path(wanted) + "/status",
                    "{'status': {'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': '%s'}]}}"
                            .formatted(ready ? "True" : "False"));
        }
    }

    private void end(Manifest wanted, Pod pod) throws IOException, InterruptedException {
        readyAddresses.remove(pod.address());
        if (pod.stop()) {
            byUid.remove(wanted.text("metadata.uid"));
            publishNames();
            api.call("DELETE", path(wanted) + "?gracePeriodSeconds=0", "");
        }
    }

    private void publishNames() throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost nextval\n");
        byUid.values().forEach(pod -> hosts.append(pod.address() + " " + pod.hostName() + "\n"));
        Files.move(
                Files.writeString(directory.resolve("hosts.new"), hosts),
                directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        byUid.values().forEach(Pod::kill);
        service.close();
    }
}
