package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.manual.OperatingPage;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Leftovers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Follows the Kubernetes instructions of docs/operate/containers.md verbatim, while an application
 * draws numbers and sees no gap. The application never resolves a name again, so it finds a pod
 * with a new address only through the service.
 */
@Timeout(1200)
@Tag("thorough")
@Tag("kubernetes")
@EnabledIfSystemProperty(
        named = KubernetesFaultIT.PROGRAMS,
        matches = ".+",
        disabledReason = "needs the programs that .ci/kubernetes installs")
final class KubernetesFaultIT {
    static final String PROGRAMS = "nextval.kubernetes";

    private static final String PASSWORD = "secret";
    private static final String ROLLED_OUT = "docker/rollout";
    private static final String ROLLING_UPDATE =
            "kubectl patch statefulset/nextval -p 'spec: {updateStrategy: {type: RollingUpdate,"
                    + " rollingUpdate: {partition: 0}}}'";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    private final Queue<Long> roundMillis = new ConcurrentLinkedQueue<>();
    private OperatingPage page;
    private ControlPlane api;
    private Pods pods;

    @BeforeEach
    void prepare() throws Exception {
        page = OperatingPage.read("kubernetes");
        api = new ControlPlane(Path.of(System.getProperty(PROGRAMS)), directory);
        pods = new Pods(api, directory);
        Path docker = Files.createDirectories(directory.resolve("docker"));
        for (String file : List.of("kubernetes.yaml", "rollout")) {
            Files.copy(
                    Pod.DOCKER.resolve(file),
                    docker.resolve(file),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        String names = "DNS:nextval,DNS:*.nextval-nodes.default.svc.cluster.local";
        assertThat(start(OperatingPage.certificates(names)).waitFor()).isZero();
        api.start();
    }

    @AfterEach
    void end() throws IOException {
        pods.close();
        api.close();
    }

    @Test
    void eachCommandDoesWhatThePageSays() throws Exception {
        run(page.block("start"));
        try (ClientProcess application =
                new ClientProcess(
                        List.of(pods.names(), "-Dsun.net.inetaddr.ttl=-1"),
                        CountingApplication.class.getName(),
                        List.of(url(), PASSWORD),
                        line -> roundMillis.add(Long.parseLong(line)))) {
            awaitNumbers(application);
            follow("join", 3, 3, application);
            follow("replace", 1, 3, application);
            follow("grow", 1, 4, application);
            follow("remove", 0, 3, application);
            upgradeWhileAPodIsDown(application);
            run(ROLLING_UPDATE);
            follow("patch", 0, 3, application);
            assertThat(
                            run(
                                    "kubectl get statefulset/nextval -o jsonpath={.spec.updateStrategy.type}"))
                    .isEqualTo("OnDelete");
            run("until nextval status; do sleep 1; done");
            assertThat(run("nextval sql -c 'SELECT event FROM nextval.events'"))
                    .as("what happened since the upgrade")
                    .contains("started")
                    .doesNotContain("joined", "removed");
            awaitNumbers(application);
        }
        assertThat(run("cat nextval-?.log").lines().filter(line -> line.contains(" WARN ")))
                .noneMatch(line -> line.contains("TLS") || line.contains("Raft port"));
        page.assertAllWereRun();
    }

    /** Kubernetes' own rolling update would begin with the last pod, and so lose the quorum. */
    private void upgradeWhileAPodIsDown(ClientProcess application) throws Exception {
        int made = pods.made() + 3;
        pods.breakDown("nextval-0");
        tendUntil("a pod is down", () -> pods.ready() == 2);
        run("kubectl wait pdb/nextval --for=jsonpath={.status.currentHealthy}=2");

        Process upgrade = start(page.block("upgrade"));
        try {
            tendUntil("the update has begun", () -> pods.made() > made - 3);
            await("the two healthy pods stay")
                    .during(Duration.ofSeconds(6))
                    .atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .failFast("a second pod was replaced", () -> pods.made() > made - 2)
                    .until(
                            () -> {
                                pods.tend();
                                return pods.ready() == 2;
                            });
            awaitNumbers(application);
            pods.repair("nextval-0");
            tendUntil("the update", () -> !upgrade.isAlive());
        } finally {
            upgrade.descendants().forEach(ProcessHandle::destroyForcibly);
            upgrade.destroyForcibly();
        }
        assertThat(upgrade.exitValue()).as(Files.readString(directory.resolve("output"))).isZero();
        assertThat(pods.made()).isEqualTo(made);
        assertThat(pods.ready()).isEqualTo(3);
    }

    /** Runs a code block of the page, and checks the numbers of new pods and of nodes. */
    private void follow(String block, int newPods, int nodes, ClientProcess application)
            throws Exception {
        long begin = System.nanoTime();
        int made = pods.made() + newPods;
        roundMillis.clear();
        run(page.block(block));
        tendUntil(block + ": pods", () -> pods.made() == made && pods.ready() == nodes);
        run(ROLLED_OUT);
        assertThat(run("nextval sql --format=csv -c 'SELECT count(*) AS n FROM nextval.nodes'"))
                .endsWith("n\n" + nodes + "\n");
        awaitNumbers(application);
        System.out.printf(
                "%s took %d s; the longest round of the application %d ms%n",
                block,
                Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
                Collections.max(roundMillis));
    }

    private void awaitNumbers(ClientProcess application) {
        int rounds = roundMillis.size() + 2;
        tendUntil("numbers", () -> roundMillis.size() >= rounds || !application.alive());
        assertThat(application.alive())
                .as("the application runs; logs are in %s", directory)
                .isTrue();
    }

    private void tendUntil(String what, Callable<Boolean> done) {
        await(what + "; logs are in " + directory)
                .atMost(Duration.ofMinutes(4))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .until(
                        () -> {
                            pods.tend();
                            return done.call();
                        });
    }

    private String url() {
        return "jdbc:nextval://"
                + pods.service()
                + "/public?user=nextval&connectTimeout=30000&tlsRootCert="
                + directory.resolve("ca.pem");
    }

    /** Returns what the commands print, and fails if one of them does. */
    private String run(String commands) throws IOException {
        Process shell = start(commands);
        try {
            tendUntil(commands, () -> !shell.isAlive());
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        String output = Files.readString(directory.resolve("output"));
        assertThat(shell.exitValue()).as("%s\n%s", commands, output).isZero();
        return output;
    }

    private Process start(String commands) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-e", "-c", commands)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("output").toFile());
        Map<String, String> environment = builder.environment();
        environment.putAll(pods.environment());
        environment.put("HOME", directory.toString());
        environment.put("KUBECONFIG", api.config().toString());
        environment.put("NEXTVAL_URL", url());
        environment.put("NEXTVAL_PASSWORD", PASSWORD);
        environment.put(
                "PATH",
                String.join(
                        ":",
                        System.getProperty(PROGRAMS),
                        Distribution.find().directory() + "/bin",
                        System.getenv("PATH")));
        Process shell = builder.start();
        Leftovers.watch(shell);
        return shell;
    }
}
