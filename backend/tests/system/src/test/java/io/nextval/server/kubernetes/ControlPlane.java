package io.nextval.server.kubernetes;

import static org.awaitility.Awaitility.await;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Leftovers;

import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Kubernetes without machines: etcd, the API server, and the controllers of the manifest. */
final class ControlPlane implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Process> processes = new ArrayList<>();
    private final int proxyPort = FreePorts.next();
    private final Path programs;
    private final Path directory;

    /**
     * @param programs the directory with etcd, kubectl and the servers
     * @param directory has {@code ca.pem}, and {@code node.pem} and {@code node.key} for 127.0.0.1
     */
    ControlPlane(Path programs, Path directory) {
        this.programs = programs;
        this.directory = directory;
    }

    /** The kubeconfig file for this control plane. */
    Path config() {
        return directory.resolve("kubeconfig");
    }

    void start() throws IOException {
        int port = FreePorts.next();
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(
                config(),
                """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin}}]
                clusters:
                  - name: test
                    cluster: {server: 'https://127.0.0.1:%s', certificate-authority: ca.pem}
                users: [{name: admin, user: {token: '%s'}}]
                """
                        .formatted(port, token));
        String etcd = "http://127.0.0.1:" + FreePorts.next();
        start(
                "etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=http://127.0.0.1:" + FreePorts.next());
        start(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none",
                "--tls-cert-file=node.pem",
                "--tls-private-key-file=node.key",
                "--token-auth-file=tokens",
                "--service-account-issuer=test",
                "--service-account-key-file=node.pem",
                "--service-account-signing-key-file=node.key",
                "--feature-gates=PodTopologyLabelsAdmission=true",
                "--disable-admission-plugins=ServiceAccount");
        start("kubectl", "--kubeconfig=" + config(), "proxy", "--port=" + proxyPort);
        await("the API server")
                .atMost(LIMIT)
                .failFast(
                        "a program has ended", () -> !processes.stream().allMatch(Process::isAlive))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(this::restrictPods);
        start(
                "kube-controller-manager",
                "--kubeconfig=" + config(),
                "--controllers=statefulset,pvc-protection,disruption",
                "--leader-elect=false",
                "--secure-port=0");
    }

    /** Admits only pods that meet the strictest Pod Security Standard. */
    private void restrictPods() throws IOException, InterruptedException {
        call(
                "PATCH",
                "",
                "{'metadata': {'labels': {'pod-security.kubernetes.io/enforce': 'restricted'}}}");
    }

    private void start(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString()));
        command.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(program + ".log").toFile())
                        .start();
        Leftovers.watch(process);
        processes.add(process);
    }

    Manifest get(String path) throws IOException, InterruptedException {
        return call("GET", path, "");
    }

    /**
     * Asks the API server; thread-safe.
     *
     * @param path within the default namespace
     * @param json with single quotes for double ones
     */
    Manifest call(String method, String path, String json)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + proxyPort + "/api/v1/namespaces/default" + path);
        String type = method.equals("PATCH") ? "merge-patch+json" : "json";
        HttpRequest request =
                HttpRequest.newBuilder(uri)
                        .timeout(LIMIT)
                        .header("Content-Type", "application/" + type)
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                        .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(method + " " + path + ": " + response.body());
        }
        return new Manifest(new Yaml().load(response.body())); // JSON is YAML as well
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
