package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.manual.OperatingPage;
import io.nextval.server.node.Node;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Leftovers;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private static final String NAMES = "DNS:nextval,DNS:*.nextval-nodes.default.svc.cluster.local";
    private static final String HELM_UPGRADE = "helm upgrade nextval docker/chart --reuse-values";
    private static final String ROLLED_OUT = "docker/rollout";
    private static final String ROLLING_UPDATE =
            "kubectl patch statefulset/nextval -p 'spec: {updateStrategy: {type: RollingUpdate,"
                    + " rollingUpdate: {partition: 3}}}'";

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
        runWithoutPods("cp -R '" + Distribution.find().directory() + "/docker' .");
        Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        assertThat(start(OperatingPage.certificates(NAMES)).waitFor()).isZero();
        api.start();
    }

    @AfterEach
    void end() throws IOException {
        pods.close();
        api.close();
    }

    @Test
    void eachCommandDoesWhatThePageSays() throws Exception {
        run(
                """
                kubectl create -f - <<'END'
                apiVersion: v1
                kind: Node
                metadata: {name: here, labels: {topology.kubernetes.io/zone: east}}
                END
                """);
        run(page.block("start").replace("image=IMAGE", "image=IMAGE,zones.fromPodLabel=true"));
        try (ClientProcess application = application()) {
            int made = pods.made();
            run(HELM_UPGRADE + "; " + ROLLED_OUT);
            assertThat(refused("docker/create-cluster")).contains("already created");
            assertThat(pods.made()).as("pods after a second apply").isEqualTo(made);
            assertEachPodServesPostgres();
            run(
                    "until nextval sql -c 'SELECT zone FROM nextval.nodes' | grep east; do sleep 1; done");

            pastedInVain(page.block("recreate"));
            pastedInVain("NEXTVAL_PASSWORD=wrong\n" + page.block("replace"));
            assertThat(run("kubectl get pvc -o yaml")).doesNotContain("deletionTimestamp");
            assertThat(pods.made()).as("pods after refused commands").isEqualTo(made);

            follow("replace", 1, 3, application);
            follow("grow", 1, 4, application);
            assertThat(refused(HELM_UPGRADE + " --set nodes=3")).contains("nextval-3 still serves");
            follow("remove", 0, 3, application);
            follow("backup", 3, 3, application);
            runTheBackupJob();
            scrapeEachPod();
            renewTheCertificate();
            upgradeWhileAPodIsDown(application);
            run("until nextval status; do sleep 1; done");
            assertThat(run("nextval sql -c 'SELECT event FROM nextval.events'"))
                    .as("what happened since the upgrade")
                    .contains("started")
                    .doesNotContain("joined", "removed");
            awaitNumbers(application);
        }
        assertThat(run("cat nextval-?.log").lines().filter(line -> line.contains(" WARN ")))
                .noneMatch(line -> line.contains("TLS") || line.contains("Raft port"));
        loseAllVolumes();
        page.block("adopt"); // helmAdoptsAnInstallationOfAnEarlierRelease runs it
        page.assertAllWereRun();
    }

    @Test
    void helmAdoptsAnInstallationOfAnEarlierRelease() throws Exception {
        run(page.block("start").substring(0, page.block("start").indexOf("helm")));
        run("kubectl apply -f " + earlier("kubernetes.yaml"));
        tendUntil("the earlier release", () -> pods.ready() == 3);
        String peers = nodeTemplate().variables("nextval-0").get("NEXTVAL_PEERS");
        try (ClientProcess application = application()) {
            run(earlierJoinStep() + "; kubectl apply -f " + earlier("kubernetes.yaml"));
            run(ROLLING_UPDATE);
            String withWrongValue = page.block("adopt").replace("nodes=3", "storage.className=a");
            assertThat(pastedInVain(withWrongValue)).contains("Forbidden");
            assertThat(nodeTemplate().variables("nextval-0")).containsKey("NEXTVAL_PEERS");
            follow("adopt", 3, 3, application);
            assertThat(nodeTemplate().variables("nextval-0")).doesNotContainKey("NEXTVAL_PEERS");
            assertThat(object("statefulset/nextval").text("spec.updateStrategy.type"))
                    .isEqualTo("OnDelete");
            assertEachPodServesPostgres();
            assertThat(refused("docker/create-cluster")).contains("already created");

            // With both settings, three nodes start from their data, and the fourth joins.
            run("kubectl set env statefulset/nextval NEXTVAL_PEERS=" + peers + "; " + ROLLED_OUT);
            follow("grow", 1, 4, application);
            assertThat(nodeTemplate().variables("nextval-3"))
                    .containsKeys("NEXTVAL_PEERS", "NEXTVAL_JOIN");
        }
    }

    @Test
    void thePlainManifestsComeFromTheChartAndApplyOverEarlierOnes() throws Exception {
        runWithoutPods(SourceTree.DISTRIBUTION + "/src/build/manifests .");
        for (String file : List.of("kubernetes.yaml", "kubernetes-backup.yaml")) {
            assertThat(Pod.DOCKER.resolve(file))
                    .as("written by backend/distribution/src/build/manifests")
                    .hasSameTextualContentAs(directory.resolve(file));
            runWithoutPods("kubectl apply -f " + earlier(file));
        }
        runWithoutPods(earlierJoinStep());
        String apply = "kubectl apply -f docker/kubernetes.yaml -f docker/kubernetes-backup.yaml";
        String specs =
                "kubectl get statefulset,cronjob,service,pdb --field-selector=metadata.name!=kubernetes -o 'jsonpath={.items[*].spec}'";

        runWithoutPods(apply);
        String first = runWithoutPods(specs);
        runWithoutPods(apply);

        assertThat(runWithoutPods(specs)).isEqualTo(first);
        assertThat(nodeTemplate().variables("nextval-0"))
                .doesNotContainKey("NEXTVAL_PEERS")
                .hasEntrySatisfying("NEXTVAL_JOIN", join -> assertThat(join).doesNotContain("$"));
    }

    @Test
    void aCreationThatTimesOutWithdrawsItsPermissionAndIsNotRepeated() throws Exception {
        runWithoutPods("helm install nextval docker/chart");

        assertThat(runWithoutPods("! docker/create-cluster 1")).contains("timed out");

        assertThat(object("configmap/nextval-creation").text("data")).doesNotContain("until");
        assertThat(runWithoutPods("! docker/create-cluster 1")).contains("already created");
    }

    @Test
    void eachValueReachesItsObject() throws Exception {
        createPodMonitorKind();
        runWithoutPods(
                """
                kubectl create namespace shop
                helm install nextval docker/chart -f - <<'END'
                {image: 'registry.example/nextval:1', imagePullSecrets: [pull], namespace: shop, nodes: 5,
                 resources: {limits: {memory: 4Gi}}, storage: {size: 20Gi, className: fast},
                 existingSecret: mine, env: {NEXTVAL_SLOW_CALL: 2000000},
                 zones: {whenUnsatisfiable: DoNotSchedule, fromPodLabel: true},
                 backup: {enabled: true, schedule: '5 * * * *', keep: 7, existingSecret: dumper,
                          storage: {size: 30Gi, className: slow}},
                 metrics: {enabled: true, interval: 9s, existingSecret: scraper, labels: {team: a}}}
                END
                """);
        assertThat(runWithoutPods("kubectl get statefulset,cronjob,pdb,pvc,podmonitor -o name"))
                .isEqualTo("");
        Manifest set = object("-n shop statefulset/nextval").at("spec");
        assertThat(set.text("replicas")).isEqualTo("5");
        assertThat(set.text("volumeClaimTemplates"))
                .contains("storage=20Gi", "storageClassName=fast");
        assertThat(set.text("template"))
                .contains(
                        "image=registry.example/nextval:1",
                        "[{name=pull}]",
                        "memory=4Gi",
                        "secretName=mine",
                        "name=NEXTVAL_SLOW_CALL, value=2000000",
                        "whenUnsatisfiable=DoNotSchedule",
                        "name=NEXTVAL_ZONE");
        assertThat(object("-n shop cronjob/nextval-backup").text("spec"))
                .contains(
                        "image=registry.example/nextval:1",
                        "[{name=pull}]",
                        "schedule=5 * * * *",
                        "KEEP, value=7",
                        "secretName=mine",
                        "secretName=dumper");
        assertThat(object("-n shop podmonitor/nextval").content().toString())
                .contains("interval=9s", "name=scraper", "name=mine", "team=a");
        assertThat(runWithoutPods("! " + HELM_UPGRADE + " --set replicas=4")).contains("replicas");

        runWithoutPods("helm uninstall nextval");
        assertThat(object("-n shop pvc/nextval-backup").text("spec"))
                .contains("storage=30Gi", "storageClassName=slow");
    }

    @Test
    void thePodsFitAPlatformWithItsOwnUsersDomainAndMachines() throws Exception {
        runWithoutPods(
                """
                helm install nextval docker/chart -f - <<'END'
                {userId: auto, clusterDomain: corp.example, nodeSelector: {disk: ssd}, backup: {enabled: true},
                 tolerations: [{key: dedicated, operator: Exists}], env: {NEXTVAL_POSTGRES: '0.0.0.0:5433'}}
                END
                """);
        for (String object : List.of("statefulset/nextval", "cronjob/nextval-backup")) {
            assertThat(object(object).text("spec"))
                    .contains("nodeSelector={disk=ssd}", "key=dedicated", "runAsNonRoot=true")
                    .doesNotContain(
                            "runAsUser", "runAsGroup", "fsGroup=", "cluster.local", "0.0.0.0:5432");
        }
        assertThat(nodeTemplate().variables("nextval-0"))
                .containsEntry("NEXTVAL_POSTGRES", "0.0.0.0:5433");
        assertThat(runWithoutPods("kubectl get jobs -o name")).isEmpty();
        assertThat(runWithoutPods("! sh -x docker/create-cluster 1"))
                .contains("nextval-2=nextval-2.nextval-nodes.default.svc.corp.example:7651");

        runWithoutPods(HELM_UPGRADE + " --set userId=1000660000");
        assertThat(nodeTemplate().text("spec.securityContext"))
                .contains("runAsUser=1000660000", "fsGroup=1000660000");
    }

    /** The node listens on 127.0.0.3, which stands for the name of the pod nextval-3. */
    @Test
    void argoCdsHookFailsWhileADroppedPodServes() throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        NodeConfig config =
                new NodeConfig(
                        "n1",
                        directory.resolve("n1"),
                        any,
                        null,
                        any,
                        new HostPort("127.0.0.3", 0),
                        Map.of());
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(Duration.ofMinutes(2))).isTrue();
            assertThat(runWithoutPods("! " + guard(2, node))).contains("nextval-3 still serves");
            assertThat(runWithoutPods(guard(4, node))).isEmpty();
        }
    }

    private String guard(int nodes, Node node) throws Exception {
        String rendered =
                runWithoutPods(
                        "helm template docker/chart -s templates/argocd-guard.yaml --set nodes="
                                + nodes
                                + " | tee guard.yaml");
        runWithoutPods("kubectl create --dry-run=server -f guard.yaml");
        String script =
                new Manifest(new Yaml().load(rendered))
                        .at("spec.template")
                        .command()
                        .get(2)
                        .replace(
                                "nextval-$i.$NODES:7652", "127.0.0.$i:" + node.httpAddress().port())
                        .replace("/opt/nextval/bin/", "docker/");
        return "sh " + Files.writeString(directory.resolve("guard.sh"), script);
    }

    /** A file of release 0.7.0, the last one without the chart, with the image of 0.9.0. */
    private static Path earlier(String file) throws URISyntaxException {
        return Path.of(
                Objects.requireNonNull(KubernetesFaultIT.class.getResource("0.7.0/" + file))
                        .toURI());
    }

    /** The last step of an installation of 0.7.0. */
    private static String earlierJoinStep() {
        return "nodes=nextval-nodes.default.svc.cluster.local:7651;"
                + " kubectl set env statefulset/nextval NEXTVAL_PEERS-"
                + " NEXTVAL_JOIN=nextval-0.$nodes,nextval-1.$nodes,nextval-2.$nodes";
    }

    private ClientProcess application() throws IOException {
        ClientProcess application =
                new ClientProcess(
                        List.of(pods.names(), "-Dsun.net.inetaddr.ttl=-1"),
                        CountingApplication.class.getName(),
                        List.of(url(), PASSWORD),
                        line -> roundMillis.add(Long.parseLong(line)));
        awaitNumbers(application);
        return application;
    }

    private Manifest object(String name) throws Exception {
        return new Manifest(new Yaml().load(runWithoutPods("kubectl get -o json " + name)));
    }

    private Manifest nodeTemplate() throws Exception {
        return object("statefulset/nextval").at("spec.template");
    }

    private void assertEachPodServesPostgres() throws IOException {
        for (String address : pods.readyAddresses()) {
            assertThat(
                            run(
                                    "openssl s_client -starttls postgres -CAfile ca.pem -verify_hostname nextval -connect %s:%d </dev/null"
                                            .formatted(address, Pod.port(5432))))
                    .contains("Verification: OK");
        }
    }

    private void runTheBackupJob() throws Exception {
        Manifest job = object("cronjob/nextval-backup").at("spec.jobTemplate.spec.template");
        assertThat(job.named("spec.volumes", "secret").list("secret.items"))
                .map(item -> item.text("key"))
                .containsExactly("ca.crt");
        Process backup = pods.startJob(job);
        tendUntil("the backup", () -> !backup.isAlive());
        assertThat(backup.exitValue()).as(run("cat job.log")).isZero();
        assertThat(run("cat */nextval-*.sql")).contains("CREATE SEQUENCE", "s11");
        assertThat(
                        refused(
                                "nextval sql -U backup --password-file backup.password -c 'DROP SEQUENCE s0'"))
                .contains("42501");
    }

    /** Stands in for the definition that the Prometheus Operator installs; it checks no field. */
    private void createPodMonitorKind() throws Exception {
        runWithoutPods(
                """
                kubectl create -f - <<'END'
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: podmonitors.monitoring.coreos.com}
                spec:
                  group: monitoring.coreos.com
                  scope: Namespaced
                  names: {kind: PodMonitor, plural: podmonitors}
                  versions:
                    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema:
                        {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                END
                until kubectl get podmonitors; do sleep 1; done
                """);
    }

    /** Requests the metrics as the PodMonitor tells Prometheus to. */
    private void scrapeEachPod() throws Exception {
        createPodMonitorKind();
        run(page.block("metrics"));
        Manifest endpoint = object("podmonitor/nextval").at("spec.podMetricsEndpoints.0");
        String port =
                nodeTemplate()
                        .at(Manifest.CONTAINER)
                        .named("ports", endpoint.text("port"))
                        .text("containerPort");
        String host =
                endpoint.text("tlsConfig.serverName") + ":" + Pod.port(Integer.parseInt(port));
        Files.writeString(
                directory.resolve("scrape.pem"), secret(endpoint.at("tlsConfig.ca.secret")));
        String target = endpoint.text("scheme") + "://" + host + endpoint.text("path");
        String login =
                secret(endpoint.at("basicAuth.username"))
                        + ":"
                        + secret(endpoint.at("basicAuth.password"));
        for (String address : pods.readyAddresses()) {
            String scrape =
                    "curl -fsS --noproxy '*' --cacert scrape.pem -u '%s' --resolve %s:%s -H 'Host: %s' %s"
                            .formatted(login, host, address, address, target);
            assertThat(run(scrape)).contains("nextval_");
        }
    }

    private String secret(Manifest reference) throws Exception {
        Map<?, ?> data =
                (Map<?, ?>) api.get("/secrets/" + reference.text("name")).at("data").content();
        return new String(
                Base64.getDecoder().decode(String.valueOf(data.get(reference.text("key")))),
                StandardCharsets.UTF_8);
    }

    private void renewTheCertificate() throws Exception {
        int made = pods.made();
        run(
                "openssl x509 -req -in node.csr -CA ca.pem -CAkey ca.key -days 900 -copy_extensions copy -out node.pem");
        run(page.block("renew"));
        pods.refreshSecrets();
        String renewed = Files.readString(directory.resolve("node.pem"));
        for (String address : pods.readyAddresses()) {
            String connect =
                    "openssl s_client -connect "
                            + address
                            + ":"
                            + Pod.port(7652)
                            + " </dev/null || true";
            tendUntil("the new certificate", () -> run(connect).contains(renewed));
        }
        assertThat(pods.made()).isEqualTo(made);
    }

    /**
     * Neither the first revision, nor its values, nor a repeated script creates a second cluster.
     */
    private void loseAllVolumes() throws Exception {
        run("helm rollback nextval 1; " + HELM_UPGRADE);
        run("kubectl delete --wait=false pvc/data-nextval-0 pvc/data-nextval-1 pvc/data-nextval-2");
        run("kubectl delete pods --all; for log in nextval-?.log; do : >$log; done");
        run(
                "for i in 0 1 2; do until grep 'still waiting to join' nextval-$i.log; do sleep 1; done; done");
        assertThat(refused("docker/create-cluster")).contains("already created");
        assertThat(pods.ready()).isZero();

        run(page.block("recreate"));
        assertThat(run("nextval sql --format=csv -c 'SELECT count(*) AS n FROM nextval.sequences'"))
                .endsWith("n\n0\n");
    }

    /** Kubernetes' own rolling update would begin with the last pod, and so lose the quorum. */
    private void upgradeWhileAPodIsDown(ClientProcess application) throws Exception {
        int made = pods.made() + 3;
        pods.breakDown("nextval-0");
        tendUntil("a pod is down", () -> pods.ready() == 2);
        run("kubectl wait pdb/nextval --for=jsonpath={.status.currentHealthy}=2");

        Process upgrade = start(page.block("upgrade").replace("IMAGE", "nextval:next"));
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

    /** Returns what a command prints, and fails unless it does. */
    private String refused(String command) throws IOException {
        return run("! " + command);
    }

    /** Runs commands as a user's shell does, which goes on after an error. The last must fail. */
    private String pastedInVain(String commands) throws IOException {
        return refused("sh <<'END'\n" + commands + "\nEND");
    }

    /** As {@link #run}, but no pod starts meanwhile. */
    private String runWithoutPods(String commands) throws IOException, InterruptedException {
        int code = start(commands).waitFor();
        String output = Files.readString(directory.resolve("output"));
        assertThat(code).as("%s\n%s", commands, output).isZero();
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
